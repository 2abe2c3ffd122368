namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Keeps the contents of a disk that may be an old copy from reaching other nodes (docs/adr/0068).</summary>
/// <remarks>
/// After a restart, messages to a peer wait until that peer has gossiped, because its history would reveal a rollback.
/// After a rollback, only messages that reveal no stored data leave the node, until <see cref="RollbackAudit"/> ends.
/// </remarks>
internal sealed class OutgoingMessageGate(NodeScope scope)
{
    private readonly HashSet<NodeId> _openPeers = [scope.Self];
    private readonly SortedDictionary<NodeId, Queue<HeldMessage>> _waiting = [];

    /// <summary>True if the node detects rollbacks and has run on this disk before.</summary>
    public bool IsEnabled { get; set; }

    /// <summary>Holds back or drops the messages from an index of the outbox onward.</summary>
    public void Filter(int start)
    {
        if (!IsEnabled && !scope.Recovery.IsAuditing)
        {
            return;
        }

        // Requests for gossip are appended to the outbox, and pass.
        for (var index = start; index < scope.Outbox.MessageSpan.Length; index++)
        {
            var (peer, message) = scope.Outbox.MessageSpan[index];
            if (scope.Recovery.IsAuditing && MayRevealRows(message))
            {
                scope.Outbox.RemoveMessageAt(index--);
            }
            else if (IsEnabled && !_openPeers.Contains(peer) && !IsProbe(message))
            {
                scope.Outbox.RemoveMessageAt(index--);
                Hold(peer, message, isIncoming: false);
            }
        }
    }

    /// <summary>Holds a read from a peer that has not gossiped, so that the response is current when sent.</summary>
    public bool TryHoldRead(Message.ReplicaGet get, NodeId peer)
    {
        var isClosed = IsEnabled && !_openPeers.Contains(peer);
        if (isClosed)
        {
            Hold(peer, get, isIncoming: true);
        }

        return isClosed;
    }

    /// <summary>Releases the messages to and from a peer whose history has been merged.</summary>
    public void Open(NodeId peer, ReplicaRole replica)
    {
        if (IsEnabled && _openPeers.Add(peer) && _waiting.Remove(peer, out var queue))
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

    private static bool IsProbe(Message message) => message is Message.OfMembership or Message.Ping or Message.Pong;

    private static bool MayRevealRows(Message message) => !IsProbe(message) && message is not (
        Message.ForwardedRequest or Message.ForwardedResponse or Message.ReplicaGet or Message.ReplicaGetRefused
        or Message.ReplicaPutAcknowledged or Message.ReplicaPutRefused or Message.BulkPutAnswered
        or Message.ReadRepairAcknowledged or Message.HintAcknowledged or Message.ExchangeRefused);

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
