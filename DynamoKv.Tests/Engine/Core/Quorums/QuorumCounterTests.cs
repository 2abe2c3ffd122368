// Tests counting replica responses toward a quorum.
using CsCheck;

namespace DynamoKv.Tests.Quorums;

public sealed class QuorumCounterTests
{
    private static readonly ImmutableArray<NodeId> ThreeNodes = CreateNodeIds(3);

    [Fact]
    public void Two_of_three_successes_reach_a_quorum_of_two()
    {
        var tally = new QuorumCounter(ThreeNodes, 2, ThreeNodes, 0);
        tally.Succeed(ThreeNodes[0]);
        Assert.Equal(QuorumState.Pending, tally.State);
        tally.Succeed(ThreeNodes[2]);
        Assert.Equal(QuorumState.Reached, tally.State);
        Assert.False(tally.IsComplete);
        Assert.Equal([ThreeNodes[1]], tally.Silent);
    }

    [Fact]
    public void Only_the_first_response_of_each_node_counts()
    {
        var tally = new QuorumCounter(ThreeNodes, 2, ThreeNodes, 0);
        Assert.True(tally.Succeed(ThreeNodes[0]));
        Assert.False(tally.Succeed(ThreeNodes[0]));
        Assert.False(tally.Fail(ThreeNodes[0]));
        Assert.Equal(1, tally.SucceededCount);
        Assert.Equal(QuorumState.Pending, tally.State);
    }

    [Fact]
    public void Ignores_a_response_from_a_node_that_was_not_contacted()
    {
        var tally = new QuorumCounter(ThreeNodes, 1, ThreeNodes, 0);
        Assert.False(tally.Succeed(new NodeId("stranger")));
        Assert.False(tally.Fail(new NodeId("stranger")));
        Assert.Equal(ThreeNodes, tally.Silent);
    }

    [Fact]
    public void Quorum_is_missed_once_the_failure_limit_is_reached()
    {
        var tally = new QuorumCounter(ThreeNodes, 1, ThreeNodes, 0) { FailuresThatEnd = 2 };
        tally.Fail(ThreeNodes[0]);
        Assert.Equal(QuorumState.Pending, tally.State);
        tally.FailAsAbsent(ThreeNodes[1]);
        Assert.Equal((QuorumState.Missed, false), (tally.State, tally.FailedByAbsence));
    }

    [Fact]
    public void Not_found_responses_are_tracked_separately_from_other_failures()
    {
        var tally = new QuorumCounter(ThreeNodes, 2, ThreeNodes, 0);
        Assert.False(tally.FailedByAbsence);
        Assert.True(tally.FailAsAbsent(ThreeNodes[0]));
        Assert.False(tally.FailAsAbsent(ThreeNodes[0]));
        Assert.False(tally.Succeed(ThreeNodes[0]));
        tally.FailAsAbsent(ThreeNodes[2]);
        Assert.Equal((QuorumState.Missed, true), (tally.State, tally.FailedByAbsence));
        Assert.Equal([ThreeNodes[0], ThreeNodes[2]], tally.Failed);
    }

    [Fact]
    public void Quorum_is_missed_as_soon_as_it_becomes_impossible()
    {
        var tally = new QuorumCounter(ThreeNodes, 2, ThreeNodes, 0);
        tally.Fail(ThreeNodes[1]);
        Assert.Equal(QuorumState.Pending, tally.State);
        tally.Fail(ThreeNodes[0]);
        Assert.Equal(QuorumState.Missed, tally.State);
        Assert.Equal([ThreeNodes[0], ThreeNodes[1]], tally.Failed);
    }

    [Fact]
    public void Fallback_response_does_not_count_toward_the_primary_quorum()
    {
        var tally = new QuorumCounter(ThreeNodes, 2, [ThreeNodes[0], ThreeNodes[1]], 1);
        tally.Succeed(ThreeNodes[2]);
        tally.Fail(ThreeNodes[0]);
        Assert.Equal(QuorumState.Pending, tally.State);
        tally.Fail(ThreeNodes[1]);
        Assert.Equal(QuorumState.Missed, tally.State);
    }

    [Fact]
    public void Quorum_is_missed_if_too_few_primary_replicas_succeed()
    {
        var tally = new QuorumCounter(CreateNodeIds(4), 2, ThreeNodes, 2);
        tally.Succeed(CreateNodeIds(4)[3]);
        tally.Succeed(ThreeNodes[0]);
        tally.Fail(ThreeNodes[1]);
        tally.Fail(ThreeNodes[2]);
        Assert.Equal(QuorumState.Missed, tally.State);
    }

    [Fact]
    public void Quorum_of_zero_is_reached_immediately() => Assert.Equal(QuorumState.Reached, new QuorumCounter([], 0, [], 0).State);

    [Fact]
    public void Quorum_is_missed_immediately_if_too_few_nodes_are_contacted() =>
        Assert.Equal(QuorumState.Missed, new QuorumCounter(ThreeNodes, 4, ThreeNodes, 0).State);

    [Fact]
    public void Tally_supports_at_most_64_nodes()
    {
        var tally = new QuorumCounter(CreateNodeIds(64), 64, CreateNodeIds(64), 64);
        Assert.All(CreateNodeIds(64), node => Assert.True(tally.Succeed(node)));
        Assert.Equal(QuorumState.Reached, tally.State);
        Assert.True(tally.IsComplete);
        Assert.Throws<ArgumentException>(() => new QuorumCounter(CreateNodeIds(65), 1, [], 0));
    }

    [Fact]
    public void Tally_rejects_a_duplicate_node() =>
        Assert.Throws<ArgumentException>(() => new QuorumCounter([ThreeNodes[0], ThreeNodes[1], ThreeNodes[0]], 1, [], 0));

    [Fact]
    public void Membership_change_requires_a_quorum_in_both_rings()
    {
        var nodes = CreateNodeIds(4); // Node n3 replaces n2 in the next ring.
        var tally = new QuorumCounter(new AskedReplicas(nodes, CreateNodeIds(3), [nodes[0], nodes[1], nodes[3]], []), 2, 0);
        tally.Succeed(nodes[1]);
        tally.Succeed(nodes[2]);
        Assert.Equal(QuorumState.Pending, tally.State);
        tally.Succeed(nodes[3]);
        Assert.Equal(QuorumState.Reached, tally.State);
    }

    [Fact]
    public void Quorum_is_missed_during_a_change_if_either_ring_cannot_reach_it()
    {
        var nodes = CreateNodeIds(4);
        var tally = new QuorumCounter(new AskedReplicas(nodes, CreateNodeIds(3), [nodes[0], nodes[1], nodes[3]], []), 2, 0);
        tally.Fail(nodes[3]);
        tally.Fail(nodes[0]);
        Assert.Equal(QuorumState.Missed, tally.State);
    }

    [Fact]
    public void Fallback_counts_only_in_the_rings_of_the_primary_it_replaces()
    {
        var nodes = CreateNodeIds(5); // Node n4 is the fallback for n2, which is leaving.
        var contacted = new AskedReplicas([nodes[0], nodes[1], nodes[3], nodes[4]], CreateNodeIds(3), [nodes[0], nodes[1], nodes[3]], [new(nodes[4], nodes[2])]);
        var tally = new QuorumCounter(contacted, 2, 0);
        tally.Succeed(nodes[4]);
        tally.Succeed(nodes[0]);
        Assert.Equal(QuorumState.Pending, tally.State); // The old ring has two successes, but the new ring has only one.
        tally.Succeed(nodes[3]);
        Assert.Equal(QuorumState.Reached, tally.State);
    }

    [Fact]
    public void Adding_a_fallback_node_keeps_the_quorum_reachable()
    {
        var tally = new QuorumCounter(ThreeNodes, 2, ThreeNodes, 0);
        tally.Fail(ThreeNodes[1]);
        tally.Ask(new FallbackReplica(CreateNodeIds(5)[4], ThreeNodes[1]));
        tally.Fail(ThreeNodes[2]);
        Assert.Equal(QuorumState.Pending, tally.State);
        tally.Succeed(ThreeNodes[0]);
        tally.Succeed(CreateNodeIds(5)[4]);
        Assert.Equal(QuorumState.Reached, tally.State);
        Assert.Equal([ThreeNodes[0], CreateNodeIds(5)[4]], tally.Succeeded);
    }

    [Fact]
    public void Fallback_does_not_count_as_a_primary()
    {
        var tally = new QuorumCounter(
            new AskedReplicas(
                [ThreeNodes[0], ThreeNodes[1], CreateNodeIds(4)[3]], ThreeNodes, ThreeNodes,
                [new(CreateNodeIds(4)[3], ThreeNodes[2])]),
            2, primariesNeeded: 2);
        tally.Succeed(ThreeNodes[0]);
        tally.Succeed(CreateNodeIds(4)[3]);
        Assert.Equal(QuorumState.Pending, tally.State);
        tally.Succeed(ThreeNodes[1]);
        Assert.Equal(QuorumState.Reached, tally.State);
    }

    [Slow]
    [Fact]
    public void Tally_matches_a_naive_set_based_implementation() =>
        Gen.Select(
            Gen.Int[0, 6], Gen.Int[0, 5], Gen.Int[0, 6], Gen.Int[0, 4],
            Gen.Select(Gen.Int[0, 7], Gen.Bool).Array[0, 12])
        .ForAll(
            (contacted, needed, primaries, primariesNeeded, responses) =>
            {
                var tally = new QuorumCounter(CreateNodeIds(contacted), needed, CreateNodeIds(primaries), primariesNeeded);
                var naive = new NaiveTally(CreateNodeIds(contacted), needed, CreateNodeIds(primaries), primariesNeeded);
                foreach (var (number, isSuccess) in responses)
                {
                    var node = CreateNodeIds(8)[number];
                    Assert.Equal(naive.TryRecord(node, isSuccess), isSuccess ? tally.Succeed(node) : tally.Fail(node));
                    Assert.Equal(naive.GetState(), tally.State);
                    Assert.Equal(naive.GetNodesWithResult(true), tally.Succeeded);
                    Assert.Equal(naive.GetNodesWithResult(false), tally.Failed);
                    Assert.Equal(naive.GetNodesWithResult(null), tally.Silent);
                    Assert.Equal(tally.Silent.IsEmpty, tally.IsComplete);
                    Assert.Equal(tally.Succeeded.Length, tally.SucceededCount);
                }
            },
            iter: 5_000);

    private static ImmutableArray<NodeId> CreateNodeIds(int count) =>
        [.. Enumerable.Range(0, count).Select(i => new NodeId($"n{i}"))];

    /// <summary>
    /// A naive reference implementation of quorum counting. The quorum is missed if no combination of pending responses
    /// can reach it.
    /// </summary>
    private sealed class NaiveTally(
        ImmutableArray<NodeId> contacted, int needed, ImmutableArray<NodeId> primaries, int primariesNeeded)
    {
        private readonly Dictionary<NodeId, bool> _responses = [];

        public bool TryRecord(NodeId node, bool isSuccess) => contacted.Contains(node) && _responses.TryAdd(node, isSuccess);

        public IEnumerable<NodeId> GetNodesWithResult(bool? isSuccess) =>
            contacted.Where(node => (_responses.TryGetValue(node, out var given) ? given : null as bool?) == isSuccess);

        public QuorumState GetState() =>
            IsQuorum(GetNodesWithResult(true)) ? QuorumState.Reached
            : GetAllSubsets(GetNodesWithResult(null).ToList()).Any(future => IsQuorum(GetNodesWithResult(true).Concat(future))) ? QuorumState.Pending
            : QuorumState.Missed;

        private bool IsQuorum(IEnumerable<NodeId> nodes) =>
            nodes.Count() >= needed && nodes.Count(node => primaries.Contains(node)) >= primariesNeeded;

        private static IEnumerable<IEnumerable<NodeId>> GetAllSubsets(List<NodeId> pending) =>
            Enumerable.Range(0, 1 << pending.Count).Select(set => pending.Where((_, i) => (set & (1 << i)) != 0));
    }
}
