// Timers for tombstone reaping.
namespace DynamoKv.Engine.Protocol;

internal closed partial record NodeTimer
{
    public closed record OfReaping : NodeTimer;

    public sealed record ReapingDue : OfReaping;

    /// <summary>Continues the scan for tombstones between reaping rounds.</summary>
    internal sealed record SearchTombstones : OfReaping;

    /// <summary>Triggers the second vote of a reaping round.</summary>
    public sealed record ReapAgainDue(long Round) : OfReaping;
}
