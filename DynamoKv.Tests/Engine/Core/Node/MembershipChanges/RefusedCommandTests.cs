using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Node.MembershipChanges;

/// <summary>Tests that each refusal of a membership command leaves the plan and the membership as they were.</summary>
public sealed class RefusedCommandTests : IDisposable
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), D = new("D"), E = new("E"), F = new("F");
    private static readonly NodeCommand.StageJoin Join = new(0, F, "sim:F", 8, "F");
    private static readonly NodeCommand.StageQuorum StrictReads = new(0, new Quorum(3, 3, 2));
    private static readonly NodeCommand.CommitPlan Commit = new(0);

    private readonly SimulationRun _run = StartRun(FiveNodeScenario with
    {
        Members = [.. FiveNodeScenario.Members.Select(member => member with { Rack = member.Id.Value })],
        Node = new NodeOptions { Gossip = new GossipOptions { Every = Ms(100), DownAfter = Ms(1000) } },
    });

    private NodeSnapshot Status => _run.Inspect(A)!;

    public void Dispose() => _run.Dispose();

    [Fact]
    public void A_refused_join_keeps_the_earlier_entry_for_that_node()
    {
        _run.RunFor(1000);
        Accept(Join);

        AssertRefused(Join with { Rack = null }, "has no rack");

        Assert.Equal("F", Assert.Single(Status.Membership.Plan!.Staged).Rack);
    }

    [Fact]
    public void Refused_additions_keep_the_plan()
    {
        _run.RunFor(1000);
        Accept(Leave(D), Leave(E), StrictReads);
        var invalid = new Quorum(3, 4, 2);

        AssertRefused(Leave(C), "Keep at least 3");
        AssertRefused(Leave(F), "not a member");
        AssertRefused(Join with { Tokens = 0 }, "0 tokens");
        AssertRefused(Join with { Node = E }, "already a member");
        AssertRefused(new NodeCommand.StageQuorum(0, invalid), invalid.Validate()!);
        AssertRefused(new NodeCommand.StageQuorum(0, Status.Placement!.Quorum), "nothing to change");
    }

    [Fact]
    public void Refused_commits_keep_the_plan()
    {
        _run.RunFor(1000);
        AssertRefused(Commit, "No changes are staged");
        Accept(Leave(D), Leave(E));

        AssertRefused(Commit with { PlanId = "0123456789ab" }, "has changed");
        AssertRefused(Commit with { Consent = PlanConsent.Of([B]) }, "not planned to leave");

        Send(B, Leave(C));
        Send(B, Commit);
        RunUntilPhase(C, MemberPhase.Removed);
        AssertRefused(Commit, "Keep at least 3");
    }

    [Fact]
    public void A_commit_that_another_change_blocks_keeps_the_plan()
    {
        _run.RunFor(1000);
        Accept(Join, Commit, Leave(B));

        AssertRefused(Commit, "in progress");
    }

    [Theory]
    [InlineData(0, "not sent a heartbeat yet")]
    [InlineData(1000, "unreachable")]
    public void A_quorum_change_that_lacks_a_member_keeps_the_plan(int cutAtMs, string reason)
    {
        _run.RunFor(cutAtMs);
        _run.Apply(new PartitionAction("cut", [[B], [A, C, D, E]]));
        _run.RunFor(cutAtMs == 0 ? 500 : 3000);
        Accept(StrictReads);

        AssertRefused(Commit, reason);
    }

    [Fact]
    public void Refused_removals_stage_nothing()
    {
        _run.RunFor(1000);
        AssertRefused(Forget(F), "not a member");
        AssertRefused(Forget(A), "cannot remove itself");
        AssertRefused(Forget(B, Join with { Node = B }), "cannot replace itself");
        AssertRefused(Forget(B), "responded recently");

        _run.Apply(new CrashAction(B, CrashLoss.Memory));
        _run.RunFor(3000);
        AssertRefused(Forget(B, Join with { Tokens = 0 }), "0 tokens");
        AssertRefused(Forget(B, Join with { Rack = null }), "has no rack");

        Accept(Leave(E));
        AssertRefused(Forget(B), "Commit or clear the plan");
    }

    [Fact]
    public void Refusals_by_or_about_a_node_outside_the_cluster_stage_nothing()
    {
        _run.Apply(new StartNodeAction(F));
        _run.RunFor(1000);
        AssertRefused(Join, "Send the command to a", at: F);
        AssertRefused(StrictReads, "Send the command to a", at: F);

        Accept(Join, Commit);
        RunUntilPhase(F, MemberPhase.Joined);
        Accept(Leave(F), Commit);
        RunUntilPhase(F, MemberPhase.Removed);
        AssertRefused(Join with { Address = "sim:other" }, "still running");

        _run.RunFor(2000);
        AssertRefused(Leave(B), "Node F is not a member", at: F);
    }

    [Fact]
    public void A_full_disk_keeps_the_plan_in_memory_and_on_disk()
    {
        _run.RunFor(1000);
        Accept(Leave(E), StrictReads);
        var id = Status.Membership.Plan!.Id;
        _run.Apply(new FullDiskAction("full", A));

        NodeCommand[] commands =
            [Commit, new NodeCommand.ClearPlan(0), Join, Leave(D), StrictReads with { Quorum = new(3, 1, 3) }, Commit];
        foreach (var command in commands)
        {
            AssertRefused(command, "is full");
        }

        _run.Apply(new HealAction("full"));
        _run.Apply(new CrashAction(A, CrashLoss.Memory));
        _run.Apply(new RestartAction(A));
        _run.RunFor(2000);
        Accept(Commit with { PlanId = id });
    }

    [Fact]
    public void A_full_disk_refuses_a_removal()
    {
        _run.RunFor(1000);
        _run.Apply(new CrashAction(B, CrashLoss.Memory));
        _run.RunFor(3000);
        _run.Apply(new FullDiskAction("full", A));

        AssertRefused(Forget(B, Join), "is full");
    }

    [Fact]
    public void The_plain_profile_keeps_its_released_log_entry_for_a_join_on_a_full_disk()
    {
        _run.RunFor(1000);
        _run.Apply(new FullDiskAction("full", A));

        AssertRefused(Join, "is full");
        AssertRefused(Commit, "is full");

        var entry = Assert.Single(_run.GetEvents<TraceEvent.PlanEmptied>());
        Assert.Equal((true, F), (entry.IsCommitted, Assert.Single(entry.Joining)));
    }

    [Fact]
    public void A_disk_that_fills_between_two_writes_stops_the_node_and_keeps_the_whole_plan()
    {
        using var cluster = new TestCluster(options: new NodeOptions { Gossip = new GossipOptions() });
        cluster.Step(A, NodeInput.CommandReceived(Leave(E)));
        cluster.Step(A, NodeInput.CommandReceived(StrictReads));
        var id = cluster.Snapshot(A).Membership.Plan!.Id;
        var writes = 0;
        cluster.IsDiskFull = _ => ++writes == 2;

        Assert.Throws<StoreFailedException>(
            () => cluster.Step(A, NodeInput.CommandReceived(new NodeCommand.ClearPlan(0))));

        cluster.Restart(A);
        Assert.Equal(id, cluster.Snapshot(A).Membership.Plan?.Id);
    }

    private static NodeCommand.StageLeave Leave(NodeId node) => new(0, node);

    private static NodeCommand.ForgetMember Forget(NodeId node, NodeCommand.StageJoin? by = null) => new(0, node, by);

    private void AssertRefused(NodeCommand command, string reason, NodeId? at = null)
    {
        var node = at ?? A;
        var before = ReadState();

        var refusal = Assert.IsType<CommandAnswer.Refused>(Send(node, command));

        Assert.Contains(reason, refusal.Reason, StringComparison.Ordinal);
        Assert.Equal(before, ReadState());

        (string? PlanId, ulong Digest) ReadState()
        {
            var membership = _run.Inspect(node)!.Membership;
            return (membership.Plan?.Id, membership.Digest);
        }
    }

    private void Accept(params NodeCommand[] commands)
    {
        foreach (var command in commands)
        {
            Assert.Null((Send(A, command) as CommandAnswer.Refused)?.Reason);
        }
    }

    private void RunUntilPhase(NodeId node, MemberPhase phase)
    {
        var deadline = _run.Now + TimeSpan.FromSeconds(30);
        while (!Status.Membership.Members.Any(member => member.Record.Id == node && member.Record.Phase == phase))
        {
            Assert.True(_run.Now < deadline, $"{node} did not reach the phase {phase}.");
            _run.RunFor(20);
        }
    }

    private CommandAnswer Send(NodeId node, NodeCommand command)
    {
        _run.Apply(new CommandAction(node, command with { Number = _run.NextCommand }));
        _run.RunFor(5);
        return Assert.Single(_run.TakeCommandAnswers());
    }
}
