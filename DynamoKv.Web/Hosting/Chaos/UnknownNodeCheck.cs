using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Hosting.Chaos;

/// <summary>Finds the names in a real node's fault that belong to no member, which are usually misspelled.</summary>
internal static class UnknownNodeCheck
{
    /// <summary>Returns sentences that list the unknown names and the members, or null if there are none.</summary>
    /// <param name="self">The local node, which is known even before it has joined a cluster.</param>
    /// <param name="records">The current and former members.</param>
    public static string? Describe(FaultAction fault, NodeId self, IEnumerable<MemberRecord> records)
    {
        SortedSet<NodeId> known =
            [self, .. records.Where(member => member.Phase != MemberPhase.Removed).Select(member => member.Id)];
        string[] unknown = [.. ListNodes(fault).Except(known).Select(node => $"'{node}'")];
        return unknown.Length == 0
            ? null
            : $"Unknown {(unknown.Length == 1 ? "node" : "nodes")} {string.Join(", ", unknown)}. "
                + $"Known nodes: {string.Join(", ", known)}.";
    }

    private static NodeId[] ListNodes(FaultAction fault) => fault switch
    {
        PartitionAction partition => [.. partition.Groups.SelectMany(group => group)],
        CutAction cut => [cut.Sender, .. cut.Receivers],
        LinkAction link => [.. new[] { link.Sender, link.Receiver }.OfType<NodeId>()],
        ClockAction clock => [clock.Node],
        FullDiskAction full => [full.Node],
        SlowDiskAction slow => [slow.Node],
        _ => throw new InvalidOperationException($"A real node cannot inject a {fault.GetType().Name}."),
    };
}
