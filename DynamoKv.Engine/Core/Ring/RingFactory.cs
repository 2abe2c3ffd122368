namespace DynamoKv.Engine.Ring;

/// <summary>
/// Builds rings and caches the most recent ones, so that the nodes in a simulated cluster can share them. Not
/// thread-safe, so each simulation needs its own catalog.
/// </summary>
public sealed class RingFactory
{
    private const int MaxCachedRings = 16;

    private readonly Queue<(ImmutableArray<RingChange> History, HashRing Ring)> _cachedRings;

    /// <summary>Creates a catalog with the given initial ring, or null if the cluster is not yet known.</summary>
    public RingFactory(HashRing? founders)
        : this(founders, founders?.Options ?? new RingOptions(), new(), new())
    {
    }

    private RingFactory(
        HashRing? founders, RingOptions options, Queue<(ImmutableArray<RingChange>, HashRing)> cachedRings, PositionCache positions) =>
        (Founders, Options, _cachedRings, Positions) = (founders, options, cachedRings, positions);

    /// <summary>The initial ring for a node with an empty disk, or null if the node must join a cluster.</summary>
    public HashRing? Founders { get; }

    /// <summary>The key position cache, which all nodes share because positions are the same in every ring.</summary>
    internal PositionCache Positions { get; }

    public RingOptions Options { get; }

    /// <summary>Creates a catalog with no initial ring. All rings are built from membership histories.</summary>
    public static RingFactory With(RingOptions options) => new(null, options, new(), new());

    public RingFactory For(HashRing? founders) => new(founders, Options, _cachedRings, Positions);

    /// <summary>
    /// Returns the ring that results from an ordered history of joins and leaves, or null if no members remain.
    /// Strategies 1 and 2 depend only on the remaining members, but strategy 3 depends on the full history.
    /// </summary>
    public HashRing? Of(ImmutableArray<RingChange> history)
    {
        foreach (var (known, ring) in _cachedRings)
        {
            if (known.AsSpan().SequenceEqual(history.AsSpan()))
            {
                return ring;
            }
        }

        if (Build(history) is not { } built)
        {
            return null;
        }

        if (_cachedRings.Count == MaxCachedRings)
        {
            _cachedRings.Dequeue();
        }

        _cachedRings.Enqueue((history, built));
        return built;
    }

    private HashRing? Build(ImmutableArray<RingChange> history)
    {
        var founders = history.Where(change => change is { At: 0, IsJoin: true }).Select(change => change.Member).ToList();
        if (Options.Strategy != PartitionStrategy.EqualPartitionsEqualTokens)
        {
            var members = GetRemainingMembers(history);
            return members.Count == 0 ? null : HashRing.Build(members, Options);
        }

        var ring = founders.Count == 0 ? null : HashRing.Build(founders.Take(Options.Partitions), Options);
        foreach (var (_, member, isJoin) in history.Where(change => change.At != 0))
        {
            ring = isJoin ? ApplyJoin(ring, member) : ApplyLeave(ring, member);
        }

        return ring;
    }

    // Membership changes committed on opposite sides of a network partition can conflict. Every node skips the same
    // invalid changes.
    private HashRing? ApplyJoin(HashRing? ring, RingMember member) =>
        ring is null ? HashRing.Build([member], Options)
        : ring.HasMember(member.Id) || ring.Members.Length == Options.Partitions ? ring
        : ring.Join(member);

    private static HashRing? ApplyLeave(HashRing? ring, RingMember member) =>
        ring is null || !ring.HasMember(member.Id) ? ring : ring.Members.Length == 1 ? null : ring.Leave(member.Id);

    private static List<RingMember> GetRemainingMembers(ImmutableArray<RingChange> history)
    {
        var members = new List<RingMember>();
        foreach (var (_, member, isJoin) in history)
        {
            members.RemoveAll(known => known.Id == member.Id);
            if (isJoin)
            {
                members.Add(member);
            }
        }

        return members;
    }
}
