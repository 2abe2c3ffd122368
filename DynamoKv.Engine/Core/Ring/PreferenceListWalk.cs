namespace DynamoKv.Engine.Ring;

/// <summary>
/// Builds a preference list by walking the tokens clockwise and taking each physical node once (Dynamo paper, section
/// 4.3). With racks, one node from every rack comes first, followed by the skipped nodes in walk order.
/// </summary>
internal sealed class PreferenceListWalk
{
    // Larger bit sets are allocated on the heap to limit stack usage.
    private const int MaxWordsOnStack = 128;
    private const int MaxSkippedOnStack = 256;
    private const int MaxNodesForInterning = 8; // In a ring this small, many tokens have the same preference list.
    private const int MaxInternedLists = 512;

    private readonly int[] _tokenOwners;
    private readonly NodeId[] _nodes;
    private readonly int[]? _racks;
    private readonly int _rackCount;
    private ImmutableHashSet<NodeId[]> _internedLists = ImmutableHashSet.Create<NodeId[]>(NodeListComparer.Instance);

    public PreferenceListWalk(int[] owners, ImmutableArray<RingMember> members)
    {
        _tokenOwners = owners;
        _nodes = members.Select(member => member.Id).ToArray();
        var rackIndexes = new Dictionary<string, int>(StringComparer.Ordinal);
        var racks = new int[members.Length];
        for (var i = 0; i < racks.Length; i++)
        {
            // A member without a rack counts as its own rack. The ':' prefix prevents clashes with node IDs.
            var rack = members[i].Rack is { } name ? ":" + name : members[i].Id.Value;
            rackIndexes.TryAdd(rack, rackIndexes.Count);
            racks[i] = rackIndexes[rack];
        }

        _rackCount = rackIndexes.Count;
        _racks = _rackCount == 1 || _rackCount == members.Length ? null : racks;
    }

    /// <summary>Returns up to <paramref name="count"/> distinct nodes, starting at the given token.</summary>
    public NodeId[] BuildList(int token, int count)
    {
        var chosen = new NodeId[Math.Min(count, _nodes.Length)];
        if (_racks is null)
        {
            Walk(token, chosen);
        }
        else
        {
            WalkRacks(token, chosen, _racks);
        }

        return _nodes.Length <= MaxNodesForInterning ? Intern(chosen) : chosen;
    }

    private void Walk(int token, NodeId[] chosen)
    {
        var wordCount = GetWordCount(_nodes.Length);
        Span<ulong> seen = wordCount <= MaxWordsOnStack ? stackalloc ulong[wordCount] : new ulong[wordCount];
        for (var taken = 0; taken < chosen.Length; token = NextToken(token))
        {
            var node = _tokenOwners[token];
            var isNewNode = TryMarkSeen(seen, node);
            if (isNewNode)
            {
                chosen[taken++] = _nodes[node];
            }
        }
    }

    private void WalkRacks(int token, NodeId[] chosen, int[] racks)
    {
        var wordCount = GetWordCount(_nodes.Length);
        Span<ulong> seen = wordCount <= MaxWordsOnStack ? stackalloc ulong[wordCount] : new ulong[wordCount];
        Span<ulong> seenRacks = wordCount <= MaxWordsOnStack ? stackalloc ulong[wordCount] : new ulong[wordCount];
        Span<int> skipped = chosen.Length <= MaxSkippedOnStack ? stackalloc int[chosen.Length] : new int[chosen.Length];
        var taken = 0;
        var skippedCount = 0;
        var racksNeeded = Math.Min(chosen.Length, _rackCount);
        for (; taken < racksNeeded || taken + skippedCount < chosen.Length; token = NextToken(token))
        {
            var node = _tokenOwners[token];
            var isNewNode = TryMarkSeen(seen, node);
            if (!isNewNode)
            {
                continue;
            }

            var isNewRack = TryMarkSeen(seenRacks, racks[node]);
            if (isNewRack)
            {
                chosen[taken++] = _nodes[node];
            }
            else if (skippedCount < skipped.Length)
            {
                skipped[skippedCount++] = node;
            }
        }

        for (var i = 0; taken < chosen.Length; i++)
        {
            chosen[taken++] = _nodes[skipped[i]];
        }
    }

    // Equal lists share one array to improve CPU cache locality. A race between threads may lose an entry, which is
    // harmless.
    private NodeId[] Intern(NodeId[] list)
    {
        if (!_internedLists.TryGetValue(list, out var interned) && _internedLists.Count < MaxInternedLists)
        {
            _internedLists = _internedLists.Add(list);
        }

        return interned;
    }

    private int NextToken(int token) => token + 1 == _tokenOwners.Length ? 0 : token + 1;

    private static int GetWordCount(int bits) => (bits + 63) >> 6;

    private static bool TryMarkSeen(Span<ulong> seen, int number)
    {
        var bit = 1UL << (number & 63);
        var isNew = (seen[number >> 6] & bit) == 0;
        seen[number >> 6] |= bit;
        return isNew;
    }
}
