using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Tracks the nodes that an export reads, and applies the key listing's rule for completeness.</summary>
internal sealed class ExportCoverage
{
    private readonly HashRing _ring;
    private readonly Quorum _quorum;
    private readonly Placement? _placement;

    // These are from the start of the export, because a rebuild that ends later does not help the earlier keys.
    private readonly Dictionary<NodeId, NodeSnapshot?> _statusBySource;

    public ExportCoverage(IReadOnlyCluster session, ClusterSnapshot head)
    {
        (_ring, _quorum) = (session.Ring, session.Options.Quorum);
        _statusBySource = KeyListing.FindSources(session, head);
        _placement = _statusBySource.Values.Select(status => status?.Placement).MaxBy(placement => placement?.Epoch);
    }

    /// <summary>The nodes that are still being read, including former members with untransferred data.</summary>
    public IReadOnlyCollection<NodeId> Sources => _statusBySource.Keys;

    public int MemberCount => _ring.Members.Length;

    /// <summary>The members that do not respond, or that withhold their rows.</summary>
    public IReadOnlyList<NodeId> Missing => [.. _ring.Members.Select(member => member.Id).Except(Sources)];

    public bool IsComplete => Missing.Count == 0 || KeyListingCoverage.OverlapsWriteQuorums(
        _ring, _quorum, [.. _statusBySource.Values.OfType<NodeSnapshot>()]);

    /// <summary>Returns true if a node may have dropped rows that moved after the export started.</summary>
    public bool HasRingChanged(NodeSnapshot status) => _placement is not null
        && status.Placement?.Epoch > _placement.Epoch && RingChangeDetector.HasChanged(_placement, status.Placement);

    public void Remove(IEnumerable<NodeId> nodes)
    {
        foreach (var node in nodes)
        {
            _statusBySource.Remove(node);
        }
    }
}
