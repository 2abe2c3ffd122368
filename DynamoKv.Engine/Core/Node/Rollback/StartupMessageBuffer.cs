using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Rollback;

/// <summary>
/// After a restart, holds the messages to a peer and the reads from it until that peer has gossiped, because its
/// disk registry would reveal a rollback (docs/adr/0068). Also holds the messages to a peer that must first learn that
/// it has rejoined.
/// </summary>
internal sealed class StartupMessageBuffer(NodeScope scope, PeerGossipTracker peers, RejoinTracker rejoins)
{
    private readonly SortedDictionary<NodeId, Queue<HeldMessage>> _waiting = [];

    /// <summary>True if the node detects rollbacks and has run before, on this disk or on another.</summary>
    public bool IsEnabled { get; set; }

    /// <summary>Holds back the messages from an index of the outbox onward.</summary>
    public void HoldOutgoing(int start)
    {
        if (!IsEnabled && !rejoins.IsActive)
        {
            return;
        }

        // Requests for gossip are appended to the outbox, and pass.
        for (var index = start; index < scope.Outbox.MessageSpan.Length; index++)
        {
            var (peer, message) = scope.Outbox.MessageSpan[index];
            if (MustWaitForGossip(peer) && MessageClass.Of(message) is not MessageClass.Probe)
            {
                scope.Outbox.RemoveMessageAt(index--);
                Hold(peer, message, isIncoming: false);
            }
        }
    }

    /// <summary>Holds a read from a peer that has not gossiped, so that the response is current when sent.</summary>
    public bool TryHoldRead(Message.ReplicaGet get, NodeId peer)
    {
        var isClosed = IsEnabled && !peers.HasGossiped(peer);
        if (isClosed)
        {
            Hold(peer, get, isIncoming: true);
        }

        return isClosed;
    }

    /// <summary>Releases the messages to and from a peer whose disk registry has been merged.</summary>
    public void Release(NodeId peer, ReplicaRole replica)
    {
        if (!MustWaitForGossip(peer) && _waiting.Remove(peer, out var queue))
        {
            DropExpired(queue);
            foreach (var (_, message, isIncoming) in queue)
            {
                if (isIncoming)
                {
                    replica.Handle((Message.ReplicaGet)message, peer);
                }
                else
                {
                    scope.Outbox.Send(peer, message);
                }
            }
        }
    }

    /// <summary>Drops the waiting messages, which were computed from an old copy of the disk.</summary>
    public void DropWaiting() => _waiting.Clear();

    /// <summary>Asks again for the gossip of peers whose messages still wait.</summary>
    public void Retry()
    {
        foreach (var (peer, queue) in _waiting)
        {
            DropExpired(queue);
            if (queue.Count > 0)
            {
                scope.Roles.RequestMembership(peer);
            }
        }
    }

    private bool MustWaitForGossip(NodeId peer) =>
        (IsEnabled && !peers.HasGossiped(peer)) || rejoins.MayBeUnaware(peer);

    private void Hold(NodeId peer, Message message, bool isIncoming)
    {
        if (!_waiting.TryGetValue(peer, out var queue))
        {
            _waiting.Add(peer, queue = new());
        }

        DropExpired(queue);
        queue.Enqueue(new(scope.Now, message, isIncoming));
        scope.Roles.RequestMembership(peer);
    }

    // Reaping relies on no message being much older than a request.
    private void DropExpired(Queue<HeldMessage> queue)
    {
        while (queue.TryPeek(out var oldest)
            && (scope.Now - oldest.At >= scope.Options.RequestTimeout || queue.Count > scope.Options.MaxPendingOperations))
        {
            queue.Dequeue();
        }
    }

    private readonly record struct HeldMessage(Instant At, Message Message, bool IsIncoming);
}
