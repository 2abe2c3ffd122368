namespace DynamoKv.Engine.Node.Reaping;

/// <summary>Holds a vote to reap until every message that this node sent before it has arrived or is lost.</summary>
/// <remarks>
/// Any of those messages may carry an older copy of a key, and a slow link can hold it for longer than the pause
/// between two votes (docs/adr/0014). The timer carries the vote, so a restart discards it.
/// </remarks>
internal sealed class ReapVoteBarrier(NodeScope scope)
{
    private static readonly TimeSpan MinCheckInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Returns false if the vote can count at once. Otherwise, a timer returns it.</summary>
    public bool TryHold(NodeId proposer, Message.ReapAnswered vote, ImmutableArray<NodeId> peers)
    {
        var isHeld = vote.Agreed.Contains(true) && peers.Any(peer => scope.Environment.GetLinkDelay(peer) is not null);
        if (isHeld)
        {
            // The messages of the current batch enter their links only after its commit, as this timer does.
            scope.Outbox.Schedule(TimeSpan.Zero, new NodeTimer.HeldVoteDue(proposer, vote, SentBefore: null));
        }

        return isHeld;
    }

    /// <summary>Returns true if a vote may count now. Otherwise, checks again later unless it has expired.</summary>
    public bool TryRelease(NodeTimer.HeldVoteDue held, ImmutableArray<NodeId> peers)
    {
        var sentBefore = held.SentBefore ?? scope.Now;
        var waited = scope.Now - sentBefore;
        if (!FindPeersBehind(peers, waited).Any())
        {
            return true;
        }

        if (waited <= scope.Options.Reaping!.Every)
        {
            var delay = waited / 2 > MinCheckInterval ? waited / 2 : MinCheckInterval;
            scope.Outbox.Schedule(delay, held with { SentBefore = sentBefore });
        }

        return false;
    }

    /// <summary>Returns the peers for which a message of at least the given age has not arrived.</summary>
    public IEnumerable<NodeId> FindPeersBehind(ImmutableArray<NodeId> peers, TimeSpan age) =>
        peers.Where(peer => scope.GetLinkDelay(peer) is var delay && delay > TimeSpan.Zero && delay >= age);
}
