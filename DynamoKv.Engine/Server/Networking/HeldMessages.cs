namespace DynamoKv.Engine.Networking;

/// <summary>
/// Adds the time for which injected faults hold messages to the delay of the links that then carry them. Thread-safe.
/// </summary>
/// <param name="getLinkDelay">Returns the delay of the link itself.</param>
internal sealed class HeldMessages(TimeProvider time, Func<NodeId, TimeSpan> getLinkDelay)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<NodeId, Queue<Entry>> _byPeer = [];

    /// <summary>Starts counting a message. Returns the action to call once it is queued on its link, or lost.</summary>
    public Action Hold(NodeId peer)
    {
        var entry = new Entry(time.GetTimestamp());
        lock (_gate)
        {
            if (!_byPeer.TryGetValue(peer, out var entries))
            {
                _byPeer[peer] = entries = new();
            }

            entries.Enqueue(entry);
        }

        return () =>
        {
            lock (_gate)
            {
                entry.ReleasedAt = time.GetTimestamp();
                GetDelay(peer); // Forgets the delivered messages.
            }
        };
    }

    /// <inheritdoc cref="ITransport.GetLinkDelay"/>
    public TimeSpan GetDelay(NodeId peer)
    {
        lock (_gate)
        {
            var now = time.GetTimestamp();
            var delay = getLinkDelay(peer);
            var entries = _byPeer.GetValueOrDefault(peer);
            while (entries is not null && entries.TryPeek(out var oldest))
            {
                // A link is ordered, so it has delivered whatever was released before its oldest message.
                if (oldest.ReleasedAt is not { } releasedAt
                    || (delay > TimeSpan.Zero && time.GetElapsedTime(releasedAt, now) <= delay))
                {
                    var age = time.GetElapsedTime(oldest.HeldAt);
                    return age > delay ? age : delay;
                }

                entries.Dequeue();
            }

            return delay;
        }
    }

    private sealed class Entry(long heldAt)
    {
        public long HeldAt => heldAt;

        public long? ReleasedAt { get; set; }
    }
}
