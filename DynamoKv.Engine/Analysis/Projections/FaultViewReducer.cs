// Applies log entries to a snapshot's active faults.

namespace DynamoKv.Engine.Projections;

internal static class FaultViewReducer
{
    public static ImmutableSortedDictionary<string, FaultView> Apply(
        ImmutableSortedDictionary<string, FaultView> faults, LogEntry entry) => entry.What switch
        {
            WorldEvent.FaultInjected fault =>
                faults.SetItem(fault.Fault, new FaultView(fault.Fault, fault.Description, entry.At)
                {
                    Barriers = fault.Barriers,
                    Link = fault.Link,
                    Effect = fault.Effect,
                    LinkEffect = fault.LinkEffect,
                    LinkOrder = fault.Link is null ? 0 : entry.Number,
                }),
            WorldEvent.FaultHealed healed => faults.Remove(healed.Fault),
            _ => faults,
        };
}
