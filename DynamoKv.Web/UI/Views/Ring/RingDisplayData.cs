// Display data derived from an immutable ring.
using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>The level of detail for drawing the hash ring.</summary>
public enum RingDetail
{
    /// <summary>Each token has a marker.</summary>
    Tokens,

    /// <summary>Each partition has an arc.</summary>
    Arcs,

    /// <summary>The ring is divided into equal segments, each colored by the owner of its midpoint.</summary>
    Parts,
}

/// <summary>Display data derived from an immutable ring and cached for the ring's lifetime.</summary>
public sealed class RingDisplayData
{
    /// <summary>Above this number of tokens, token markers are omitted because they would overlap.</summary>
    public const int MaxTokenMarkers = 40;

    /// <summary>Above this number of tokens, the ring is drawn as equal segments instead of arcs.</summary>
    public const int MaxArcs = 4_000;

    /// <summary>The maximum relative deviation of a balanced node from the mean (Dynamo paper, section 6).</summary>
    public const double BalanceTolerance = 0.15;

    private static readonly ConditionalWeakTable<HashRing, RingDisplayData> Cache = [];

    private readonly HashRing _ring;
    private readonly ConcurrentDictionary<int, ImmutableDictionary<NodeId, double>> _storedShares = new();

    private RingDisplayData(HashRing ring)
    {
        _ring = ring;
        OwnershipShares = ring.Shares().ToImmutableDictionary(share => share.Node, share => share.Share);
        TokenCounts = ring.Tokens.CountBy(token => token.Node).ToImmutableDictionary();
        Racks = ring.Members.Where(member => member.Rack is not null)
            .ToImmutableDictionary(member => member.Id, member => member.Rack!);
        Detail = ring.Tokens.Length > MaxArcs ? RingDetail.Parts
            : ring.Tokens.Length > MaxTokenMarkers ? RingDetail.Arcs
            : RingDetail.Tokens;
        BandPaths = RingBands.BuildPaths(ring, Detail, RingGeometry.BandRadius);
        InnerBandPaths = RingBands.BuildPaths(ring, Detail, RingBands.InnerRadius);
        MeanShare = 1.0 / ring.Members.Length;
    }

    /// <summary>The fraction of the ring, from 0 to 1, for which each node is the first replica.</summary>
    public ImmutableDictionary<NodeId, double> OwnershipShares { get; }

    public ImmutableDictionary<NodeId, int> TokenCounts { get; }

    public ImmutableDictionary<NodeId, string> Racks { get; }

    public RingDetail Detail { get; }

    public ImmutableDictionary<NodeId, string> BandPaths { get; }

    /// <summary>The SVG paths for the inner circle, which shows a pending membership change.</summary>
    public ImmutableDictionary<NodeId, string> InnerBandPaths { get; }

    public double MeanShare { get; }

    public static RingDisplayData GetOrCreate(HashRing ring) => Cache.GetValue(ring, one => new RingDisplayData(one));

    /// <summary>Returns the fraction of the ring, from 0 to 1, for which each node is one of the replicas.</summary>
    public ImmutableDictionary<NodeId, double> GetStoredShares(int replicationFactor) => _storedShares.GetOrAdd(
        replicationFactor, count => _ring.ReplicaShares(count).ToImmutableDictionary());

    /// <summary>Returns true if a node's share differs from the mean by more than 15%.</summary>
    public bool IsOutOfBalance(NodeId node) => OwnershipShares.TryGetValue(node, out var share) && Math.Abs((share / MeanShare) - 1) > BalanceTolerance;
}
