// Tests sloppy quorums and hinted handoff in complete simulation runs.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class HintedHandoffSimulationTests
{
    private static readonly HandoffOptions SampleHandoffOptions = new() { DeliverEvery = Ms(500), FallbackAfter = Ms(50) };

    private static readonly Scenario SloppyQuorumScenario = FiveNodeScenario with
    {
        Node = new NodeOptions { Handoff = SampleHandoffOptions, RequestTimeout = Ms(200), SuspicionPeriod = Ms(200) },
    };

    [Fact]
    public void Fallback_node_stores_a_hint_and_delivers_it_when_the_replica_recovers()
    {
        using var run = StartRun(SloppyQuorumScenario);
        var replicas = run.GetCartReplicas();
        run.RunFor(10);
        run.Apply(new CrashAction(replicas[2], CrashLoss.Memory));
        run.PutCart(replicas[0]);
        run.RunFor(300);
        run.Apply(new RestartAction(replicas[2]));
        run.RunFor(1000);

        Assert.Equal(["milk"], run.GetCartValues(replicas[2]));
        Assert.Single(run.GetEvents<TraceEvent.HintDelivered>());
        Assert.All(run.Scenario.Members, member => Assert.Equal(0, run.Inspect(member.Id)!.Handoff.Count));
        GoldenFile.AssertMatches("a-fallback-keeps-a-hint-and-hands-it-over", RunTranscript.Build(run));
    }

    [Fact]
    public void Write_succeeds_while_all_replicas_of_the_key_are_down()
    {
        using var run = StartRun(SloppyQuorumScenario);
        var replicas = run.GetCartReplicas();
        var nonReplica = run.Scenario.Members.First(member => !replicas.Contains(member.Id)).Id;
        run.RunFor(10);
        foreach (var replica in replicas)
        {
            run.Apply(new CrashAction(replica, CrashLoss.Memory));
        }

        foreach (var _ in replicas)
        {
            TriggerFailureDetection(run, nonReplica); // Each timeout reveals one more unreachable replica.
        }

        run.PutCart(nonReplica);
        run.RunFor(200);
        Assert.Single(run.GetEvents<TraceEvent.ClientAnswered>(), answered => answered.Response is ClientResponse.Written);
        Assert.Equal(2, run.Scenario.Members.Sum(member => run.Inspect(member.Id)?.Handoff.Count ?? 0));

        foreach (var replica in replicas)
        {
            run.Apply(new RestartAction(replica));
        }

        run.RunFor(2000);
        Assert.All(replicas.Take(2), replica => Assert.Equal(["milk"], run.GetCartValues(replica)));
        GoldenFile.AssertMatches("a-write-succeeds-while-all-replicas-are-down", RunTranscript.Build(run));
    }

    [Fact]
    public void Empty_fallback_nodes_cannot_confirm_that_a_key_is_absent()
    {
        using var run = StartRun(SloppyQuorumScenario);
        var replicas = run.GetCartReplicas();
        var nonReplica = run.Scenario.Members.First(member => !replicas.Contains(member.Id)).Id;
        run.RunFor(10);
        run.PutCart(replicas[0]);
        run.RunFor(100);
        Assert.IsType<ClientResponse.Written>(run.TakeResponses().Single());
        foreach (var replica in replicas)
        {
            run.Apply(new CrashAction(replica, CrashLoss.Memory));
            TriggerFailureDetection(run, nonReplica);
        }

        run.TakeResponses();
        run.GetCart(nonReplica);
        run.Apply(
            new RequestAction(
                nonReplica,
                new ClientRequest.Put(
                    run.NextOperation(nonReplica), CartKey, RequestOptions.None, WriteContent.Text("mine"), null,
                    OnlyIfAbsent: true)));
        run.RunFor(300);
        Assert.Equal(
            [(OperationKind.Get, false, 2, 2), (OperationKind.Put, false, 2, 2)],
            run.TakeResponses()
                .Cast<ClientResponse.QuorumMissed>()
                .Select(
                    missed =>
                        (missed.Kind, missed.MayBeSeen, missed.Replicas.Succeeded.Length,
                            missed.Replicas.Hinted.Length)));

        run.Apply(new RestartAction(replicas[2]));
        TriggerFailureDetection(run, nonReplica);
        TriggerFailureDetection(run, nonReplica); // The restarted replica detects that the other replicas are down.
        TriggerFailureDetection(run, nonReplica);
        Assert.Equal("milk", Assert.IsType<ClientResponse.Read>(run.TakeResponses()[^1]).Versions.Siblings[0].ValueAsText());
    }

    [Fact]
    public void Writes_on_both_sides_of_a_partition_become_siblings()
    {
        using var run = StartRun(SloppyQuorumScenario);
        var replicas = run.GetCartReplicas();
        var others = run.Scenario.Members.Select(member => member.Id).Where(node => !replicas.Contains(node)).ToArray();
        run.RunFor(10);
        run.Apply(new PartitionAction("split", [[replicas[0], others[0]], [replicas[1], replicas[2], others[1]]]));
        run.PutCart(replicas[0], "milk");
        run.PutCart(replicas[1], "bread");
        run.RunFor(300);
        Assert.Equal(2, run.GetEvents<TraceEvent.ClientAnswered>().Count(answered => answered.Response is ClientResponse.Written));

        run.Apply(new HealAction("split"));
        run.RunFor(2000);
        run.GetCart(replicas[0]);
        run.RunFor(500);
        Assert.All(replicas, replica => Assert.Equal(["bread", "milk"], run.GetCartValues(replica).Order()));
        GoldenFile.AssertMatches("both-sides-of-a-partition-accept-writes", RunTranscript.Build(run));
    }

    [Fact]
    public void Strict_quorum_write_does_not_use_fallback_nodes()
    {
        using var run = StartRun(SloppyQuorumScenario with { Node = SloppyQuorumScenario.Node with { Quorum = new(3, 2, 3) } });
        var replicas = run.GetCartReplicas();
        run.RunFor(10);
        run.Apply(new CrashAction(replicas[2], CrashLoss.Memory));
        run.PutCart(replicas[0], "sloppy");
        run.RunFor(300);
        var id = run.NextOperation(replicas[0]);
        var strict = new RequestOptions(IsSloppy: false);
        run.Apply(new RequestAction(replicas[0], new ClientRequest.Put(id, CartKey, strict, WriteContent.Text("strict"), null, false)));
        run.RunFor(300);

        var responses = run.GetEvents<TraceEvent.ClientAnswered>().Select(answered => answered.Response).ToArray();
        Assert.IsType<ClientResponse.Written>(responses[0]);
        Assert.Equal([replicas[2]], Assert.IsType<ClientResponse.QuorumMissed>(responses[1]).Replicas.Silent);
        GoldenFile.AssertMatches("a-strict-write-refuses-fallbacks", RunTranscript.Build(run));
    }

    [Fact]
    [Limit("Stored hints per target node")]
    public void Writes_succeed_even_when_the_hint_limit_is_exceeded()
    {
        var limitedHints = SloppyQuorumScenario with { Node = SloppyQuorumScenario.Node with { Handoff = SampleHandoffOptions with { MaxHints = 2 } } };
        using var run = StartRun(limitedHints);
        var replicas = run.GetCartReplicas();
        run.RunFor(10);
        run.Apply(new CrashAction(replicas[2], CrashLoss.Memory));
        TriggerFailureDetection(run, replicas[0]);
        foreach (var key in FindKeysReplicatedOn(run, replicas[0], replicas[2], count: 12))
        {
            run.Apply(new RequestAction(replicas[0], new ClientRequest.Put(
                run.NextOperation(replicas[0]), key, RequestOptions.None, WriteContent.Text("v"), null, false)));
            run.RunFor(20);
        }

        var holders = run.Scenario.Members.Where(member => run.IsUp(member.Id)).Select(member => run.Inspect(member.Id)!.Handoff).ToArray();
        Assert.All(holders.SelectMany(holder => holder.Targets), target => Assert.InRange(target.Count, 1, 2));
        Assert.Equal(run.GetEvents<TraceEvent.HintDropped>().Count(), holders.Sum(holder => holder.Overflowed));
        Assert.NotEqual(0, holders.Sum(holder => holder.Overflowed));
        Assert.DoesNotContain(run.GetEvents<TraceEvent.ClientAnswered>(), answered => answered.Response is not (ClientResponse.Written or ClientResponse.Read));
        GoldenFile.AssertMatches("hints-that-overflow-are-dropped-and-counted", RunTranscript.Build(run));
    }

    [Fact]
    public void Blocked_handoff_resumes_when_the_target_has_disk_space()
    {
        using var run = StartRun(SloppyQuorumScenario);
        var replicas = run.GetCartReplicas();
        run.RunFor(10);
        run.Apply(new CrashAction(replicas[2], CrashLoss.Memory));
        run.PutCart(replicas[0]);
        run.RunFor(300);
        run.Apply(new FullDiskAction("full", replicas[2]));
        run.Apply(new RestartAction(replicas[2]));
        run.RunFor(1500);
        var stuck = run.Scenario.Members.SelectMany(member => run.Inspect(member.Id)!.Handoff.Targets).Single();
        Assert.Equal((replicas[2], 1L, true), (stuck.Target, stuck.Count, stuck.IsReachable));

        run.Apply(new HealAction("full"));
        run.RunFor(1500);
        Assert.Equal(["milk"], run.GetCartValues(replicas[2]));
        GoldenFile.AssertMatches("stuck-handoff-goes-on-when-the-way-is-free", RunTranscript.Build(run));
    }

    // Sends a get and waits, so that a timeout reveals which replicas are down.
    private static void TriggerFailureDetection(SimulationRun run, NodeId node)
    {
        run.GetCart(node);
        run.RunFor(500);
    }

    private static Key[] FindKeysReplicatedOn(SimulationRun run, NodeId coordinator, NodeId down, int count) =>
        [.. Enumerable.Range(0, 1000).Select(number => Key.Of($"key-{number}"))
            .Where(key => run.Ring.PreferenceListOf(key, 3) is var list && list.Contains(coordinator) && list.Contains(down))
            .Take(count)];
}
