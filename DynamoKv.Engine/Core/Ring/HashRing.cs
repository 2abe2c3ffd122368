using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Ring;

/// <summary>
/// The consistent hashing ring for one membership (Dynamo paper, sections 4.2, 4.3 and 6.2). The ring is immutable and
/// thread-safe. A join or leave creates a new ring, but an outage does not (section 4.8.1).
/// </summary>
/// <remarks>
/// Keys are hashed to positions on a circle, on which each node owns several tokens (virtual nodes). A key's replicas
/// are the owners of the next tokens clockwise. The keys between two tokens form a partition. Strategies 2 and 3 of
/// section 6.2 instead use partitions of equal size, and start the walk at the end of the key's partition.
/// </remarks>
public sealed class HashRing
{
    /// <summary>Lists up to this length are cached, because every request needs one and N can change.</summary>
    private const int MaxCachedListLength = 32;

    private readonly TokenTable _tokenTable;
    private readonly PreferenceListWalk _walk;
    private readonly uint[] _partitionEnds;
    private readonly int[]? _firstTokenByPartition; // If null, the preference list for partition i starts at token i.
    private readonly NodeId[]? _partitionOwners; // The owner of each partition. Used only by strategy 3.
    // Indexed by list length, then by partition.
    private readonly ImmutableArray<NodeId>[]?[] _preferenceListCache =
        new ImmutableArray<NodeId>[]?[MaxCachedListLength + 1];
    private ImmutableDictionary<int, RoutingTable> _routingTables = ImmutableDictionary<int, RoutingTable>.Empty;

    private HashRing(
        ImmutableArray<RingMember> members, RingOptions options, NodeId[]? assignment, TokenTable? table = null)
    {
        Members = members;
        Options = options;
        _partitionOwners = assignment;
        _tokenTable = table
            ?? (assignment is null
                ? TokenTable.FromHashedTokens(members, options)
                : TokenTable.FromAssignment(assignment, members));
        _walk = new PreferenceListWalk(_tokenTable.Owners, members);
        _partitionEnds = _tokenTable.Positions;
        if (options.Strategy == PartitionStrategy.RandomTokensEqualPartitions)
        {
            _partitionEnds = TokenTable.GetEqualPartitionEnds(options.Partitions);
            var tokens = new PositionIndex(_tokenTable.Positions);
            _firstTokenByPartition =
                Array.ConvertAll(_partitionEnds, end => tokens.FirstAtOrAfter(new RingPosition(end)));
        }
    }

    /// <summary>The members, sorted by ID.</summary>
    public ImmutableArray<RingMember> Members { get; }

    public RingOptions Options { get; }

    /// <summary>The tokens, sorted by position and then by node ID. Strategy 3 has one per partition.</summary>
    public ImmutableArray<Token> Tokens => _tokenTable.Tokens;

    /// <summary>
    /// Returns up to <paramref name="count"/> nodes of a key's preference list: the primary replicas, then the fallback
    /// nodes (Dynamo paper, section 4.3).
    /// </summary>
    public ImmutableArray<NodeId> PreferenceListOf(Key key, int count) =>
        PreferenceList(RingPosition.OfKey(key), count);

    public ImmutableArray<NodeId> PreferenceList(RingPosition position, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        var partition = PartitionEndIndex.FirstAtOrAfter(position);
        if (count > MaxCachedListLength)
        {
            return BuildPreferenceList(partition, count);
        }

        // Concurrent threads can fill the cache safely, because each stores an equal immutable list atomically.
        var lists = _preferenceListCache[count] ??= new ImmutableArray<NodeId>[_partitionEnds.Length];
        ref var list = ref lists[partition];
        if (list.IsDefault)
        {
            list = BuildPreferenceList(partition, count);
        }

        return list;
    }

    private ImmutableArray<NodeId> BuildPreferenceList(int partition, int count) =>
        ImmutableCollectionsMarshal.AsImmutableArray(_walk.BuildList(GetFirstToken(partition), count));

    private int GetFirstToken(int partition) => _firstTokenByPartition?[partition] ?? partition;

    /// <summary>
    /// Creates a ring. Strategy 3 assigns the partitions evenly; use <see cref="Join"/> and <see cref="Leave"/> for
    /// later changes.
    /// </summary>
    /// <exception cref="ArgumentException">
    /// There are no members, an ID is missing or duplicated, the strategy is unknown, or a token or partition count is
    /// out of range. Strategy 3 requires at least one partition per member.
    /// </exception>
    public static HashRing Build(IEnumerable<RingMember> members, RingOptions options)
    {
        var ordered = RingValidator.SortAndValidate(members, options);
        var isAssigned = options.Strategy == PartitionStrategy.EqualPartitionsEqualTokens;
        return new HashRing(ordered, options, isAssigned ? TokenAssignment.AssignRoundRobin(ordered, options) : null);
    }

    /// <summary>
    /// Creates a ring with tokens at the given positions, for examples that are solved by hand. <see cref="Join"/> and
    /// <see cref="Leave"/> do not keep these positions.
    /// </summary>
    internal static HashRing FromTokens(IReadOnlyCollection<Token> tokens)
    {
        var options = new RingOptions();
        var members = RingValidator.SortAndValidate(
            tokens.CountBy(token => token.Node).Select(owner => new RingMember(owner.Key, owner.Value)), options);
        return new HashRing(members, options, null, TokenTable.FromTokens(tokens, members));
    }

    public bool HasMember(NodeId node)
    {
        foreach (var member in Members)
        {
            if (member.Id == node)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the ring with a member added. A partition's first replica can change only to the new member. In strategy
    /// 3, the member takes Q/S partitions (rounded down). Other strategies rebuild the ring.
    /// </summary>
    /// <exception cref="ArgumentException">The node is already a member, or the new membership is invalid.</exception>
    public HashRing Join(RingMember member)
    {
        var members = RingValidator.SortAndValidate(Members.Add(member), Options);
        var assignment =
            _partitionOwners is null ? null : TokenAssignment.AddMember(_partitionOwners, Members, member.Id);
        return new HashRing(members, Options, assignment);
    }

    /// <summary>
    /// Returns the ring with a member removed. Only that member's partitions get a new first replica. In strategy 3,
    /// they go to the members with the fewest partitions. Other strategies rebuild the ring.
    /// </summary>
    /// <exception cref="ArgumentException">The node is not a member, or is the last member.</exception>
    public HashRing Leave(NodeId node)
    {
        var remaining = Members.RemoveAll(member => member.Id == node);
        if (remaining.Length == Members.Length)
        {
            throw new ArgumentException($"Node {node} is not a member of the ring.");
        }

        var members = RingValidator.SortAndValidate(remaining, Options);
        var assignment =
            _partitionOwners is null ? null : TokenAssignment.RemoveMember(_partitionOwners, members, node);
        return new HashRing(members, Options, assignment);
    }

    private PositionIndex PartitionEndIndex => field ??= new PositionIndex(_partitionEnds);

    public RingRange PartitionOf(RingPosition position) =>
        GetPartitionRange(PartitionEndIndex.FirstAtOrAfter(position));

    /// <summary>Returns the non-empty partitions, ordered by end position. Together they cover the ring.</summary>
    public ImmutableArray<RingRange> Partitions()
    {
        var ranges = ImmutableArray.CreateBuilder<RingRange>(_partitionEnds.Length);
        for (var i = 0; i < _partitionEnds.Length; i++)
        {
            if (IsNonEmptyPartition(i))
            {
                ranges.Add(GetPartitionRange(i));
            }
        }

        return ranges.ToImmutable();
    }

    /// <summary>Returns the fraction of the ring for which each member is the first replica, in ID order.</summary>
    public ImmutableArray<(NodeId Node, double Share)> Shares()
    {
        var positions = new long[Members.Length];
        for (var i = 0; i < _partitionEnds.Length; i++)
        {
            if (IsNonEmptyPartition(i))
            {
                positions[_tokenTable.Owners[GetFirstToken(i)]] += GetPartitionRange(i).Length;
            }
        }

        return [.. Members.Select((member, i) => (member.Id, (double)positions[i] / RingPosition.Count))];
    }

    /// <summary>Returns the fraction of the ring for which each node is one of the replicas.</summary>
    internal Dictionary<NodeId, double> ReplicaShares(int replicas)
    {
        var shares = new Dictionary<NodeId, double>();
        foreach (var range in Partitions())
        {
            foreach (var node in PreferenceList(range.End, replicas))
            {
                shares[node] = shares.GetValueOrDefault(node) + ((double)range.Length / RingPosition.Count);
            }
        }

        return shares;
    }

    /// <summary>Returns the table for clients. It is cached, because every response has its version.</summary>
    internal RoutingTable GetRoutingTable(int replicas) => ImmutableInterlocked.GetOrAdd(
        ref _routingTables, replicas, static (count, ring) => new RoutingTable(ring, count), this);

    private RingRange GetPartitionRange(int partition)
    {
        var previousEnd = _partitionEnds[partition == 0 ? ^1 : partition - 1];
        return new(new RingPosition(previousEnd), new RingPosition(_partitionEnds[partition]));
    }

    // If several tokens share a position, the first token owns the range and the others own nothing.
    private bool IsNonEmptyPartition(int partition) =>
        partition == 0 || _partitionEnds[partition] != _partitionEnds[partition - 1];
}
