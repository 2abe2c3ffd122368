using DynamoKv.Engine.Node.Availability;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>What happens to requests with the default quorums that are sent now.</summary>
/// <param name="Sides">The groups of connected, working members. Empty if no member works.</param>
internal sealed record KeyAvailability(ImmutableArray<KeyAvailability.NetworkSide> Sides, RequestRisk Risk)
{
    /// <summary>True if some requests cannot reach their quorum.</summary>
    public bool IsLimited =>
        Sides.IsEmpty || Sides.Any(side => side.Reads <= KeyCoverage.NotAll || side.Writes <= KeyCoverage.NotAll);

    /// <summary>True if no request can reach its quorum.</summary>
    public bool IsUnavailable => Sides.All(side => side is { Reads: KeyCoverage.None, Writes: KeyCoverage.None });

    /// <summary>Connected members, and the keys that they can serve.</summary>
    internal sealed record NetworkSide(ImmutableArray<NodeId> Nodes, KeyCoverage Reads, KeyCoverage Writes)
    {
        /// <summary>True if the outcome of some requests cannot be predicted.</summary>
        public bool HasDoubts { get; init; }
    }
}
