namespace DynamoKv.Engine.Projections;

/// <summary>The active range transfers, as reported by their target nodes (Dynamo paper, section 4.9).</summary>
internal sealed record TransferLinks(ImmutableSortedSet<(NodeId Source, NodeId Target)> Links)
{
    public static TransferLinks None { get; } = new(ImmutableSortedSet<(NodeId, NodeId)>.Empty);

    public TransferLinks Apply(IEnumerable<LogEntry> entries) =>
        entries.Aggregate(this, (links, entry) => links.Apply(entry));

    public TransferLinks Apply(LogEntry entry) => (entry.What, entry.Node) switch
    {
        (TraceEvent.TransferStarted transfer, { } target) => new(Links.Add((transfer.Source, target))),
        (TraceEvent.TransferResumed transfer, { } target) => new(Links.Add((transfer.Source, target))),
        (TraceEvent.TransferCompleted transfer, { } target) => new(Links.Remove((transfer.Source, target))),
        (TraceEvent.TransferSourceReplaced transfer, { } target) => new(Links.Remove((transfer.Source, target))),
        (WorldEvent.NodeCrashed crashed, _) => new(Links.Except(Links.Where(link => link.Target == crashed.Node))),
        // A completion names only the original source, so the end of the change removes the links of its substitutes.
        (TraceEvent.PlacementChanged(_, _, []), { } target) => new(Links.Except(Links.Where(link => link.Target == target))),
        _ => this,
    };
}
