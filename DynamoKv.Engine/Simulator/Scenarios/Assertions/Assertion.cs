// The assertions that a scenario can make about a run.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Sessions;

namespace DynamoKv.Engine.Scenarios.Assertions;

/// <summary>The verdict that a scenario expects from an assertion.</summary>
public enum Expected
{
    Pass,

    /// <summary>The assertion must fail, because the scenario demonstrates a violation.</summary>
    Fail,

    /// <summary>The verdict is reported, but any result is accepted.</summary>
    Any,
}

/// <summary>A property to check for a run. The kinds are documented in docs/reference/measures.md.</summary>
public closed record Assertion
{
    public string Id { get; init; } = "";

    public Expected Expect { get; init; }

    /// <summary>Asserts that no acknowledged write is lost.</summary>
    public sealed record NoLostWrites : Assertion;

    /// <summary>Asserts that deleted values never reappear.</summary>
    public sealed record NoResurrection : Assertion;

    public sealed record NoFalseSiblings : Assertion;

    /// <summary>Asserts that a set loses at most the given fraction of acknowledged additions.</summary>
    public sealed record SetComplete(double MaxLost = 0) : Assertion;

    /// <summary>Asserts that replicas converge and hints drain within a time limit after the last fault.</summary>
    public sealed record Converged(TimeSpan Within) : Assertion;

    public sealed record StaleReads(double Max = 0, TimeWindow Window = default, Key? Key = null) : Assertion;

    /// <summary>
    /// Asserts that reads starting at least <paramref name="At"/> after the last acknowledged write return it with
    /// probability at least <paramref name="Min"/>. The verdict is unknown if the result is inconclusive at the given
    /// confidence level.
    /// </summary>
    public sealed record FreshProbability(TimeSpan At = default, double Min = 0.95, double Confidence = 0.95) : Assertion;

    /// <summary>
    /// Asserts that the fraction of fresh reads matches the probabilistically bounded staleness (PBS) model, within an
    /// absolute tolerance.
    /// </summary>
    public sealed record PbsMatches(double Tolerance = 0.02) : Assertion;

    /// <summary>Asserts that at least the fraction <paramref name="Min"/> of operations succeeds.</summary>
    public sealed record Available(double Min = 1, HistoryKind? Operation = null, TimeWindow Window = default) : Assertion;

    /// <summary>Asserts an upper bound on a latency percentile (0 to 100) of successful operations.</summary>
    public sealed record Latency(TimeSpan Max, double Percentile = 99, HistoryKind? Operation = null, TimeWindow Window = default) : Assertion;

    /// <summary>
    /// Asserts that service recovers no later than <paramref name="Within"/> after a fault ends: the given percentage
    /// of operations must then succeed within <paramref name="Max"/>.
    /// </summary>
    /// <param name="Fault">The ID of the fault, or null for the last fault.</param>
    public sealed record Recovered(TimeSpan Within, TimeSpan Max, string? Fault = null, double Percentile = 99, HistoryKind? Operation = null) : Assertion;

    /// <summary>Asserts that a metric does not degrade in one time window compared with a baseline window.</summary>
    /// <param name="Than">The baseline window.</param>
    /// <param name="By">The allowed degradation.</param>
    public sealed record NoWorse(
        TimeWindow Window, TimeWindow Than, ServiceMetric Figure = ServiceMetric.Availability, double By = 0, double Percentile = 99, HistoryKind? Operation = null) : Assertion;

    /// <summary>Asserts that no peer suspects the given node of being unreachable.</summary>
    public sealed record NobodySuspects(NodeId Node, TimeWindow Window = default) : Assertion;

    public sealed record Session(SessionGuarantee Guarantee) : Assertion;

    /// <summary>Asserts that the given key's history is linearizable. A null key checks all keys.</summary>
    /// <param name="Steps">The maximum number of search steps per key.</param>
    public sealed record Linearizable(Key? Key = null, long Steps = 2_000_000) : Assertion;

    /// <summary>Asserts that every read returns the latest completed write or a concurrent write.</summary>
    public sealed record Regular(Key? Key = null) : Assertion;

    public sealed record Siblings(int Max) : Assertion;

    /// <summary>Asserts that no node holds a hint at the given time.</summary>
    public sealed record HintsDrained(TimeSpan By) : Assertion;

    /// <summary>Asserts that all replicas of each range have the same Merkle root at the end of the run.</summary>
    public sealed record MerkleEqual : Assertion;

    /// <summary>Asserts that every acknowledged write survives the loss of any W - 1 disks.</summary>
    public sealed record Durable : Assertion;

    /// <summary>Asserts that a node eventually stores, or no longer stores, a key.</summary>
    public sealed record Eventually(NodeState State, TimeSpan Within) : Assertion;
}

/// <summary>The metric that an <see cref="Assertion.NoWorse"/> assertion compares.</summary>
public enum ServiceMetric
{
    Availability,

    /// <summary>A latency percentile of successful operations.</summary>
    Latency,

    StaleReads,
}

/// <summary>A condition that a node has or lacks a key, written as "D.has('cart')".</summary>
public sealed record NodeState(NodeId Node, bool Has, Key Key)
{
    public override string ToString() => $"{Node}.{(Has ? "has" : "lacks")}('{Key}')";
}
