// Tests that a restarted node fetches the writes that it missed, and reports the peers that it still needs.
using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Simulation.Swarm;
using static DynamoKv.Tests.Simulation.AntiEntropyTestCluster;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class StartupCatchUpTests
{
    private static readonly Scenario Production = ManualExchangeScenario with
    {
        Profile = ProtocolProfile.Production,
        Node = ManualExchangeScenario.Node with { Gossip = new GossipOptions() },
    };

    [Fact]
    public void Restarted_node_fetches_missed_writes_without_waiting_for_the_interval()
    {
        using var run = RestartAfterMissedWrites(Production);
        Assert.Equal([A, B], GetRemainingPeers(run));

        run.RunFor(1000);

        Assert.Empty(GetRemainingPeers(run));
        Assert.Equal(20, run.Rows(C).Count);
    }

    [Fact]
    public void Plain_profile_neither_catches_up_nor_claims_to()
    {
        using var run = RestartAfterMissedWrites(ManualExchangeScenario);
        run.RunFor(1000);

        Assert.Null(run.GetAntiEntropyState(C).CatchingUpWith);
        Assert.Empty(run.Rows(C));
    }

    [Fact]
    public void Catching_up_ends_under_continuous_writes()
    {
        using var run = RestartAfterMissedWrites(Production);
        for (var number = 0; number < 1000; number++)
        {
            run.PutKey(number % 2 == 0 ? A : B, $"later-{number}");
            run.RunFor(1);
        }

        Assert.Empty(GetRemainingPeers(run));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Stopped_peer_is_awaited_until_it_returns_or_is_removed(bool isRemoved)
    {
        var twoReplicas = Production.Node with { Quorum = new Quorum(2, 1, 1) };
        using var run = RestartAfterMissedWrites(Production with { Node = twoReplicas });
        run.Apply(new CrashAction(B, CrashLoss.Memory));
        run.RunFor(30_000);
        Assert.Equal([B], GetRemainingPeers(run));

        run.Apply(isRemoved ? new LeaveAction(B) : new RestartAction(B));
        run.RunFor(30_000);

        Assert.Empty(GetRemainingPeers(run));
    }

    [Theory]
    [InlineData("B")]
    [InlineData("C")]
    public void Paused_anti_entropy_delays_the_end_and_causes_few_retries(string paused)
    {
        using var run = RestartAfterMissedWrites(Production);
        run.ExecuteCommand(new NodeId(paused), new NodeCommand.PauseAntiEntropy(default), 60_000);
        Assert.Contains(B, GetRemainingPeers(run));
        Assert.InRange(run.GetAntiEntropyState(C).Abandoned, 1, 12);

        run.ExecuteCommand(new NodeId(paused), new NodeCommand.ResumeAntiEntropy(default), 11_000);

        Assert.Empty(GetRemainingPeers(run));
    }

    [Fact]
    public void Node_with_a_full_disk_does_not_claim_to_have_caught_up()
    {
        using var run = RestartAfterMissedWrites(Production);
        run.Apply(new FullDiskAction("full", C));
        run.RunFor(5000);

        Assert.Equal([A, B], GetRemainingPeers(run));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(50)]
    public void First_start_costs_no_exchange_and_a_restart_costs_one_per_peer(int size)
    {
        var ids = Enumerable.Range(1, size - 1).Select(number => new NodeId($"n{number}")).Prepend(C);
        using var run = StartRun(Production with
        {
            Members = [.. ids.Select(id => new RingMember(id, 32))],
            Node = Production.Node with { Quorum = new Quorum(Math.Min(size, 3), 1, 1) },
        });
        run.RunFor(500);
        Assert.Empty(run.GetEvents<TraceEvent.ExchangeStarted>());

        run.Apply(new CrashAction(C, CrashLoss.Memory));
        run.Apply(new RestartAction(C));
        run.RunFor(2000);

        Assert.Empty(GetRemainingPeers(run));
        Assert.Equal(run.GetAntiEntropyState(C).Peers.Length, run.GetAntiEntropyState(C).Exchanges);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Random_run_check_accepts_a_claim_only_if_the_rows_were_stored(bool areRowsStored)
    {
        using var run = RestartAfterMissedWrites(Production);
        var verdict = new RunVerdict();
        var check = new CatchUpCheck(run, verdict);
        var before = run.Log.ToList();
        before.ForEach(check.ProcessEvent);
        Assert.NotNull(check.FindPendingWork());

        run.RunFor(1000);
        run.Log.Skip(before.Count).Where(entry => areRowsStored || entry.What is not TraceEvent.VersionsStored)
            .ToList().ForEach(check.ProcessEvent);

        Assert.Equal(areRowsStored, verdict.Holds);
    }

    private static NodeId[] GetRemainingPeers(SimulationRun run) =>
        [.. run.GetAntiEntropyState(C).CatchingUpWith!.Value];

    private static SimulationRun RestartAfterMissedWrites(Scenario scenario)
    {
        var run = StartRun(scenario);
        run.RunFor(5000);
        run.Apply(new CrashAction(C, CrashLoss.Memory));
        for (var number = 0; number < 20; number++)
        {
            run.PutKey(A, $"key-{number}");
        }

        run.RunFor(3000);
        run.Apply(new RestartAction(C));
        run.RunFor(0.01);
        return run;
    }
}
