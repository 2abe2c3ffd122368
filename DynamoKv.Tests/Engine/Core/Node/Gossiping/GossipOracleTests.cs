// Checks gossip speed, failure detection and membership size against reference values.

namespace DynamoKv.Tests.Node.Gossiping;

public sealed class GossipOracleTests
{
    /// <summary>
    /// An independent model of synchronous push-pull gossip takes 3.4, 6.5 and 7.8 rounds on average to reach 10, 100
    /// and 300 nodes. Real nodes may be up to 20% faster, because a reply includes what its sender learned earlier in
    /// the same round. They must not be more than 5% slower.
    /// </summary>
    [Slow]
    [Theory]
    [InlineData(10, 3.4, 60)]
    [InlineData(100, 6.5, 20)]
    [InlineData(300, 7.8, 2)]
    public void Update_reaches_every_node_in_the_number_of_rounds_the_model_predicts(int nodes, double expected, int runs)
    {
        var rounds = Enumerable.Range(1, runs).Average(seed =>
        {
            using var cluster = new LockstepGossipCluster(nodes, (ulong)seed);
            return cluster.CountRoundsToConvergence();
        });

        Assert.InRange(rounds, expected * 0.8, expected * 1.05);
    }

    [Fact]
    public void Phi_reaches_8_after_about_18_missed_heartbeats()
    {
        var detector = new PhiAccrual(TimeSpan.FromSeconds(1), TimeSpan.Zero);
        var now = Instant.Zero;
        for (var beat = 0; beat < 100; beat++)
        {
            detector.Heard(now);
            now += TimeSpan.FromSeconds(1);
        }

        var last = now + TimeSpan.FromSeconds(-1);
        Assert.InRange(detector.Phi(last + TimeSpan.FromSeconds(18.4)), 7.98, 8.0);
        Assert.InRange(detector.Phi(last + TimeSpan.FromSeconds(18.43)), 8.0, 8.01);
    }

    [Fact]
    public void Gossiped_state_per_member_is_under_1_KiB()
    {
        var longest = new string('n', NodeId.MaxLength - 3);
        var view = MembershipView.Of(Enumerable.Range(0, 100).Select(number => new MemberRecord(
            new NodeId(longest + number.ToString("000", CultureInfo.InvariantCulture)), "10.20.30.40:65535", 65_536, "a rather long rack name", 20,
            MemberPhase.Leaving, new Instant(1_795_000_000_000_000), [.. Enumerable.Repeat(new MembershipPeriod(new(1_795_000_000_000_000), new(1_796_000_000_000_000)), 20)])));
        const int HeartbeatBytes = 3 * sizeof(long);

        Assert.InRange((MembershipFormat.Encode(view).Length / 100) + HeartbeatBytes, 500, 1023);
    }

    /// <summary>A cluster in which all nodes gossip at the same time, one round after another.</summary>
    private sealed class LockstepGossipCluster : IDisposable
    {
        private static readonly NodeOptions Options = new() { Gossip = new GossipOptions() };

        private readonly MemoryStoreFactory _storeFactory = new();
        private readonly SortedDictionary<NodeId, DynamoNode> _nodes = [];
        private readonly Outbox _outbox = new(isTracing: false);
        private Instant _now;

        public LockstepGossipCluster(int nodes, ulong seed)
        {
            var members = Enumerable.Range(0, nodes).Select(number => new RingMember(new NodeId($"n{number}"), 1)).ToArray();
            var rings = new RingFactory(HashRing.Build(members, new RingOptions()));
            var random = new DeterministicRandom(seed);
            foreach (var member in members)
            {
                _nodes.Add(member.Id, new DynamoNode(member.Id, Options, rings, _storeFactory.Open(member.Id), random.Stream(member.Id.Value)));
                Step(member.Id, NodeInput.Started);
            }
        }

        public int CountRoundsToConvergence()
        {
            Step(new NodeId("n0"), NodeInput.CommandReceived(new NodeCommand.StageJoin(1, new NodeId("late"), "", 1, null)));
            Step(new NodeId("n0"), NodeInput.CommandReceived(new NodeCommand.CommitPlan(2)));
            for (var round = 1; ; round++)
            {
                _now += TimeSpan.FromSeconds(1);
                var wire = _nodes.Keys.SelectMany(node => Step(node, NodeInput.TimerFired(new NodeTimer.GossipDue()))).ToList();
                var replies = wire.SelectMany(Deliver).ToList();
                foreach (var reply in replies)
                {
                    Deliver(reply);
                }

                if (_nodes.Values.All(node => node.Scope.Placement!.Next is not null))
                {
                    return round;
                }
            }
        }

        public void Dispose() => _storeFactory.Dispose();

        private List<(NodeId Sender, NodeId Receiver, Message Message)> Deliver((NodeId Sender, NodeId Receiver, Message Message) sent) =>
            _nodes.ContainsKey(sent.Receiver) ? Step(sent.Receiver, NodeInput.MessageReceived(sent.Sender, sent.Message)) : [];

        private List<(NodeId Sender, NodeId Receiver, Message Message)> Step(NodeId node, NodeInput input)
        {
            _outbox.Clear();
            _nodes[node].Step(input, _now, _outbox);
            return [.. _outbox.Messages.Select(sent => (node, sent.Receiver, sent.Message))];
        }
    }
}
