using CsCheck;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.UI.Views.Gossip;

namespace DynamoKv.Tests.UI.Views.Gossip;

/// <summary>Compares the gossip grid, which is built from the log, with the state inside each node.</summary>
public sealed class GossipClaimPropertyTests : ViewTestBase
{
    /// <summary>A node logs the effect of silence in its next gossip round, which is four samples away.</summary>
    private const int MaxLaggingSamples = 5;

    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(250);

    private static readonly Gen<Step> Steps = Gen.Select(
        Gen.Int[0, 10], Gen.Int[0, 5], Gen.Int[1, 80], (kind, node, samples) => new Step(kind, node, samples));

    [Fact]
    [Slow]
    public void The_gossip_grid_matches_each_nodes_own_state_within_one_round()
    {
        HashSet<GossipState> seen = [];

        Gen.Select(Gen.ULong[0, 9_999], Steps.Array[6, 10])
            .ForAll((seed, steps) => Play(seed, steps, seen), iter: 40);

        Assert.Equal(Enum.GetValues<GossipState>(), seen.Order());
    }

    private static ScenarioAction CreateAction(SimulationRun run, Step step, string name, HashSet<NodeId> paused)
    {
        var node = run.Nodes[step.Node % run.Nodes.Length];
        return step.Kind switch
        {
            0 => new PartitionAction(name, [[node], run.Nodes.Remove(node)]),
            1 => new HealAction(run.ActiveFaults.FirstOrDefault(name)),
            2 => new CrashAction(node, CrashLoss.Memory),
            3 => new CrashAction(node, CrashLoss.Disk),
            4 or 5 => new RestartAction(run.Nodes.FirstOrDefault(one => !run.IsUp(one), node)),
            6 => paused.Count == 0 ? new PauseAction(node) : new ResumeAction(paused.First()),
            7 or 8 => new LeaveAction(node),
            _ => new JoinAction(new NodeId("F"), 8),
        };
    }

    private static GossipState ReadOwnState(NodeSnapshot node, NodeId peer)
    {
        var member = node.Membership.Members.FirstOrDefault(one => one.Record.Id == peer);
        return (member?.Status, member?.Record.Phase) switch
        {
            _ when peer == node.Self => GossipState.Self,
            (null, _) when node.Suspects.Contains(peer) => GossipState.Suspected,
            (_, MemberPhase.Removed) => GossipState.Removed,
            (PeerStatus.Down, _) => GossipState.Down,
            (PeerStatus.Suspect, _) => GossipState.Suspected,
            (_, MemberPhase.Joining) => GossipState.Joining,
            (_, MemberPhase.Leaving) => GossipState.Leaving,
            (PeerStatus.Up, _) => GossipState.Up,
            _ => GossipState.Unknown,
        };
    }

    private static IEnumerable<Mismatch> FindMismatches(SimulationRun run, GossipGrid grid) =>
        from row in grid.Rows
        let node = run.Inspect(row.Node)
        from cell in row.Cells.Index()
        let peer = grid.Rows[cell.Index].Node
        let own = ReadOwnState(node!, peer)
        where cell.Item != own
        select new Mismatch(row.Node, peer, cell.Item, own);

    private void Play(ulong seed, Step[] steps, HashSet<GossipState> seen)
    {
        var scenario = DemoScenario.Create(seed) with { Disk = new DiskOptions() };
        using var run = new SimulationRun(scenario, new MemoryStoreFactory());
        var snapshot = ClusterSnapshot.Before(run.Nodes);
        var (paused, ages) = (new HashSet<NodeId>(), new Dictionary<Mismatch, int>());
        run.RunUntil(run.Now + SampleInterval);
        foreach (var (index, step) in steps.Index())
        {
            if (CreateAction(run, step, $"step-{index}", paused) is var action && run.Validate(action) is null)
            {
                run.Apply(action);
                paused.UnionWith(action is PauseAction pause ? [pause.Node] : []);
                paused.RemoveWhere(node => action is ResumeAction || !run.IsUp(node));
            }

            for (var sample = 0; sample < step.Samples; sample++)
            {
                run.RunUntil(run.Now + SampleInterval);
                while (snapshot.EventNumber < run.Log.Count)
                {
                    snapshot = snapshot.Apply(run.Log[(int)snapshot.EventNumber]);
                }

                var grid = GossipGrid.Create(Session, snapshot);
                Assert.All(grid.Rows, row =>
                    Assert.Equal(run.IsUp(row.Node) && !paused.Contains(row.Node), row.HasView));
                ages = FindMismatches(run, grid).ToDictionary(one => one, one => ages.GetValueOrDefault(one) + 1);
                Assert.DoesNotContain(ages, age => age.Value > (age.Key.MayLag ? MaxLaggingSamples : 0));
                seen.UnionWith(grid.Rows.SelectMany(row => row.Cells));
            }
        }
    }

    private sealed record Step(int Kind, int Node, int Samples);

    private sealed record Mismatch(NodeId Observer, NodeId Peer, GossipState Shown, GossipState Own)
    {
        /// <summary>Only suspicion may lag. Membership changes and first heartbeats are logged at once.</summary>
        public bool MayLag => Shown == GossipState.Suspected || Own is GossipState.Suspected or GossipState.Down;
    }
}
