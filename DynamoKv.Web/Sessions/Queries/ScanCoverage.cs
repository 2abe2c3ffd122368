using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>Chooses the nodes that a scan of the whole cluster reads, and tracks whether they suffice.</summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class ScanCoverage
{
    // These are from the start of the scan, because a rebuild that ends later does not help the earlier keys.
    private ImmutableSortedDictionary<NodeId, NodeSnapshot?> _statusBySource;

    /// <param name="head">The latest snapshot.</param>
    /// <exception cref="NodeDownException">The session's node has not joined a cluster.</exception>
    public ScanCoverage(IReadOnlyCluster session, ClusterSnapshot head)
    {
        session.ThrowIfUnjoined();
        _statusBySource = head.Nodes.Values.Where(node => node.Condition == NodeCondition.Up)
            .Select(node => (node.Id, Status: session.GetNodeStatus(node.Id)))
            .Where(node => node.Status?.Audit is null && (node.Id != session.Self || node.Status?.IsMember == true))
            .ToImmutableSortedDictionary(node => node.Id, node => node.Status);

        // Reading the placement last makes it at least as new as every status.
        Placement = session.PlacementAt(long.MaxValue);
        Members = KeyListingCoverage.GetMembers(Placement);
    }

    /// <summary>The placement at the start of the scan.</summary>
    public Placement Placement { get; }

    public ImmutableArray<NodeId> Members { get; }

    /// <summary>The nodes that are still being read.</summary>
    /// <remarks>
    /// A real node that was removed does not read its own rows, because the members may have deleted those keys and
    /// reaped the tombstones. A simulation includes former members, which may have untransferred data.
    /// </remarks>
    public IReadOnlyCollection<NodeId> Sources => [.. _statusBySource.Keys];

    /// <summary>The members that do not respond, or that withhold their rows.</summary>
    public ImmutableArray<NodeId> Missing => Members.RemoveAll(_statusBySource.ContainsKey);

    public bool IsComplete => KeyListingCoverage.IsComplete(Placement, _statusBySource);

    public bool IsCompleteWithout(IEnumerable<NodeId> nodes) =>
        KeyListingCoverage.IsComplete(Placement, _statusBySource.RemoveRange(nodes));

    /// <summary>Adds a member whose status arrived late, before any rows are read.</summary>
    /// <remarks>A member with a newer placement is left out, because it may have dropped rows that moved.</remarks>
    public void Add(NodeSnapshot status)
    {
        if (status is { Audit: null, IsMember: true } && status.Placement?.Epoch <= Placement.Epoch)
        {
            ImmutableInterlocked.Update(ref _statusBySource, sources => sources.SetItem(status.Self, status));
        }
    }

    /// <summary>Records that a source has stopped responding.</summary>
    public void Remove(NodeId node) =>
        ImmutableInterlocked.Update(ref _statusBySource, sources => sources.Remove(node));
}
