// A vector clock entry, and the possible causal relations between two clocks.
namespace DynamoKv.Engine.Versioning;

/// <summary>The causal relation between two vector clocks (Dynamo paper, section 4.4).</summary>
public enum ClockRelation
{
    Equal,

    /// <summary>The other clock strictly dominates this clock.</summary>
    Before,

    /// <summary>This clock strictly dominates the other clock.</summary>
    After,

    /// <summary>Each clock includes a write that the other clock does not.</summary>
    Concurrent,
}

/// <summary>
/// A vector clock entry, which represents all writes by one actor up to a counter value. <c>UpdatedAt</c> is the time
/// of the latest write, which plain vector clocks use for truncation. The time is zero in other modes and does not
/// affect <see cref="VectorClock.CompareTo"/>.
/// </summary>
public readonly record struct ClockEntry(VersionActor Actor, long Counter, Instant UpdatedAt = default)
{
    /// <summary>Compares one actor's entries by counter, then by time, so that merging is commutative.</summary>
    internal static int CompareByCounterThenTime(in ClockEntry left, in ClockEntry right)
    {
        var byCounter = left.Counter.CompareTo(right.Counter);
        return byCounter != 0 ? byCounter : left.UpdatedAt.CompareTo(right.UpdatedAt);
    }
}
