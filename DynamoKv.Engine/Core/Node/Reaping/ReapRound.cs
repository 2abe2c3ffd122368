namespace DynamoKv.Engine.Node.Reaping;

/// <summary>Collects the members' votes on one proposal to reap tombstones.</summary>
/// <param name="epoch">The membership epoch at the time of the proposal.</param>
/// <param name="voters">The voting members, excluding the proposer.</param>
/// <param name="isSecondPhase">True if all members already agreed in the first phase.</param>
internal sealed class ReapRound(long number, long epoch, ImmutableArray<ReapedKey> keys, ImmutableArray<NodeId> voters, bool isSecondPhase)
{
    private readonly bool[] _isKeyApproved = [.. Enumerable.Repeat(true, keys.Length)];
    private readonly SortedSet<NodeId> _pendingVoters = [.. voters];

    public long Number { get; } = number;

    public long Epoch { get; } = epoch;

    public ImmutableArray<ReapedKey> Keys { get; } = keys;

    public bool IsSecondPhase { get; } = isSecondPhase;

    public bool IsComplete => _pendingVoters.Count == 0;

    /// <summary>True while the proposer's own vote waits for its links (<see cref="ReapVoteBarrier"/>).</summary>
    public bool IsOwnVoteHeld { get; set; }

    /// <summary>The members that have not voted yet, sorted by ID.</summary>
    public ImmutableArray<NodeId> PendingVoters => [.. _pendingVoters];

    public ImmutableArray<ReapedKey> AgreedKeys => [.. Keys.Where((_, index) => _isKeyApproved[index])];

    /// <summary>Records the vote of a member or of the proposer. Duplicate votes are ignored.</summary>
    public void RecordVote(NodeId member, ImmutableArray<bool> agreed)
    {
        var isOwn = !voters.Contains(member);
        if (agreed.Length != Keys.Length || !(isOwn || _pendingVoters.Remove(member)))
        {
            return;
        }

        for (var index = 0; index < agreed.Length; index++)
        {
            _isKeyApproved[index] &= agreed[index];
        }
    }
}
