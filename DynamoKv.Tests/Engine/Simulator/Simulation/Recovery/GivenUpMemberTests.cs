using DynamoKv.Engine.Node.MembershipChanges;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tests that only an operator gives up a member's data, and that a change says whom it waits for.</summary>
public sealed class GivenUpMemberTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), D = new("D");
    private static readonly Quorum OneCopy = new(1, 1, 1);

    [Fact]
    public void The_leave_of_a_silent_member_waits_for_its_only_copies_until_it_is_forgotten()
    {
        using var run = Start(size: 2, OneCopy);
        Stop(run, B);
        Leave(run, B);
        run.RunFor(5_000);
        Assert.Equal([new(B, WaitReason.HasUnsuppliedKeys)], Forecast(run, A).Awaited);
        Assert.Contains(B, run.Inspect(A)!.Membership.WaitingFor);

        Forget(run, A, B);

        Assert.False(run.Ring.HasMember(B));
    }

    [Fact]
    public void The_leave_of_a_silent_member_finishes_if_the_other_replicas_supply_its_keys()
    {
        using var run = Start(size: 4, Quorum.Default);
        Stop(run, D);

        Leave(run, D);
        Assert.Empty(Forecast(run, A).Awaited);
        run.RunFor(3_000);

        Assert.False(run.Ring.HasMember(D));
    }

    [Fact]
    public void A_member_that_stops_during_its_leave_is_awaited_by_name()
    {
        using var run = Start(size: 4, Quorum.Default);
        run.ExecuteCommand(D, new NodeCommand.PauseTransfers(default), 10);
        Leave(run, D);
        Stop(run, D);
        run.RunFor(3_000);

        Assert.Equal([D], run.Inspect(A)!.Membership.WaitingFor);
        Assert.Equal([new(D, WaitReason.HasNotHandedOff)], Forecast(run, A).Awaited);
        Assert.StartsWith("Start D. If it is permanently lost, run 'admin forget D'", Forecast(run, A).Describe().Last());
    }

    [Fact]
    public void A_decision_outlives_the_member_that_received_it_and_a_restart_of_the_others()
    {
        using var run = Start(size: 4, OneCopy);
        Stop(run, C);
        Stop(run, D); // The change waits for D.
        Forget(run, A, C);
        run.Apply(new CrashAction(A, CrashLoss.Disk));
        run.Apply(new CrashAction(B, CrashLoss.Memory));
        run.Apply(new RestartAction(B));
        run.RunFor(10);

        Assert.Equal([C], run.Inspect(B)!.Membership.Wait!.Forgotten);
    }

    [Fact]
    public void A_leaving_member_that_returns_sends_the_writes_that_the_other_replicas_lack()
    {
        using var run = Start(size: 3, new Quorum(2, 1, 1), repairs: false);
        var key = FindKey(run, replicas => replicas.Contains(C));
        run.Apply(new PartitionAction("split", [[A, B], [C]]));
        Send(run, CreatePut(run, C, key) with { Options = RequestOptions.None with { IsSloppy = false } });
        run.ExecuteCommand(C, new NodeCommand.StageLeave(default, C), 10);
        run.ExecuteCommand(C, new NodeCommand.PauseTransfers(default), 10);
        run.ExecuteCommand(C, new NodeCommand.CommitPlan(default), 10);
        run.Apply(new HealAction("split"));
        run.RunFor(1_000);
        run.Apply(new PauseAction(C));
        run.RunFor(4_000);
        Assert.Equal([C], run.Inspect(A)!.Membership.WaitingFor);

        run.Apply(new ResumeAction(C));
        run.ExecuteCommand(C, new NodeCommand.ResumeTransfers(default), 3_000);

        Assert.False(run.Ring.HasMember(C));
        Assert.Contains(run.Rows(A).Concat(run.Rows(B)), row => row.Key == key);
    }

    [Fact]
    public void A_leaving_member_with_a_corrupt_row_is_not_removed_without_its_other_rows()
    {
        using var run = Start(size: 3, new Quorum(2, 1, 1), repairs: false);
        var key = FindKey(run, replicas => replicas.Contains(C));
        Send(run, CreatePut(run, C, key));
        run.Apply(new BitFlipAction(C, key));

        Leave(run, C);
        run.RunFor(4_000);

        Assert.Equal([C], run.Inspect(A)!.Membership.WaitingFor);
    }

    [Fact]
    public void A_leaving_member_passes_on_its_hints_for_a_former_member()
    {
        using var run = Start(size: 3, OneCopy, repairs: false, handoffInterval: Ms(20_000));
        var key = FindKey(run, replicas => replicas.Contains(C));
        var heir = run.Ring.PreferenceListOf(key, 2)[1];
        var other = heir == A ? B : A;
        Stop(run, C);
        Assert.IsType<ClientResponse.Written>(Send(run, CreatePut(run, heir, key)));
        Forget(run, A, C);

        Leave(run, heir);
        run.RunFor(45_000);

        Assert.False(run.Ring.HasMember(heir));
        Assert.Contains(run.Rows(other), row => row.Key == key);
    }

    [Fact]
    public void A_planned_leave_cannot_amend_a_canceled_join()
    {
        using var run = Start(size: 3, OneCopy);
        run.ExecuteCommand(A, new NodeCommand.StageJoin(default, D, "", 4, null), 10);
        run.ExecuteCommand(A, new NodeCommand.CommitPlan(default), 2_000);
        Stop(run, C);
        Forget(run, A, D);
        run.ExecuteCommand(A, new NodeCommand.StageLeave(default, C), 10);

        var refusal = Assert.IsType<CommandAnswer.Refused>(run.ExecuteCommand(A, new NodeCommand.CommitPlan(default), 10));

        Assert.Contains("'forget'", refusal.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_member_that_is_already_leaving_can_be_replaced()
    {
        using var run = Start(size: 2, OneCopy);
        Stop(run, B);
        Leave(run, B);
        run.Apply(new StartNodeAction(C));

        var replace = new NodeCommand.ForgetMember(default, B, new(0, C, "", 4, null));
        Assert.IsType<CommandAnswer.Done>(run.ExecuteCommand(A, replace, 4_000));

        Assert.Equal([A, C], run.Ring.Members.Select(member => member.Id));
    }

    [Fact]
    public void A_rebuild_waits_for_a_silent_leaving_member_until_it_is_forgotten()
    {
        using var run = Start(size: 4, Quorum.Default);
        run.PutNumberedKeys(20);
        Stop(run, D);
        run.Apply(new CrashAction(B, CrashLoss.Disk));
        run.Apply(new RestartAction(B));
        Leave(run, D);
        run.RunFor(4_000);
        var needed = run.Inspect(B)!.AntiEntropy!.FilledFrom;
        Assert.Equal([new(D, WaitReason.HasUnsuppliedKeys)], Forecast(run, A, needed).Awaited);

        Forget(run, A, D);

        Assert.False(run.Inspect(B)!.IsRebuilding);
        Assert.False(run.Ring.HasMember(D));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_future_replica_without_the_key_does_not_hide_it(bool notFoundCounts)
    {
        using var run = Start(size: 1, OneCopy, repairs: false);
        run.PutNumberedKeys(20);
        run.ExecuteCommand(A, new NodeCommand.PauseTransfers(default), 10);
        run.Apply(new JoinAction(B, 4));
        run.RunFor(2_000);
        var placement = run.Inspect(B)!.Placement!;
        run.TakeResponses();
        var key = run.Rows(A).Select(row => row.Key).First(key => placement.GroupOf(RingPosition.OfKey(key)).IsMoving);
        var options = RequestOptions.None with { NotFoundCounts = notFoundCounts };

        var response = Send(run, new ClientRequest.Get(run.NextOperation(B), key, options));

        Assert.True(Assert.IsType<ClientResponse.Read>(response).Versions.HasLiveValue);
    }

    private static SimulationRun Start(int size, Quorum quorum, bool repairs = true, TimeSpan? handoffInterval = null)
    {
        var scenario = RecoveryTrial.CreateScenario(size, quorum, seed: 1);
        var node = scenario.Node with
        {
            AntiEntropy = repairs ? scenario.Node.AntiEntropy : null,
            Handoff = handoffInterval is { } every ? new() { DeliverEvery = every } : scenario.Node.Handoff,
        };
        var run = StartRun(scenario with { Node = node });
        run.RunFor(1_000);
        return run;
    }

    private static void Stop(SimulationRun run, NodeId node)
    {
        run.Apply(new CrashAction(node, CrashLoss.Memory));
        run.RunFor(2_000);
    }

    private static void Leave(SimulationRun run, NodeId node)
    {
        run.ExecuteCommand(A, new NodeCommand.StageLeave(default, node), 10);
        Assert.IsType<CommandAnswer.Done>(run.ExecuteCommand(A, new NodeCommand.CommitPlan(default), 10));
    }

    private static void Forget(SimulationRun run, NodeId via, NodeId lost) =>
        Assert.IsType<CommandAnswer.Done>(run.ExecuteCommand(via, new NodeCommand.ForgetMember(default, lost, null), 3_000));

    private static ChangeForecast Forecast(SimulationRun run, NodeId via, params ImmutableArray<NodeId> neededForRecovery)
    {
        var known = run.Inspect(via)!.Membership;
        return ChangeForecast.Create(
            known with { Wait = known.Wait! with { NeededForRecovery = neededForRecovery } }, new([], [], []),
            RingFactory.With(run.Ring.Options), run.Scenario.Node, ProtocolProfile.Production,
            run.Nodes.Where(node => !run.IsUp(node)).ToHashSet());
    }

    private static ClientRequest.Put CreatePut(SimulationRun run, NodeId via, Key key) =>
        new(run.NextOperation(via), key, RequestOptions.None, WriteContent.Text("x"), null, false);

    private static Key FindKey(SimulationRun run, Func<ImmutableArray<NodeId>, bool> hasReplicas) => Enumerable
        .Range(0, 1_000).Select(number => Key.Of($"k{number}"))
        .First(key => hasReplicas(run.Ring.PreferenceListOf(key, run.Quorum.N)));

    private static ClientResponse Send(SimulationRun run, ClientRequest request) =>
        SnapshotRestoreSteps.Send(run, request, seconds: 0.5);
}
