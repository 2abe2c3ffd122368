namespace DynamoKv.Engine.Hosting;

/// <summary>
/// Tells how long a forwarded request was held up on its way: in a queue, on the network, or in the socket of a node that
/// stood still. No two clocks need agree. Its sender's stamp is held against the stamps of its quickest messages lately
/// (docs/adr/0024). One owner: the node's loop.
/// </summary>
internal sealed class TravelTimes(HostClock clock)
{
    /// <summary>A delay that all messages of a peer have for once or twice this time counts as none any more.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(5);

    private readonly Dictionary<NodeId, Quickest> _peers = [];

    /// <summary>The message as it leaves. Gossip is stamped too: it has come before any request does.</summary>
    public Message Stamped(Message message) => message switch
    {
        Message.ForwardedRequest forwarded => forwarded with { SentAt = clock.Steady },
        Message.OfMembership gossip => gossip with { SentAt = clock.Steady },
        _ => message,
    };

    /// <summary>By how much a message is later than the quickest of its sender; nothing for one without a stamp.</summary>
    public TimeSpan DelayOf(NodeId sender, Message message)
    {
        var sent = message switch
        {
            Message.ForwardedRequest forwarded => forwarded.SentAt,
            Message.OfMembership gossip => gossip.SentAt,
            _ => Instant.Zero,
        };
        if (sent == Instant.Zero)
        {
            return TimeSpan.Zero;
        }

        var now = clock.PeekSteady();
        var apart = now - sent; // its way, and the difference of two clocks
        var known = _peers[sender] = _peers.TryGetValue(sender, out var before) ? before.With(apart, now) : new(now, apart, apart);
        return apart - Least(known.InPeriod, known.Before);
    }

    private static TimeSpan Least(TimeSpan left, TimeSpan right) => left < right ? left : right;

    // Only a message ends a period: what was learnt before a silence, however long, judges what comes after it.
    private readonly record struct Quickest(Instant Since, TimeSpan InPeriod, TimeSpan Before)
    {
        public Quickest With(TimeSpan apart, Instant now) =>
            now - Since < Period ? this with { InPeriod = Least(InPeriod, apart) } : new(now, apart, InPeriod);
    }
}
