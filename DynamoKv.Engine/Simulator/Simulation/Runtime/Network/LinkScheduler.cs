using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>Decides when messages depart in a run with bandwidth, and hands them to the network.</summary>
/// <remarks>
/// A backlog behaves as on a TCP connection. It is lost if either node crashes. It waits during a cut or a pause, until
/// the keepalive would close the connection.
/// </remarks>
internal sealed class LinkScheduler(SimulationWorld world) : IScheduledTask
{
    private static readonly TimeSpan RetransmitAfter = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan CloseAfter = TimeSpan.FromSeconds(6); // As a real link does.

    // A latency is measured with small messages, so it already includes their time on a fast link.
    private static readonly TimeSpan NegligibleWait = TimeSpan.FromMicroseconds(50);

    public BandwidthTable Bandwidths { get; } = new(world.Nodes, world.Scenario.Network.Bandwidth);

    /// <inheritdoc cref="LinkQueue.GetDelay"/>
    public TimeSpan GetDelay(int sender, NodeId peer) => world.Nodes.TryFind(peer, out var receiver)
        ? Bandwidths.GetLink(sender, receiver).GetDelay(world.Now)
        : TimeSpan.Zero;

    public void Send(int sender, int receiver, Message message, long cause)
    {
        var (network, now) = (world.Network, world.Now);
        if (!world.Processes[receiver].IsUp || network.IsCut(sender, receiver))
        {
            // Without a connection, a message uses no bandwidth.
            network.Send(sender, receiver, message, now, cause);
            return;
        }

        Bandwidths.CountMessage(sender, receiver);
        var (link, bytes) = (Bandwidths.GetLink(sender, receiver), MessageSize.Of(message));
        if (link.TrySend(bytes, now) is { } departure)
        {
            var wait = departure - now;
            network.Send(sender, receiver, message, now, cause, wait < NegligibleWait ? TimeSpan.Zero : wait);
        }
        else if (link.HasRoomFor(bytes))
        {
            link.Enqueue(network.Announce(link, message, bytes, now, cause));
            Schedule(link, link.SliceEnd > now ? link.SliceEnd : now);
        }
        else
        {
            network.Discard(sender, receiver, message, now, cause);
        }
    }

    /// <summary>Drops the backlogs from and to a node that has crashed.</summary>
    public void OnCrashed(int node)
    {
        foreach (var link in Bandwidths.Links.Where(link => link.Sender == node || link.Receiver == node))
        {
            Drop(link, link.Receiver == node ? DropReason.ReceiverDown : DropReason.Loss);
        }
    }

    public bool IsQueued(long number) => Bandwidths.Links.Any(link => link.Contains(number));

    /// <summary>Turns a queued message into a scheduled delivery, so that a manual action can change it.</summary>
    public void Release(long number)
    {
        foreach (var link in Bandwidths.Links)
        {
            foreach (var queued in link.Remove(message => message.Number == number))
            {
                world.Queue.Enqueue(ToDelivery(link, queued));
            }
        }
    }

    /// <summary>Sends the next slice of a link's backlog.</summary>
    public void Run(in ScheduledEvent due)
    {
        var (link, now) = (Bandwidths.GetLink(due.Sender, due.Node), world.Now);
        link.IsScheduled = false;
        var isCut = world.Network.IsCut(link.Sender, link.Receiver);
        var isPaused = world.Processes[link.Sender].IsPaused || world.Processes[link.Receiver].IsPaused;
        if (link.Count > 0 && (isCut || isPaused))
        {
            Stall(link, isCut ? DropReason.Partition : DropReason.Loss);
            return;
        }

        link.StalledSince = null;
        while (link.Continue(now) is var (message, departure))
        {
            world.Network.Depart(link, message, now, departure);
        }

        Schedule(link, link.SliceEnd);
    }

    private void Stall(LinkQueue link, DropReason reason)
    {
        var since = link.StalledSince ??= world.Now;
        if (world.Now - since >= CloseAfter)
        {
            Drop(link, reason);
        }

        Schedule(link, world.Now + RetransmitAfter);
    }

    private void Drop(LinkQueue link, DropReason reason)
    {
        link.StalledSince = null;
        link.Remove(static _ => true).ForEach(queued => world.LogDrop(ToDelivery(link, queued), reason));
    }

    private void Schedule(LinkQueue link, Instant at)
    {
        if (link.Count > 0 && !link.IsScheduled)
        {
            link.IsScheduled = true;
            world.Queue.Enqueue(
                new ScheduledEvent(at.Microseconds, EventClass.Departure, link.Receiver, link.Sender, Payload: this));
        }
    }

    private ScheduledEvent ToDelivery(LinkQueue link, in QueuedMessage queued) => new(
        Math.Max(world.Now.Microseconds, queued.ExpectedAt.Microseconds), EventClass.Delivery, link.Receiver,
        link.Sender, queued.Number, queued.Entry, queued.Message);
}
