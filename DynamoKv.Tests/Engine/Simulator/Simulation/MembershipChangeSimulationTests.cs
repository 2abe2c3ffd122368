// Tests joins, leaves and other membership changes in complete simulation runs.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class MembershipChangeSimulationTests
{
    private static readonly NodeId F = new("F");

    private static readonly Scenario GossipScenario = FiveNodeScenario with
    {
        Node = new NodeOptions
        {
            Gossip = new GossipOptions { Every = Ms(200), Seeds = [new NodeId("A")] },
            Transfers = new TransferOptions { RetryAfter = Ms(300) },
            RequestTimeout = Ms(200),
        },
    };

    [Fact]
    public void Join_moves_only_the_keys_assigned_to_the_new_node()
    {
        using var run = StartRun(GossipScenario);
        run.RunFor(10);
        run.PutNumberedKeys(40);
        var before = run.Ring;
        run.Apply(new JoinAction(F, 8));
        run.RunFor(8000);

        var after = GetPlacement(run, new NodeId("B"));
        Assert.Null(after.Next);
        Assert.Contains(after.Current.Members, member => member.Id == F);
        AssertKeysMatchPlacement(run, after.Current);
        Assert.NotEmpty(run.Rows(F));
        foreach (var (key, _) in run.Rows(F))
        {
            Assert.NotEqual(before.PreferenceListOf(key, 3), after.Current.PreferenceListOf(key, 3));
        }

        GoldenFile.AssertMatches("a-join-moves-only-the-joiners-keys", RunTranscript.Build(run));
    }

    [Fact]
    public void Single_node_cluster_can_grow_and_raise_its_replication_factor()
    {
        var a = new NodeId("A");
        using var run = StartRun(GossipScenario with { Members = [FiveNodeScenario.Members[0]] });
        run.RunFor(10);
        run.PutCart(a, "alone");
        foreach (var newcomer in "BCDE")
        {
            run.Apply(new JoinAction(new NodeId(newcomer.ToString()), 8));
            for (var put = 0; put < 8; put++)
            {
                run.RunFor(250);
                run.PutCart(a, $"while {newcomer} joins, {put}");
            }
        }

        run.RunFor(500);
        run.Apply(new CommandAction(a, new NodeCommand.StageQuorum(run.NextCommand, new Quorum(5, 3, 3))));
        run.RunFor(10);
        run.Apply(new CommandAction(a, new NodeCommand.CommitPlan(run.NextCommand)));
        run.RunFor(5000);

        Assert.All(run.TakeResponses(), response => Assert.IsType<ClientResponse.Written>(response));
        Assert.All(run.Nodes, node => Assert.Equal((new Quorum(5, 3, 3), null), (GetPlacement(run, node).Quorum, GetPlacement(run, node).Next)));
        Assert.All(run.Nodes, node => Assert.Equal(["while E joins, 7"], run.GetCartValues(node)));
        GoldenFile.AssertMatches("a-cluster-of-one-grows", RunTranscript.Build(run));
    }

    [Fact]
    public void Leaving_node_transfers_all_keys_before_the_leave_completes()
    {
        using var run = StartRun(GossipScenario);
        run.RunFor(10);
        run.PutNumberedKeys(40);
        run.Apply(new LeaveAction(new NodeId("C")));
        run.RunFor(10000);

        var after = GetPlacement(run, new NodeId("B"));
        Assert.Equal(["A", "B", "D", "E"], after.Current.Members.Select(member => member.Id.Value));
        Assert.Null(after.Next);
        AssertKeysMatchPlacement(run, after.Current);
        GoldenFile.AssertMatches("a-leave-hands-everything-over", RunTranscript.Build(run));
    }

    [Fact]
    public void Keys_of_a_crashed_node_are_copied_from_other_replicas_when_it_leaves()
    {
        using var run = StartRun(GossipScenario);
        run.RunFor(10);
        run.PutNumberedKeys(40);
        run.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        run.RunFor(1000);
        run.Apply(new LeaveAction(new NodeId("C")));
        run.RunFor(15000);

        var after = GetPlacement(run, new NodeId("B"));
        Assert.Equal(["A", "B", "D", "E"], after.Current.Members.Select(member => member.Id.Value));
        Assert.Null(after.Next);
        AssertKeysMatchPlacement(run, after.Current, except: new NodeId("C"));
    }

    [Fact]
    public void Join_resumes_after_the_joining_node_crashes_mid_transfer()
    {
        var slow = GossipScenario with { Node = GossipScenario.Node with { Transfers = new TransferOptions { RetryAfter = Ms(300), BatchKeys = 2, KeysPerSecond = 20 } } };
        using var run = StartRun(slow);
        run.RunFor(10);
        run.PutNumberedKeys(60);
        run.Apply(new JoinAction(F, 8));
        run.RunFor(700);
        var rowsBeforeCrash = run.Rows(F).Count;
        run.Apply(new CrashAction(F, CrashLoss.Unsynced));
        run.RunFor(500);
        run.Apply(new RestartAction(F));
        run.RunFor(20000);

        var after = GetPlacement(run, new NodeId("B"));
        Assert.Null(after.Next);
        Assert.InRange(rowsBeforeCrash, 1, run.Rows(F).Count - 1);
        AssertKeysMatchPlacement(run, after.Current);
    }

    [Fact]
    public void Node_outage_does_not_change_the_ring()
    {
        using var run = StartRun(GossipScenario);
        run.RunFor(2000);
        run.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        run.RunFor(20000);

        Assert.Empty(run.GetEvents<TraceEvent.PlacementChanged>());
        Assert.Equal(5, GetPlacement(run, new NodeId("A")).Current.Members.Length);
        Assert.Equal(
            [PeerStatus.Down], run.Inspect(new NodeId("A"))!.Membership.Members.Where(one => one.Record.Id == new NodeId("C")).Select(one => one.Status));
        GoldenFile.AssertMatches("an-outage-changes-no-ring", RunTranscript.Build(run));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Separate_rings_merge_only_if_they_share_a_seed_node(bool hasCommonSeed)
    {
        NodeId[] left = [.. "ABC".Select(name => new NodeId(name.ToString()))], right = [.. "DE".Select(name => new NodeId(name.ToString()))];
        using var run = StartRun(GossipScenario with
        {
            Islands = [[.. left], [.. right]],
            Node = GossipScenario.Node with { Gossip = new GossipOptions { Every = Ms(200), Seeds = hasCommonSeed ? [new NodeId("A")] : [] } },
        });
        run.RunFor(10000);

        Assert.Equal(hasCommonSeed ? 5 : 3, GetPlacement(run, left[0]).Current.Members.Length);
        Assert.Equal(hasCommonSeed ? 5 : 2, GetPlacement(run, right[0]).Current.Members.Length);
        GoldenFile.AssertMatches(hasCommonSeed ? "two-rings-with-a-common-seed-meet" : "two-rings-without-a-common-seed", RunTranscript.Build(run));
    }

    [Fact]
    public void Node_paused_during_a_leave_does_not_restore_the_departed_member()
    {
        using var run = StartRun(GossipScenario with { Node = GossipScenario.Node with { Quorum = new(2, 1, 2) } });
        run.RunFor(1000);
        run.Apply(new PauseAction(new NodeId("E")));
        run.Apply(new LeaveAction(new NodeId("C")));
        run.RunFor(3000);
        Assert.Equal([new NodeId("E")], run.Inspect(new NodeId("A"))!.Membership.WaitingFor);

        run.Apply(new ResumeAction(new NodeId("E")));
        run.RunFor(8000);
        Assert.All("ABDE", name => Assert.Equal(4, GetPlacement(run, new NodeId(name.ToString())).Current.Members.Length));
        GoldenFile.AssertMatches("who-slept-through-a-leave", RunTranscript.Build(run));
    }

    [Theory]
    [InlineData(PartitionStrategy.RandomTokens)]
    [InlineData(PartitionStrategy.RandomTokensEqualPartitions)]
    [InlineData(PartitionStrategy.EqualPartitionsEqualTokens)]
    public void Plan_preview_matches_the_committed_ring(PartitionStrategy strategy)
    {
        using var run = StartRun(GossipScenario with { Ring = new RingOptions(strategy, 32) });
        run.RunFor(1000);
        var a = new NodeId("A");
        run.Apply(new CommandAction(a, new NodeCommand.StageLeave(run.NextCommand, new NodeId("D"))));
        run.RunFor(300);
        run.Apply(new CommandAction(a, new NodeCommand.StageJoin(run.NextCommand, F, "", 8, null)));
        run.RunFor(300);
        var rings = RingFactory.With(new RingOptions(strategy, 32));
        var stagedRing = run.Inspect(a)!.Membership.StagedRing(rings)!;
        run.RunFor(300);
        Assert.Same(stagedRing, run.Inspect(a)!.Membership.StagedRing(rings));
        Assert.Null(run.Inspect(new NodeId("B"))!.Membership.StagedRing(rings));

        run.Apply(new CommandAction(a, new NodeCommand.CommitPlan(run.NextCommand)));
        run.RunFor(50);
        var committed = GetPlacement(run, a).Next!;
        Assert.Equal(committed.Tokens, stagedRing.Tokens);
        Assert.All(committed.Partitions(), range => Assert.Equal(committed.PreferenceList(range.End, 3), stagedRing.PreferenceList(range.End, 3)));
        Assert.Null(run.Inspect(a)!.Membership.StagedRing(rings));
    }

    [Fact]
    public void Invalid_membership_plans_are_rejected()
    {
        using var run = StartRun(GossipScenario with { Node = GossipScenario.Node with { Quorum = new(5, 2, 2) } });
        run.RunFor(1000);
        var a = new NodeId("A");
        Assert.Contains("at least 5", GetRejectionReason(run, new NodeCommand.StageLeave(run.NextCommand, new NodeId("C"))), StringComparison.Ordinal);
        Assert.Contains("already", GetRejectionReason(run, new NodeCommand.StageJoin(run.NextCommand, new NodeId("B"), "", 8, null)), StringComparison.Ordinal);
        Assert.Contains("not a member", GetRejectionReason(run, new NodeCommand.StageLeave(run.NextCommand, F)), StringComparison.Ordinal);
        Assert.Contains("No changes are staged", GetRejectionReason(run, new NodeCommand.CommitPlan(run.NextCommand)), StringComparison.Ordinal);
        Assert.Contains("tokens", GetRejectionReason(run, new NodeCommand.StageJoin(run.NextCommand, F, "", 0, null)), StringComparison.Ordinal);
        Assert.Null(run.Inspect(a)!.Membership.Plan);
        Assert.Null(GetPlacement(run, a).Next);
        Assert.Empty(run.GetEvents<TraceEvent.MemberChanged>());
    }

    private static string GetRejectionReason(SimulationRun run, NodeCommand command)
    {
        run.Apply(new CommandAction(new NodeId("A"), command));
        run.RunFor(5);
        return Assert.IsType<CommandAnswer.Refused>(Assert.Single(run.TakeCommandAnswers())).Reason;
    }

    private static Placement GetPlacement(SimulationRun run, NodeId node) => run.Inspect(node)!.Placement!;

    private static void AssertKeysMatchPlacement(SimulationRun run, HashRing ring, NodeId? except = null)
    {
        foreach (var number in Enumerable.Range(0, 40))
        {
            var key = Key.Of($"key-{number}");
            foreach (var owner in ring.PreferenceListOf(key, 3))
            {
                Assert.True(run.Rows(owner).Any(row => row.Key == key), $"{owner} has no {key}.");
            }
        }

        foreach (var node in run.Nodes.Where(node => node != except))
        {
            Assert.All(run.Rows(node), row => Assert.Contains(node, ring.PreferenceListOf(row.Key, 3)));
        }
    }
}
