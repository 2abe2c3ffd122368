// Tests fault injection on the links between nodes.
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Faults;

namespace DynamoKv.Tests.Hosting.Networking;

public sealed class LinkFaultTests
{
    private static readonly NodeId Peer = new("peer");
    private static readonly NodeId OtherPeer = new("other");
    private static readonly TimeSpan OneMinute = TimeSpan.FromMinutes(1);

    private readonly ManualTimeProvider _time = new();
    private readonly LinkFaults _faults;

    public LinkFaultTests() => _faults = new LinkFaults(_time, seed: 1);

    [Fact]
    public void Fault_affects_only_its_peer_and_direction()
    {
        _faults.Add(new LinkFault(LinkFaultKind.Drop, Peer, LinkDirections.Outgoing), OneMinute);

        Assert.Equal(0, _faults.Evaluate(Peer, LinkDirections.Outgoing).Copies);
        Assert.Equal(1, _faults.Evaluate(Peer, LinkDirections.Incoming).Copies);
        Assert.Equal(1, _faults.Evaluate(OtherPeer, LinkDirections.Outgoing).Copies);
    }

    [Fact]
    public void Fault_expires_after_its_duration()
    {
        _faults.Add(new LinkFault(LinkFaultKind.Block), OneMinute);
        Assert.True(_faults.IsBlocked(Peer, LinkDirections.Incoming));

        _time.Advance(OneMinute);

        Assert.False(_faults.IsBlocked(Peer, LinkDirections.Incoming));
        Assert.Equal(1, _faults.Evaluate(Peer, LinkDirections.Outgoing).Copies);
        Assert.Empty(_faults.Active);
        Assert.False(_faults.HasFaults);
    }

    [Fact]
    public void Fault_can_be_removed_only_once()
    {
        var number = _faults.Add(new LinkFault(LinkFaultKind.Drop), OneMinute);

        Assert.Equal((number, OneMinute), (Assert.Single(_faults.Active).Number, _faults.Active[0].EndsAfter));
        Assert.True(_faults.Remove(number));
        Assert.False(_faults.Remove(number));
        Assert.Equal(1, _faults.Evaluate(Peer, LinkDirections.Outgoing).Copies);
    }

    [Fact]
    public void Delay_and_duplication_faults_combine()
    {
        _faults.Add(new LinkFault(LinkFaultKind.Delay, Delay: TimeSpan.FromSeconds(1)), OneMinute);
        _faults.Add(new LinkFault(LinkFaultKind.Delay, Delay: TimeSpan.FromSeconds(2)), OneMinute);
        _faults.Add(new LinkFault(LinkFaultKind.Duplicate), OneMinute);

        var verdict = _faults.Evaluate(Peer, LinkDirections.Outgoing);

        Assert.Equal((2, TimeSpan.FromSeconds(3)), (verdict.Copies, verdict.Delay));
    }

    [Fact]
    public void Fault_fires_at_about_its_configured_probability()
    {
        _faults.Add(new LinkFault(LinkFaultKind.Drop, Probability: 0.25), OneMinute);

        Assert.InRange(Enumerable.Range(0, 1_000).Count(_ => _faults.Evaluate(Peer, LinkDirections.Outgoing).Copies == 0), 200, 300);
    }

    [Fact]
    public void Rejects_a_fault_with_an_invalid_duration_probability_or_delay()
    {
        Assert.Throws<ArgumentException>(() => _faults.Add(new LinkFault(LinkFaultKind.Drop), TimeSpan.Zero));
        Assert.Throws<ArgumentException>(() => _faults.Add(new LinkFault(LinkFaultKind.Drop), LinkFaults.Longest + OneMinute));
        Assert.Throws<ArgumentException>(() => _faults.Add(new LinkFault(LinkFaultKind.Drop, Probability: double.NaN), OneMinute));
        Assert.Throws<ArgumentException>(() => _faults.Add(new LinkFault(LinkFaultKind.Delay), OneMinute));
    }

    [Fact]
    public void Rejects_faults_beyond_the_maximum_count()
    {
        for (var number = 0; number < LinkFaults.MaxFaults; number++)
        {
            _faults.Add(new LinkFault(LinkFaultKind.Drop), OneMinute);
        }

        Assert.Throws<ArgumentException>(() => _faults.Add(new LinkFault(LinkFaultKind.Drop), OneMinute));
    }

    [Fact]
    public async Task Blocking_a_link_on_one_node_stops_traffic_in_both_directions()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);
        await a.SendUntilReceivedAsync(b);
        await b.SendUntilReceivedAsync(a);
        var number = a.Transport.Faults.Add(new LinkFault(LinkFaultKind.Block, b.Id), OneMinute);
        await SendAndAwaitDropsAsync(a, b); // Drain any messages that were in flight when the block started.
        var (atA, atB) = (a.Inbox.Count, b.Inbox.Count);
        await SendAndAwaitDropsAsync(a, b);

        await Assert.ThrowsAsync<PeerSilentException>(() => a.Transport.AskAsync(b.Id, "echo", default, CancellationToken.None));
        await Assert.ThrowsAsync<PeerSilentException>(() => b.Transport.AskAsync(a.Id, "echo", default, CancellationToken.None));
        Assert.Equal((atA, atB), (a.Inbox.Count, b.Inbox.Count));
        Assert.Contains(a.Notices, notice => notice is { Kind: TransportNoticeKind.Fault, IsSecurity: true });
        Assert.DoesNotContain(a.Notices, notice => notice.Kind is TransportNoticeKind.CalleeRefused or TransportNoticeKind.CallerRefused);

        a.Transport.Faults.Remove(number);
        await a.SendUntilReceivedAsync(b);
        await b.SendUntilReceivedAsync(a);
    }

    private static async Task SendAndAwaitDropsAsync(TransportTestNode a, TransportTestNode b)
    {
        var dropped = a.GetPeerMetrics(b.Id).Dropped.ByFault;
        a.Send(b.Id, 1);
        b.Send(a.Id, 1);
        await TransportTestNode.WaitUntilAsync(() => a.GetPeerMetrics(b.Id).Dropped.ByFault >= dropped + 2, "both are dropped");
    }

    [Fact]
    public async Task Delayed_and_duplicated_message_is_delivered_twice()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);
        await a.SendUntilReceivedAsync(b);
        var before = b.Inbox.Count;
        a.Transport.Faults.Add(new LinkFault(LinkFaultKind.Delay, b.Id, LinkDirections.Outgoing, Delay: TimeSpan.FromMilliseconds(30)), OneMinute);
        b.Transport.Faults.Add(new LinkFault(LinkFaultKind.Duplicate, a.Id, LinkDirections.Incoming), OneMinute);

        a.Send(b.Id, 7);

        await TransportTestNode.WaitUntilAsync(() => b.Inbox.Count >= before + 2, "the message arrives twice");
    }
}
