using DynamoKv.Engine.Node.Reaping;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests how long real nodes keep clients' deletes, with seconds in place of hours.</summary>
public sealed class TombstoneRetentionTests
{
    private const int Limit = 20;

    private static readonly NodeId A = new("A");
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1), Retention = TimeSpan.FromSeconds(72);

    [Fact]
    public void A_delete_is_kept_for_the_retention_but_an_expired_value_only_for_the_grace_period()
    {
        using var run = Start(nodeCount: 3);
        Delete(run, "deleted", 1);
        var content = WriteContent.Text("value") with { TimeToLive = Grace };
        Send(run, new ClientRequest.Put(default, Key.Of("expired"), RequestOptions.None, content, null, false));

        run.RunFor(70_000);
        Assert.All(run.Nodes, node => Assert.Equal(["deleted-0"], GetKeys(run, node)));
        Assert.Null(GetStatus(run, A).ReapedUntil);

        run.RunFor(10_000);
        Assert.All(run.Nodes, node => Assert.Empty(GetKeys(run, node)));
        Assert.All(run.Nodes, node => Assert.NotNull(GetStatus(run, node).ReapedUntil));
    }

    [Fact]
    [Limit("Deletes kept past the grace period, per node")]
    public void Too_many_tombstones_shorten_the_retention_until_the_oldest_are_reaped()
    {
        using var run = Start(nodeCount: 3);
        Delete(run, "old", Limit);
        run.RunFor(40_000);
        Assert.Equal((Limit, Retention), (GetKeys(run, A).Count(), GetStatus(run, A).Current));

        Delete(run, "new", 5);
        var retentions = new List<TimeSpan>();
        for (var step = 0; step < 100; step++)
        {
            run.RunFor(100);
            retentions.AddRange(run.Nodes.Select(node => GetStatus(run, node).Current));
        }

        Assert.Equal([Retention / 2, Retention], retentions.Distinct().Order());
        Assert.All(run.Nodes, node => Assert.Equal(Enumerable.Range(0, 5).Select(n => $"new-{n}"), GetKeys(run, node)));
        Assert.All(run.Nodes, node => Assert.Equal(Retention, GetStatus(run, node).Current));
        Assert.Equal(250_000, ReapingOptions.OfRealNode.MaxRetainedTombstones);
    }

    [Fact]
    public void A_burst_of_deletes_is_never_reaped_before_the_grace_period()
    {
        using var run = Start(nodeCount: 3, grace: TimeSpan.FromSeconds(20));
        Delete(run, "key", 2 * Limit);

        run.RunFor(17_000);
        Assert.Equal(2 * Limit, GetKeys(run, A).Count());

        run.RunFor(15_000);
        Assert.Empty(GetKeys(run, A));
    }

    [Fact]
    public void One_full_node_has_its_deletes_reaped_and_the_other_nodes_keep_the_rest()
    {
        using var run = Start(nodeCount: 5);
        Delete(run, "key", Limit - 2);
        run.RunFor(5_000);
        var held = GetKeys(run, A).ToList();
        var others = run.Nodes.SelectMany(node => GetKeys(run, node)).Except(held).Order().ToList();
        Assert.NotEmpty(others);
        Assert.Contains(held, key => run.Inspect(A)!.Placement!.Current.PreferenceListOf(Key.Of(key), 3)[0] != A);

        run.Apply(new FullDiskAction("full", A));
        Assert.Equal((Grace, true), (GetStatus(run, A).Current, GetStatus(run, A).IsShortOfSpace));
        run.RunFor(10_000);

        Assert.Equal(others, run.Nodes.SelectMany(node => GetKeys(run, node)).Distinct().Order());
        Assert.All(run.Nodes, node => Assert.NotNull(GetStatus(run, node).ReapedUntil));
        run.Apply(new HealAction("full"));
        Assert.Equal(Retention, GetStatus(run, A).Current);
    }

    private static SimulationRun Start(int nodeCount, TimeSpan? grace = null)
    {
        var reaping = new ReapingOptions { Grace = grace ?? Grace, Every = Ms(400), Settle = Ms(100), BatchKeys = 1_000 };
        var run = StartRun(FiveNodeScenario with
        {
            Members = FiveNodeScenario.Members[..nodeCount],
            Profile = ProtocolProfile.Production,
            Node = new NodeOptions
            {
                Gossip = new GossipOptions { Every = Ms(500) },
                AntiEntropy = new AntiEntropyOptions { Every = Ms(1_000), Leaves = 256 },
                Reaping = reaping with { Retention = Retention, MaxRetainedTombstones = Limit },
            },
        });
        run.RunFor(5_000);
        return run;
    }

    private static void Delete(SimulationRun run, string prefix, int count)
    {
        foreach (var key in Enumerable.Range(0, count).Select(number => Key.Of($"{prefix}-{number}")))
        {
            Send(run, new ClientRequest.Put(default, key, RequestOptions.None, WriteContent.Text("value"), null, false));
            Send(run, new ClientRequest.Delete(default, key, RequestOptions.None, null));
        }
    }

    private static void Send(SimulationRun run, ClientRequest request)
    {
        run.Apply(new RequestAction(A, request with { Operation = run.NextOperation(A) }));
        run.RunFor(30);
    }

    private static IEnumerable<string> GetKeys(SimulationRun run, NodeId node) => run.Rows(node).Select(row => row.Key.Text);

    private static RetentionStatus GetStatus(SimulationRun run, NodeId node) => run.Inspect(node)!.Retention!;
}
