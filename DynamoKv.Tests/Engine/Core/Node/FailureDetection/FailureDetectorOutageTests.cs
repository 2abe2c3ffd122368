// Tests that an outage is not recorded as a heartbeat interval, which would slow later detection.

namespace DynamoKv.Tests.Node.FailureDetection;

public sealed class FailureDetectorOutageTests : IDisposable
{
    private static readonly NodeId Observer = new("a");
    private static readonly NodeId Peer = new("b");
    private static readonly TimeSpan GossipInterval = TimeSpan.FromSeconds(1);

    private readonly MemoryStoreFactory _storeFactory = new();
    private readonly Outbox _outbox = new(isTracing: false);
    private readonly SortedDictionary<NodeId, DynamoNode> _nodes = [];
    private Instant _now;

    public FailureDetectorOutageTests()
    {
        var ring = HashRing.Build([new RingMember(Observer, 1), new RingMember(Peer, 1)], new RingOptions());
        foreach (var node in new[] { Observer, Peer })
        {
            var options = new NodeOptions { Gossip = new GossipOptions() };
            _nodes.Add(node, new DynamoNode(node, options, new RingFactory(ring), _storeFactory.Open(node), new DeterministicRandom(1)));
            Step(node, NodeInput.Started);
        }
    }

    public void Dispose() => _storeFactory.Dispose();

    [Theory]
    [InlineData(40)]
    [InlineData(150)]
    [InlineData(3600)]
    public void Earlier_outage_does_not_delay_detecting_the_next_failure(int outage)
    {
        RunGossipRounds(rounds: 20);
        var first = CountRoundsUntilDown();
        RunRoundsWithoutPeer(outage);
        RunGossipRounds(rounds: 20);

        Assert.InRange(first, 15, 25);
        Assert.Equal(first, CountRoundsUntilDown());
    }

    [Fact]
    public void Local_pause_does_not_inflate_the_heartbeat_intervals_of_peers()
    {
        RunGossipRounds(rounds: 20);
        // No timers fire during the pause, so the first input afterward is a gossip message.
        _now += TimeSpan.FromMinutes(10);
        RunGossipRounds(rounds: 20);

        Assert.InRange(CountRoundsUntilDown(), 15, 25);
    }

    private void RunGossipRounds(int rounds)
    {
        for (var round = 0; round < rounds; round++)
        {
            _now += GossipInterval;
            foreach (var (receiver, message) in Step(Peer, NodeInput.TimerFired(new NodeTimer.GossipDue())))
            {
                Step(receiver, NodeInput.MessageReceived(Peer, message));
            }

            Step(Observer, NodeInput.TimerFired(new NodeTimer.GossipDue()));
        }
    }

    private int CountRoundsUntilDown()
    {
        for (var round = 1; round <= 1000; round++)
        {
            RunRoundsWithoutPeer(rounds: 1);
            var members = _nodes[Observer].Snapshot().Membership.Members;
            if (members.Single(member => member.Record.Id == Peer).Status == PeerStatus.Down)
            {
                return round;
            }
        }

        return int.MaxValue;
    }

    private void RunRoundsWithoutPeer(int rounds)
    {
        for (var round = 0; round < rounds; round++)
        {
            _now += GossipInterval;
            Step(Observer, NodeInput.TimerFired(new NodeTimer.GossipDue()));
        }
    }

    private List<(NodeId Receiver, Message Message)> Step(NodeId node, NodeInput input)
    {
        _outbox.Clear();
        _nodes[node].Step(input, _now, _outbox);
        return [.. _outbox.Messages.Select(sent => (sent.Receiver, sent.Message))];
    }
}
