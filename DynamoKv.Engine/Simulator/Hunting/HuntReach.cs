using DynamoKv.Engine.Scenarios.Assertions;

namespace DynamoKv.Engine.Hunting;

/// <summary>Counts the situations that runs have reached, so that a hunt without a failure can be judged.</summary>
internal readonly record struct HuntReach(
    long Writes, long Deletes, long SiblingReads, long UnknownOutcomes, long Fallbacks, long Handoffs, long Reaped)
{
    public HuntReach Add(HuntReach other) => new(
        Writes + other.Writes, Deletes + other.Deletes, SiblingReads + other.SiblingReads,
        UnknownOutcomes + other.UnknownOutcomes, Fallbacks + other.Fallbacks, Handoffs + other.Handoffs,
        Reaped + other.Reaped);

    public HuntReach Add(TraceEvent what) => what switch
    {
        TraceEvent.ClientAnswered { Response: ClientResponse.Stored stored } =>
            this with { Writes = Writes + 1, Deletes = Deletes + (stored is ClientResponse.Deleted ? 1 : 0) },
        TraceEvent.ClientAnswered { Response: ClientResponse.Read { Versions.LiveCount: > 1 } } =>
            this with { SiblingReads = SiblingReads + 1 },
        TraceEvent.HintKept => this with { Fallbacks = Fallbacks + 1 },
        TraceEvent.HintDelivered => this with { Handoffs = Handoffs + 1 },
        TraceEvent.RowRemoved { Reason: RemoveReason.Reaped } => this with { Reaped = Reaped + 1 },
        _ => this,
    };

    /// <summary>Returns a warning if the runs never gave an assertion a chance to fail; otherwise, null.</summary>
    public string? FindGap(Assertion assertion) => assertion switch
    {
        Assertion.Available or Assertion.Latency or Assertion.Recovered or Assertion.NoWorse
            or Assertion.NobodySuspects or Assertion.Eventually => null,
        _ when Writes == 0 =>
            "no write was acknowledged. Add writes to the workload, or check 'cluster.timeout' and the quorums",
        Assertion.NoResurrection when Deletes == 0 => "no delete was acknowledged. Add deletes to the workload",
        Assertion.NoResurrection when Reaped == 0 =>
            "no tombstone was reaped. Shorten 'grace', 'every' and 'settle' in 'cluster.reaping'",
        Assertion.HintsDrained when Fallbacks == 0 =>
            "no hint was stored. Use a sloppy quorum and more than N nodes",
        _ => null,
    } is { } gap ? $"Warning: '{assertion.Id}' was not put to the test, because {gap}." : null;

    public string Describe() => string.Create(
        CultureInfo.InvariantCulture,
        $"Acknowledged writes: {Writes:N0}. Reads with siblings: {SiblingReads:N0}. Unknown outcomes: "
        + $"{UnknownOutcomes:N0}. Fallback writes: {Fallbacks:N0}. Handoffs: {Handoffs:N0}. Reaped tombstones: {Reaped:N0}.");
}
