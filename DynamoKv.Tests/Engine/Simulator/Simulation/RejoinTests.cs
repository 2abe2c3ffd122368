using static DynamoKv.Tests.Simulation.SnapshotRestoreSteps;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests that a removed member does not bring back the keys that the cluster reaped without it.</summary>
public sealed class RejoinTests
{
    private static readonly ProtocolProfile WithoutAudit =
        new(ProtocolProfile.Production.Features & ~ProtocolFeatures.RejoinAudit);

    public enum Return
    {
        BeforeTheJoin,
        AfterTheJoin,
        FromPartition,
    }

    [Theory]
    [InlineData(Return.BeforeTheJoin)]
    [InlineData(Return.AfterTheJoin)]
    [InlineData(Return.FromPartition)]
    public void Rejoining_member_sets_reaped_rows_aside_and_keeps_the_others(Return moment)
    {
        using var run = RejoinAfterReaping(ProtocolProfile.Production, moment);

        Assert.Empty(GetHolders(run, Cart));
        Assert.Equal([A, B, C], GetHolders(run, Other));
        Assert.Equal(Cart, Assert.Single(run.SetAsideRows(C)).Key);
        Assert.True(run.Ring.HasMember(C));
        Assert.Null(run.Inspect(C)!.Audit);
    }

    [Fact]
    public void Reaped_row_returns_without_the_audit()
    {
        using var run = RejoinAfterReaping(WithoutAudit, Return.BeforeTheJoin);

        Assert.Equal([A, B, C], GetHolders(run, Cart));
    }

    [Fact]
    public void Read_does_not_reach_a_member_that_has_not_learned_of_its_rejoin()
    {
        using var run = StartWithRemovedMember(ProtocolProfile.Production, new PartitionAction("cut", [[A, B], [C]]));
        Join(run, C);
        run.Apply(new HealAction("cut"));
        var start = run.Log.Count;

        run.Apply(new RequestAction(A, new ClientRequest.Get(run.NextOperation(A), Cart, new RequestOptions(Read: 3))));
        Wait(run, 3);

        Assert.DoesNotContain(run.Log.Skip(start), entry => entry.What is WorldEvent.MessageSent
        {
            Message: Message.ReplicaGetAnswered { Versions.HasLiveValue: true } answer,
        } && answer.Operation.Entry == A);
        Assert.Empty(GetHolders(run, Cart));
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 3)]
    public void Hint_of_a_rejoining_member_returns_only_without_the_audit(bool audits, int expectedHolders)
    {
        using var run = Start(audits ? ProtocolProfile.Production : WithoutAudit, size: 5);
        var order = run.Ring.PreferenceListOf(Cart, 5).ToList();
        var (first, target, holder) = (order[0], order[2], order[3]);
        run.Apply(new CrashAction(target, CrashLoss.Memory));
        Put(run, first, Cart); // A timeout makes the node use a fallback node.
        Put(run, first, Cart);
        Assert.Equal([holder], run.Nodes.Where(node => run.Hints(node).Count > 0));
        run.Apply(new PartitionAction("cut", [[.. order.Where(node => node != holder)], [holder]]));
        run.Apply(new RestartAction(target));
        Forget(run, holder, first);
        Send(run, new ClientRequest.Delete(run.NextOperation(first), Cart, RequestOptions.None, null), 4);
        Assert.Empty(GetHolders(run, Cart));

        Join(run, holder, first);
        run.Apply(new HealAction("cut"));
        run.ExecuteCommand(holder, new NodeCommand.DeliverHints(default, target));

        Assert.True(run.Ring.HasMember(holder));
        Assert.Empty(run.Hints(holder));
        Assert.Equal(expectedHolders, GetHolders(run, Cart).Length);
    }

    [Fact]
    public void Audit_continues_after_a_crash()
    {
        using var run = StartWithRemovedMember(ProtocolProfile.Production, new CrashAction(C, CrashLoss.Memory));
        Join(run, C);
        run.Apply(new RestartAction(C));
        for (var step = 0; step < 1_000 && !run.IsAuditing(C); step++)
        {
            Wait(run, 0.001);
        }

        Assert.Equal([C], GetHolders(run, Cart));
        Restart(run, C);
        Wait(run, 4);

        Assert.Empty(GetHolders(run, Cart));
        Assert.True(run.Ring.HasMember(C));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Write_through_a_removed_member_brings_back_its_old_sibling_only_without_the_audit(bool audits)
    {
        using var run = StartWithRemovedMember(
            audits ? ProtocolProfile.Production : WithoutAudit, new CrashAction(C, CrashLoss.Memory));
        var deleted = run.ReadRow(C, Cart).Siblings.Single().Dot;
        var unrelated = Get(run, A, Key.Of("absent")).GetContext();
        run.Apply(new RestartAction(C));

        var content = WriteContent.Text("eggs");
        Send(run, new ClientRequest.Put(run.NextOperation(C), Cart, RequestOptions.None, content, unrelated, false), 2);

        Assert.Equal(!audits, run.ReadRow(A, Cart).Siblings.Any(version => version.Dot == deleted));
    }

    private static SimulationRun RejoinAfterReaping(ProtocolProfile profile, Return moment)
    {
        var run = StartWithRemovedMember(profile, moment == Return.FromPartition
            ? new PartitionAction("cut", [[A, B], [C]])
            : new CrashAction(C, CrashLoss.Memory));
        if (moment == Return.BeforeTheJoin)
        {
            run.Apply(new RestartAction(C));
            Wait(run, 1);
        }

        Join(run, C);
        if (moment != Return.BeforeTheJoin)
        {
            run.Apply(moment == Return.FromPartition ? new HealAction("cut") : new RestartAction(C));
        }

        Wait(run, 5);
        return run;
    }

    // Only C still holds the cart. The other key is older, so an audit must ask about both.
    private static SimulationRun StartWithRemovedMember(ProtocolProfile profile, ScenarioAction outage)
    {
        var run = Start(profile);
        Put(run, A, Other);
        Put(run, A, Cart);
        run.Apply(outage);
        Delete(run, Cart);
        Forget(run, C, A);
        Wait(run, 3);
        Assert.Equal([C], GetHolders(run, Cart));
        return run;
    }

    private static void Forget(SimulationRun run, NodeId node, NodeId via)
    {
        Wait(run, 2);
        var answer = run.ExecuteCommand(via, new NodeCommand.ForgetMember(default, node, By: null), 3_000);
        Assert.IsType<CommandAnswer.Done>(answer);
    }

    private static void Join(SimulationRun run, NodeId node, NodeId? via = null)
    {
        run.ExecuteCommand(via ?? A, new NodeCommand.StageJoin(default, node, "", 4, null), 10);
        Assert.IsType<CommandAnswer.Done>(run.ExecuteCommand(via ?? A, new NodeCommand.CommitPlan(default), 500));
    }
}
