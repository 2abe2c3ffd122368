// The columns of the impact table.
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The kinds of harm and cost, in the order of the table's columns.</summary>
internal enum Harm
{
    LostWrites,
    FailedWrites,
    FailedReads,
    StaleReads,
    Siblings,
    WriteLatency,
    ReadLatency,
    Recovery,
}

/// <summary>Maps each kind of harm to its metric and its heading.</summary>
internal static class ImpactColumns
{
    private static readonly MetricDefinition Siblings = new("siblings", "Siblings", MetricUnit.Share)
    {
        Description = "Fraction of successful reads that returned more than one version",
        Window = MetricWindow.WholeRun,
    };

    public static ImmutableArray<Harm> All { get; } = [.. Enum.GetValues<Harm>()];

    /// <summary>The kinds of harm that are measured per period and have a time series.</summary>
    public static ImmutableArray<Harm> OverTime { get; } =
        All.RemoveRange([Harm.LostWrites, Harm.Siblings, Harm.Recovery]);

    public static MetricDefinition GetMetric(this Harm harm) => harm switch
    {
        Harm.LostWrites => MetricCatalog.LostWrites,
        Harm.FailedWrites => MetricCatalog.FailedWrites,
        Harm.FailedReads => MetricCatalog.FailedReads,
        Harm.StaleReads => MetricCatalog.StaleReads,
        Harm.Siblings => Siblings,
        Harm.WriteLatency => MetricCatalog.PutP99,
        Harm.ReadLatency => MetricCatalog.GetP99,
        _ => MetricCatalog.InSyncAfter,
    };

    public static string GetHeading(this Harm harm) => harm switch
    {
        Harm.WriteLatency => "Write p99",
        Harm.ReadLatency => "Read p99",
        _ => harm.GetMetric().Label,
    };

    public static bool IsFailure(this Harm harm) => harm is Harm.FailedWrites or Harm.FailedReads;

    public static bool IsLatency(this Harm harm) => harm is Harm.WriteLatency or Harm.ReadLatency;
}
