namespace DynamoKv.Benchmarks.Classrooms.Hall;

/// <summary>The measurements of one phase of a lecture.</summary>
/// <param name="TurnedAway">One reason for each student who was refused, disconnected or left waiting.</param>
/// <param name="Delays">How long students waited for the phase's actions.</param>
/// <param name="Updates">The number of render batches that changed a student's page.</param>
/// <param name="MemoryBytes">The server's resident memory at the end of the phase.</param>
internal sealed record PhaseResult(
    HallPhase Phase, TimeSpan Duration, IReadOnlyList<string> TurnedAway, int LostVotes, IReadOnlyList<TimeSpan> Delays,
    long Updates, TimeSpan CpuTime, long MemoryBytes)
{
    public const string Header =
        "| Phase | Seconds | Turned away | Votes lost | p50 ms | p99 ms | Updates | CPU ms per update | Cores | MiB |\n"
        + "|---|---|---|---|---|---|---|---|---|---|";

    private double? CpuPerUpdate => Updates == 0 ? null : CpuTime.TotalMilliseconds / Updates;

    public string Format() => string.Create(
        CultureInfo.InvariantCulture,
        $"| {Phase} | {Duration.TotalSeconds:0.0} | {TurnedAway.Count} | {LostVotes} | {GetDelay(0.5):0} "
        + $"| {GetDelay(0.99):0} | {Updates} | {CpuPerUpdate:0.00} "
        + $"| {CpuTime / Duration:0.00} | {MemoryBytes >> 20} |");

    private double? GetDelay(double share) => Delays.Count == 0
        ? null
        : Delays.Order().ElementAt((int)Math.Ceiling(share * Delays.Count) - 1).TotalMilliseconds;
}
