// Tests removing and replacing members that have failed permanently.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class PermanentNodeLossTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), F = new("F"), G = new("G");

    private static readonly Scenario ThreeNodeScenario = FiveNodeScenario with
    {
        Members = FiveNodeScenario.Members.Take(3).ToImmutableArray(),
        Node = new NodeOptions
        {
            Gossip = new GossipOptions { Every = Ms(100), DownAfter = Ms(1000) },
            Transfers = new TransferOptions { RetryAfter = Ms(300) },
            Handoff = new HandoffOptions { DeliverEvery = Ms(500) },
            RequestTimeout = Ms(200),
        },
    };

    [Fact]
    public void Replacing_a_lost_member_in_one_step_restores_all_replicas()
    {
        using var run = StartClusterWithLostNode();
        run.Apply(new StartNodeAction(F));
        Assert.IsType<CommandAnswer.Done>(ExecuteCommand(run, new NodeCommand.ForgetMember(default, C, new NodeCommand.StageJoin(0, F, "", 8, null))));
        run.RunFor(4000);
        AssertMembers(run, A, B, F);
        AssertNodesHoldAllKeys(run, A, B, F);
    }

    [Fact]
    public void Removing_a_lost_member_unblocks_a_pending_join()
    {
        using var run = StartClusterWithLostNode();
        run.Apply(new JoinAction(F, 8));
        run.RunFor(3000);
        Assert.Equal([C], run.Inspect(A)!.Membership.WaitingFor);

        // A normal leave is enough, because the pending join already provides a replacement.
        Assert.IsType<CommandAnswer.PlanShown>(ExecuteCommand(run, new NodeCommand.StageLeave(default, C)));
        Assert.IsType<CommandAnswer.Done>(ExecuteCommand(run, new NodeCommand.CommitPlan(default)));
        run.RunFor(4000);
        AssertMembers(run, A, B, F);
        AssertNodesHoldAllKeys(run, A, B, F);
    }

    [Fact]
    public void Lost_member_can_be_replaced_by_another_node_while_a_join_is_pending()
    {
        using var run = StartClusterWithLostNode();
        run.Apply(new JoinAction(F, 8));
        run.Apply(new StartNodeAction(G));
        run.RunFor(3000);
        Assert.IsType<CommandAnswer.Done>(ExecuteCommand(run, new NodeCommand.ForgetMember(default, C, new NodeCommand.StageJoin(0, G, "", 8, null))));
        run.RunFor(4000);
        AssertMembers(run, A, B, F, G);
    }

    [Fact]
    public void Removing_a_lost_member_can_leave_fewer_than_N_members()
    {
        using var run = StartClusterWithLostNode();
        run.PutCart(A, "written while it was away"); // A fallback node stores a hint for the lost member.
        run.RunFor(500);
        Assert.IsType<CommandAnswer.Refused>(ExecuteCommand(run, new NodeCommand.StageLeave(default, C)));
        Assert.IsType<CommandAnswer.Done>(ExecuteCommand(run, new NodeCommand.ForgetMember(default, C, By: null)));
        run.RunFor(2000);
        AssertMembers(run, A, B);
        Assert.All([A, B], node => Assert.Equal((0, 1), (run.Inspect(node)!.Handoff.Count, run.GetCartValues(node).Length)));

        // Repeating the command is harmless.
        Assert.IsType<CommandAnswer.Done>(ExecuteCommand(run, new NodeCommand.ForgetMember(default, C, By: null)));
        run.Apply(new JoinAction(F, 8));
        run.RunFor(4000);
        AssertMembers(run, A, B, F);
        AssertNodesHoldAllKeys(run, A, B, F);
    }

    [Theory]
    [InlineData(300)]
    [InlineData(3000)] // The joining node has already received all of its keys.
    public void Join_can_be_canceled_after_the_joining_node_fails(double lifetimeMs)
    {
        using var run = StartClusterWithLostNode();
        run.Apply(new JoinAction(F, 8));
        run.RunFor(lifetimeMs);
        run.Apply(new CrashAction(F, CrashLoss.Disk));
        run.RunFor(2000);
        ExecuteCommand(run, new NodeCommand.StageLeave(default, F));
        Assert.IsType<CommandAnswer.Done>(ExecuteCommand(run, new NodeCommand.CommitPlan(default)));
        run.RunFor(1000);
        AssertMembers(run, A, B, C);
    }

    [Fact]
    public void Forgotten_member_can_rejoin_under_the_same_name()
    {
        using var run = StartClusterWithLostNode();
        ExecuteCommand(run, new NodeCommand.ForgetMember(default, C, By: null));
        run.RunFor(2000);
        run.Apply(new RestartAction(C));
        run.RunFor(1000);
        AssertMembers(run, A, B);
        run.Apply(new JoinAction(C, 8));
        run.RunFor(4000);
        AssertMembers(run, A, B, C);
        AssertNodesHoldAllKeys(run, A, B, C);
    }

    [Fact]
    public void Forget_command_accepts_only_an_unresponsive_member()
    {
        using var run = StartRun(ThreeNodeScenario);
        run.RunFor(3000);
        Assert.Contains("B responded", GetForgetRejection(run, B), StringComparison.Ordinal);
        Assert.Contains("itself", GetForgetRejection(run, A), StringComparison.Ordinal);
        Assert.Contains("F because it is not a member", GetForgetRejection(run, F), StringComparison.Ordinal);
        AssertMembers(run, A, B, C);
    }

    [Fact]
    public void Offline_former_member_does_not_block_tombstone_reaping()
    {
        using var run = StartRun(ThreeNodeScenario with
        {
            Members = FiveNodeScenario.Members.Take(4).ToImmutableArray(),
            Node = ThreeNodeScenario.Node with { Reaping = new ReapingOptions { Grace = Ms(500), Every = Ms(400), Settle = Ms(100) } },
        });
        run.RunFor(500);
        run.Apply(new LeaveAction(new NodeId("D")));
        run.RunFor(2000);
        run.Apply(new CrashAction(new NodeId("D"), CrashLoss.Disk));
        run.PutCart(A);
        run.RunFor(100);
        run.Apply(new RequestAction(A, new ClientRequest.Delete(run.NextOperation(A), CartKey, RequestOptions.None, null)));
        run.RunFor(6000);
        Assert.All([A, B, C], node => Assert.Empty(run.Rows(node)));
        Assert.Null(run.Inspect(A)!.Reaping);
    }

    [Fact]
    public void Forget_command_is_rejected_while_a_ring_change_waits_only_for_live_nodes()
    {
        using var run = StartRun(ThreeNodeScenario);
        run.RunFor(500);
        run.PutNumberedKeys(40);
        run.Apply(new StartNodeAction(F));
        run.Apply(new FullDiskAction("full", F));
        run.Apply(new JoinAction(F, 8));
        run.RunFor(1000);
        run.Apply(new CrashAction(C, CrashLoss.Disk));
        run.RunFor(2000);

        // Node F is responsive, so the error message offers no further advice.
        Assert.Matches(@"waiting for F\. Try again[^.]*\.$", GetForgetRejection(run, C));
    }

    /// <summary>Starts three members with 40 keys and then permanently crashes node C.</summary>
    private static SimulationRun StartClusterWithLostNode()
    {
        var run = StartRun(ThreeNodeScenario);
        run.RunFor(500);
        run.PutNumberedKeys(40);
        run.Apply(new CrashAction(C, CrashLoss.Disk));
        run.RunFor(2000);
        return run;
    }

    private static CommandAnswer ExecuteCommand(SimulationRun run, NodeCommand command)
    {
        run.TakeCommandAnswers();
        run.Apply(new CommandAction(A, command with { Number = run.NextCommand }));
        run.RunFor(10);
        return Assert.Single(run.TakeCommandAnswers());
    }

    private static string GetForgetRejection(SimulationRun run, NodeId node) =>
        Assert.IsType<CommandAnswer.Refused>(ExecuteCommand(run, new NodeCommand.ForgetMember(default, node, By: null))).Reason;

    private static void AssertMembers(SimulationRun run, params NodeId[] members)
    {
        foreach (var member in members.Where(run.IsUp))
        {
            var placement = run.Inspect(member)!.Placement!;
            Assert.Null(placement.Next);
            Assert.Equal(members, placement.Current.Members.Select(one => one.Id));
        }
    }

    private static void AssertNodesHoldAllKeys(SimulationRun run, params NodeId[] members)
    {
        foreach (var member in members)
        {
            Assert.Equal(40, run.Rows(member).Count(row => row.Key.Text.StartsWith("key-", StringComparison.Ordinal)));
        }
    }
}
