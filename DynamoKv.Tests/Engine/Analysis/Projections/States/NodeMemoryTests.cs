// Checks a node's in-memory state, as reconstructed from the log, against the actual node.
using DynamoKv.Engine.Projections.States;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Projections.States;

public sealed class NodeMemoryTests
{
    [Slow]
    [Fact]
    public void Reconstructed_state_matches_the_node_in_randomized_runs()
    {
        var suspicions = 0;
        for (var seed = 1UL; seed <= 8; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(SwarmScenario.Create(seed));
            var memories = run.Nodes.ToDictionary(node => node, node => new NodeMemory(node));
            var read = 0;
            var random = new DeterministicRandom(seed).Stream("moments");
            while (run.Now < SwarmScenario.End)
            {
                run.RunUntil(run.Now + TimeSpan.FromMilliseconds(20 + random.NextInt32(200)));
                var entries = run.Log.Skip(read).ToArray();
                read = run.Log.Count;
                foreach (var node in run.Nodes.Where(node => run.Inspect(node) is not null && memories.ContainsKey(node)))
                {
                    memories[node] = memories[node].Apply(entries);
                    suspicions += AssertMatchesNode(run, memories[node], seed);
                }

                foreach (var node in memories.Keys.Where(node => run.Inspect(node) is null).ToArray())
                {
                    memories[node] = memories[node].Apply(entries);
                }
            }
        }

        Assert.NotEqual(0, suspicions);
    }

    [Fact]
    public void Peer_status_is_unknown_without_events() =>
        Assert.Equal(PeerStatus.Unknown, new NodeMemory(new NodeId("A")).OpinionOf(new NodeId("B")).Status);

    [Fact]
    public void Put_is_pending_on_the_entry_node_and_the_coordinator_until_it_completes()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        run.RunFor(50);
        var outsider = run.Nodes.First(node => !run.GetCartReplicas().Contains(node));
        var put = run.PutCart(outsider);
        run.RunFor(3);
        var entry = Assert.Single(ReconstructMemory(run, outsider).Operations);
        var coordinated = Assert.Single(ReconstructMemory(run, run.GetCartReplicas()[0]).Operations);
        Assert.Equal((put, run.GetCartReplicas()[0]), (entry.Operation, entry.ForwardedTo));
        Assert.Equal((put, true, 2), (coordinated.Operation, coordinated.IsCoordinated, coordinated.Required));
        run.RunFor(200);
        Assert.Empty(ReconstructMemory(run, outsider).Operations);
        Assert.Empty(ReconstructMemory(run, run.GetCartReplicas()[0]).Operations);
    }

    [Fact]
    public void Crash_clears_the_pending_operations()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        run.RunFor(50);
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(1);
        Assert.NotEmpty(ReconstructMemory(run, run.GetCartReplicas()[0]).Operations);
        run.Apply(new CrashAction(run.GetCartReplicas()[0], CrashLoss.Memory));
        Assert.Empty(ReconstructMemory(run, run.GetCartReplicas()[0]).Operations);
    }

    private static NodeMemory ReconstructMemory(SimulationRun run, NodeId node) => new NodeMemory(node).Apply(run.Log);

    private static int AssertMatchesNode(SimulationRun run, NodeMemory memory, ulong seed)
    {
        var actual = run.Inspect(memory.Node)!;
        var where = $"seed {seed}, event {run.Log.Count}, node {memory.Node}";
        var suspected = memory.Peers.Where(peer => peer.Value.PassedBySince is not null).Select(peer => peer.Key).ToArray();
        Assert.True(suspected.All(actual.Suspects.Contains), where);
        Assert.True(memory.Epoch == 0 || memory.Epoch == actual.Placement!.Epoch, where);
        foreach (var member in actual.Membership.Members.Where(member => memory.OpinionOf(member.Record.Id).Since is not null && member.Record.Phase != MemberPhase.Removed))
        {
            Assert.True(member.Status != PeerStatus.Unknown, $"{where}: {member.Record.Id} is unknown to the node but appears in its log.");
        }

        return suspected.Length;
    }
}
