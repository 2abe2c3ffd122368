using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tests the limits of the rules that let a membership change continue without lost members.</summary>
public sealed class LostMemberRulesTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), D = new("D");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_future_replica_counts_only_toward_a_sloppy_quorum(bool isSloppy)
    {
        using var run = ForgetOneOfTwoStoppedMembers(Quorum.Default);
        var key = FindKey(run, replicas => !replicas.Contains(B));
        var options = RequestOptions.None with { IsSloppy = isSloppy };
        var put = new ClientRequest.Put(run.NextOperation(A), key, options, WriteContent.Text("x"), null, false);

        var response = Send(run, put);

        Assert.Equal(isSloppy, response is ClientResponse.Written);
    }

    [Fact]
    public void A_future_replica_does_not_prove_that_a_key_is_absent()
    {
        using var run = ForgetOneOfTwoStoppedMembers(new Quorum(2, 1, 2));
        var key = FindKey(run, replicas => replicas.Contains(C) && replicas.Contains(D));

        var response = Send(run, new ClientRequest.Get(run.NextOperation(A), key, RequestOptions.None));

        Assert.IsType<ClientResponse.QuorumMissed>(response);
    }

    [Fact]
    public void A_survivor_that_restarts_during_its_removal_of_the_last_peer_finishes_it()
    {
        using var run = Start(size: 2, Quorum.Default);
        Stop(run, B);
        run.ExecuteCommand(A, new NodeCommand.PauseTransfers(default), 10);
        run.ExecuteCommand(A, new NodeCommand.ForgetMember(default, B, null), 10);
        run.Apply(new CrashAction(A, CrashLoss.Memory));
        run.Apply(new RestartAction(A));
        run.RunFor(2_000);

        Assert.Equal([A], run.Ring.Members.Select(member => member.Id));
    }

    [Fact]
    public void A_leaving_member_that_returns_still_transfers_the_only_copies()
    {
        using var run = Start(size: 2, new Quorum(1, 1, 1));
        run.PutNumberedKeys(40);
        run.ExecuteCommand(B, new NodeCommand.PauseTransfers(default), 1_000);
        run.ExecuteCommand(A, new NodeCommand.StageLeave(default, B), 10);
        run.ExecuteCommand(A, new NodeCommand.CommitPlan(default), 500);
        Stop(run, B);
        run.Apply(new RestartAction(B));
        run.RunFor(2_000);
        Assert.True(run.Ring.HasMember(B));

        run.ExecuteCommand(B, new NodeCommand.ResumeTransfers(default), 2_000);

        Assert.False(run.Ring.HasMember(B));
        Assert.Equal(40, run.Rows(A).Count);
    }

    [Fact]
    public void A_member_can_be_stopped_as_soon_as_it_reports_that_it_has_left()
    {
        using var run = Start(size: 2, new Quorum(1, 1, 1));
        run.PutNumberedKeys(40);
        run.ExecuteCommand(A, new NodeCommand.StageLeave(default, B), 10);
        run.ExecuteCommand(A, new NodeCommand.CommitPlan(default), 1);
        for (var step = 0; step < 10_000 && run.Inspect(B)!.Placement!.HasMember(B); step++)
        {
            run.Step();
        }

        Assert.False(run.Inspect(B)!.Placement!.HasMember(B));
        Assert.False(run.Inspect(A)!.Placement!.HasMember(B));
    }

    private static SimulationRun ForgetOneOfTwoStoppedMembers(Quorum quorum)
    {
        var run = Start(size: 4, quorum);
        Stop(run, C);
        Stop(run, D);
        Assert.IsType<CommandAnswer.Done>(run.ExecuteCommand(A, new NodeCommand.ForgetMember(default, D, null), 1_000));
        return run;
    }

    private static SimulationRun Start(int size, Quorum quorum)
    {
        var run = StartRun(RecoveryTrial.CreateScenario(size, quorum, seed: 1));
        run.RunFor(1_000);
        return run;
    }

    private static void Stop(SimulationRun run, NodeId node)
    {
        run.Apply(new CrashAction(node, CrashLoss.Memory));
        run.RunFor(2_000);
    }

    private static Key FindKey(SimulationRun run, Func<ImmutableArray<NodeId>, bool> hasReplicas) => Enumerable
        .Range(0, 1_000).Select(number => Key.Of($"k{number}"))
        .First(key => hasReplicas(run.Ring.PreferenceListOf(key, run.Quorum.N)));

    private static ClientResponse Send(SimulationRun run, ClientRequest request) =>
        SnapshotRestoreSteps.Send(run, request, seconds: 1);
}
