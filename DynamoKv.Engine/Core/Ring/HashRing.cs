using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Ring;

/// <summary>
/// The ring of one membership (Dynamo 4.2, 4.3, 6.2). Immutable, so that any number of threads may share it: a join or
/// a leave makes another ring, an outage makes none (Dynamo 4.8.1).
/// </summary>
public sealed class HashRing
{
    /// <summary>
    /// Preference lists of up to so many nodes are made once: N changes, and lists are asked for with every request.
    /// </summary>
    private const int MostKnown = 32;

    private readonly TokenTable _table;
    private readonly PreferenceListWalk _walk;
    private readonly uint[] _ends;
    private readonly int[]? _firstTokens; // null: partition i begins its walk at token i
    private readonly NodeId[]? _assignment; // of strategy 3 only
    private readonly ImmutableArray<NodeId>[]?[] _lists = new ImmutableArray<NodeId>[]?[MostKnown + 1]; // by count, then partition

    private HashRing(ImmutableArray<RingMember> members, RingOptions options, NodeId[]? assignment)
    {
        Members = members;
        Options = options;
        _assignment = assignment;
        _table = assignment is null ? TokenTable.Hashed(members) : TokenTable.Assigned(assignment, members);
        _walk = new PreferenceListWalk(_table.Owners, members);
        _ends = _table.Positions;
        if (options.Strategy == PartitionStrategy.RandomTokensEqualPartitions)
        {
            _ends = TokenTable.EqualEnds(options.Partitions);
            var tokens = new PositionIndex(_table.Positions);
            _firstTokens = Array.ConvertAll(_ends, end => tokens.FirstAtOrAfter(new RingPosition(end)));
        }
    }

    /// <summary>The members, sorted by id.</summary>
    public ImmutableArray<RingMember> Members { get; }

    /// <summary>How the ring is cut.</summary>
    public RingOptions Options { get; }

    /// <summary>
    /// The virtual nodes, clockwise from position 0; those on one position by node id. In strategy 3 one a partition.
    /// </summary>
    public ImmutableArray<Token> Tokens => _table.Tokens;

    /// <summary>
    /// The ring of a membership. Strategy 3 deals the partitions out evenly; from there on use <see cref="Join"/> and
    /// <see cref="Leave"/>.
    /// </summary>
    /// <exception cref="ArgumentException">
    /// When there is no member, one is named twice, has no name or a weight outside 1 ..
    /// <see cref="RingMember.MaxTokens"/>, when the strategy is unknown, or when the partitions are outside 1 ..
    /// <see cref="RingOptions.MaxPartitions"/> (in strategy 3: fewer than members).
    /// </exception>
    public static HashRing Build(IEnumerable<RingMember> members, RingOptions options)
    {
        var ordered = RingRules.Ordered(members, options);
        var isAssigned = options.Strategy == PartitionStrategy.EqualPartitionsEqualTokens;
        return new HashRing(ordered, options, isAssigned ? TokenAssignment.Deal(ordered, options.Partitions) : null);
    }

    /// <summary>Whether a node is among the members.</summary>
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
    /// The ring after a member joined. A partition's first replica changes to the new member or not at all. Strategy 3
    /// lets it steal
    /// Q/S partitions (rounded down) evenly; the others equal a rebuild.
    /// </summary>
    /// <exception cref="ArgumentException">
    /// When it is a member already, or <see cref="Build"/> would refuse the new membership.
    /// </exception>
    public HashRing Join(RingMember member)
    {
        var members = RingRules.Ordered(Members.Add(member), Options);
        var assignment = _assignment is null ? null : TokenAssignment.Join(_assignment, Members, member.Id);
        return new HashRing(members, Options, assignment);
    }

    /// <summary>
    /// The ring after a member left: only the leaver's partitions get another first replica. Strategy 3 deals them out
    /// to those who hold least; the others equal a rebuild.
    /// </summary>
    /// <exception cref="ArgumentException">When it is no member, or the last one.</exception>
    public HashRing Leave(NodeId node)
    {
        var remaining = Members.RemoveAll(member => member.Id == node);
        if (remaining.Length == Members.Length)
        {
            throw new ArgumentException($"Node {node} is not a member of the ring.");
        }

        var members = RingRules.Ordered(remaining, Options);
        var assignment = _assignment is null ? null : TokenAssignment.Leave(_assignment, members, node);
        return new HashRing(members, Options, assignment);
    }

    /// <summary>
    /// The first <paramref name="count"/> nodes of a key's walk: primaries, then fallbacks in order; fewer when the
    /// ring has fewer nodes (Dynamo 4.3).
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">When the count is negative.</exception>
    public ImmutableArray<NodeId> PreferenceListOf(Key key, int count) => PreferenceList(RingPosition.OfKey(key), count);

    /// <summary>The same from any place of the ring.</summary>
    /// <exception cref="ArgumentOutOfRangeException">When the count is negative.</exception>
    public ImmutableArray<NodeId> PreferenceList(RingPosition position, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        var partition = EndIndex.FirstAtOrAfter(position);
        if (count > MostKnown)
        {
            return Walk(partition, count);
        }

        // Threads may fill it at once: each writes the same immutable list in one word.
        var lists = _lists[count] ??= new ImmutableArray<NodeId>[_ends.Length];
        ref var list = ref lists[partition];
        if (list.IsDefault)
        {
            list = Walk(partition, count);
        }

        return list;
    }

    private PositionIndex EndIndex => field ??= new PositionIndex(_ends);

    private ImmutableArray<NodeId> Walk(int partition, int count)
    {
        var token = _firstTokens is null ? partition : _firstTokens[partition];
        return ImmutableCollectionsMarshal.AsImmutableArray(_walk.From(token, count));
    }

    /// <summary>The partition that holds a position.</summary>
    public RingRange PartitionOf(RingPosition position) => Range(EndIndex.FirstAtOrAfter(position));

    /// <summary>All partitions, clockwise by their ends; together they are the whole ring, and none is empty.</summary>
    public ImmutableArray<RingRange> Partitions()
    {
        var ranges = ImmutableArray.CreateBuilder<RingRange>(_ends.Length);
        for (var i = 0; i < _ends.Length; i++)
        {
            if (IsFirstAtItsEnd(i))
            {
                ranges.Add(Range(i));
            }
        }

        return ranges.ToImmutable();
    }

    /// <summary>
    /// Share (0..1) of the positions whose first replica is each member, sorted by member; together 1.
    /// </summary>
    public ImmutableArray<(NodeId Node, double Share)> Shares()
    {
        var positions = new long[Members.Length];
        for (var i = 0; i < _ends.Length; i++)
        {
            if (IsFirstAtItsEnd(i))
            {
                positions[_table.Owners[_firstTokens is null ? i : _firstTokens[i]]] += Range(i).Length;
            }
        }

        return [.. Members.Select((member, i) => (member.Id, (double)positions[i] / RingPosition.Count))];
    }

    private RingRange Range(int partition) =>
        new(new RingPosition(_ends[partition == 0 ? ^1 : partition - 1]), new RingPosition(_ends[partition]));

    // Of several tokens on one position the first owns what ends there; the others own nothing.
    private bool IsFirstAtItsEnd(int partition) => partition == 0 || _ends[partition] != _ends[partition - 1];
}
