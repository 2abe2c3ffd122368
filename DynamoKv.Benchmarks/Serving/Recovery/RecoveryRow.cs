namespace DynamoKv.Benchmarks.Serving.Recovery;

/// <summary>A result of the "recovery" benchmark.</summary>
/// <param name="Name">The name in the --workloads option.</param>
/// <param name="Label">The name in the results.</param>
/// <param name="Target">The limit for the row's ratio, with small values.</param>
/// <param name="Requires">The row that this row is compared with, if that is not a write.</param>
public sealed record RecoveryRow(string Name, string Label, double? Target = null, RecoveryRow? Requires = null)
{
    public static RecoveryRow WriteOnThree { get; } = new("write-3", "batched puts, three nodes");

    public static RecoveryRow DeadOfThree { get; } =
        new("dead-3", "batched puts with one of three nodes dead", 1.0) { IsRate = true };

    public static RecoveryRow CatchUp { get; } = new("catch-up", "catching up, three nodes", 0.8);

    public static RecoveryRow Rebuild { get; } = new("rebuild", "rebuild of one of three nodes", 0.7);

    public static RecoveryRow DelayedRebuild { get; } = new("latency", "rebuild with latency", 2, Rebuild);

    public static RecoveryRow QuarterLoad { get; } = new("quarter", "p99 in a rebuild at a quarter of the peak", 3);

    public static RecoveryRow Saturation { get; } =
        new("saturation", "clients' rate in a rebuild at saturation", 0.7) { IsRate = true };

    public static RecoveryRow Join { get; } = new("join", "join of a fourth node", 0.7);

    public static RecoveryRow DelayedJoin { get; } = new("join-latency", "join of a fifth node with latency", 2, Join);

    public static RecoveryRow WriteOnFive { get; } = new("write-5", "batched puts, five nodes");

    public static RecoveryRow DeadOfFive { get; } =
        new("dead-5", "batched puts with one of five nodes dead", 0.85) { IsRate = true };

    public static RecoveryRow Hints { get; } = new("hints", "catching up with hints, five nodes", 0.7);

    /// <summary>The rows that can be selected and that start with three nodes, in the order of the run.</summary>
    public static IReadOnlyList<RecoveryRow> OnThreeNodes { get; } =
        [DeadOfThree, CatchUp, Rebuild, DelayedRebuild, QuarterLoad, Saturation, Join, DelayedJoin];

    public static IReadOnlyList<RecoveryRow> OnFiveNodes { get; } = [DeadOfFive, Hints];

    public static IReadOnlyList<RecoveryRow> All { get; } = [.. OnThreeNodes, .. OnFiveNodes];

    /// <summary>One row for each kind of recovery.</summary>
    internal static IReadOnlyList<RecoveryRow> Kinds { get; } = [CatchUp, Rebuild, Join, Hints];

    /// <summary>True if the target is a minimum instead of a maximum.</summary>
    public bool IsRate { get; private init; }
}
