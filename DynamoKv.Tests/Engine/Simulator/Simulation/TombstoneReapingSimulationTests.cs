// Tests that tombstones are reaped without resurrecting deleted values.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class TombstoneReapingSimulationTests
{
    private static readonly Scenario ReapingScenario = FiveNodeScenario with
    {
        Node = new NodeOptions
        {
            RequestTimeout = Ms(200),
            SuspicionPeriod = Ms(200),
            Handoff = new HandoffOptions { DeliverEvery = Ms(300), FallbackAfter = Ms(50) },
            Reaping = new ReapingOptions { Grace = Ms(1000), Every = Ms(500), Settle = Ms(300) },
        },
    };

    [Fact]
    public void Tombstone_is_reaped_after_the_grace_period_once_all_replicas_agree()
    {
        using var run = StartRun(ReapingScenario);
        run.RunFor(10);
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(100);
        DeleteCart(run);
        run.RunFor(900);
        Assert.All(run.GetCartReplicas(), replica => Assert.Single(run.Rows(replica)));

        run.RunFor(2000);
        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));
        GoldenFile.AssertMatches("a-tombstone-is-reaped-when-everybody-agrees", RunTranscript.Build(run));
    }

    [Fact]
    public void Tombstone_is_not_reaped_while_a_replica_is_down()
    {
        using var run = StartRun(ReapingScenario);
        var down = run.GetCartReplicas()[2];
        run.RunFor(10);
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(100);
        run.Apply(new CrashAction(down, CrashLoss.Memory));
        DeleteCart(run);
        run.RunFor(4000);
        Assert.Equal(["milk"], run.GetCartValues(down));
        Assert.Single(run.Rows(run.GetCartReplicas()[0]));
        Assert.Contains(run.GetEvents<TraceEvent.ReapingEnded>(), ended => ended.Silent.Contains(down));

        run.Apply(new RestartAction(down));
        run.RunFor(4000);
        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));
        Assert.All(run.Nodes, node => Assert.Equal(0, run.Inspect(node)!.Handoff.Count));
        GoldenFile.AssertMatches("a-tombstone-waits-for-a-replica-that-is-down", RunTranscript.Build(run));
    }

    [Fact]
    public void Value_expires_after_its_ttl_and_is_later_reaped()
    {
        using var run = StartRun(ReapingScenario);
        var via = run.GetCartReplicas()[0];
        run.RunFor(10);
        var content = WriteContent.Text("fresh milk") with { TimeToLive = Ms(500) };
        run.Apply(new RequestAction(via, new ClientRequest.Put(run.NextOperation(via), CartKey, RequestOptions.None, content, null, false)));
        run.RunFor(400);
        run.GetCart(via);
        run.RunFor(200);
        run.GetCart(via);
        run.RunFor(3000);

        var reads = run.GetEvents<TraceEvent.ClientAnswered>().Select(answered => answered.Response).OfType<ClientResponse.Read>().ToArray();
        Assert.Equal([true, false], reads.Select(read => read.Versions.HasLiveValue));
        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));
        GoldenFile.AssertMatches("a-value-with-a-time-to-live-is-gone", RunTranscript.Build(run));
    }

    [Fact]
    public void Hint_with_an_older_value_prevents_the_tombstone_from_being_reaped()
    {
        using var run =
            StartRun(
                ReapingScenario with
                {
                    Node =
                    ReapingScenario.Node with
                    {
                        Handoff =
                        ReapingScenario.Node.Handoff! with { DeliverEvery = TimeSpan.FromHours(1) }
                    }
                });
        var replicas = run.GetCartReplicas();
        var holder = run.Nodes.First(node => !replicas.Contains(node));
        run.RunFor(10);
        run.Apply(new CutAction("cut", replicas[0], [replicas[2]]));
        run.PutCart(replicas[0]);
        run.RunFor(150); // A fallback node stores a hint for the unreachable replica.
        run.Apply(new HealAction("cut"));
        var other = run.NextOperation(replicas[1]);
        run.Apply(new RequestAction(replicas[1], new ClientRequest.Delete(other, CartKey, RequestOptions.None, null)));
        run.RunFor(4000);

        Assert.Equal(1, run.Inspect(holder)!.Handoff.Count);
        Assert.NotEmpty(run.Rows(replicas[0]));
        run.Apply(new CommandAction(holder, new NodeCommand.DeliverHints(run.NextCommand, null)));
        run.RunFor(4000);
        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));
    }

    private static void DeleteCart(SimulationRun run)
    {
        var via = run.GetCartReplicas()[0];
        run.Apply(new RequestAction(via, new ClientRequest.Delete(run.NextOperation(via), CartKey, RequestOptions.None, null)));
    }
}
