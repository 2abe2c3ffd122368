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
    public void Only_the_oldest_deletes_over_the_limit_are_reaped()
    {
        using var run = Start(nodeCount: 3);
        var old = Delete(run, "old", Limit);
        var lastExcessAt = GetDeleteTimes(run, A)[old[4]];
        run.RunFor(20_000);
        Assert.Equal((Limit, Retention), (GetKeys(run, A).Count(), GetStatus(run, A).Current));

        var recent = Delete(run, "new", 5);
        var retentions = new List<TimeSpan>();
        for (var step = 0; step < 100; step++)
        {
            run.RunFor(100);
            retentions.AddRange(run.Nodes.Select(node => GetStatus(run, node).Current));
        }

        Assert.InRange(retentions.Min().TotalSeconds, 20, 25);
        Assert.All(run.Nodes, node => Assert.Equivalent(old.Skip(5).Concat(recent), GetKeys(run, node), strict: true));
        Assert.All(run.Nodes, node => Assert.Equal(lastExcessAt, GetStatus(run, node).ReapedUntil));
        Assert.All(run.Nodes, node => Assert.Equal(Retention, GetStatus(run, node).Current));
        Assert.Equal(2_000_000, ReapingOptions.OfRealNode.MaxRetainedTombstones);
    }

    [Theory]
    [InlineData(20, 21)]
    [InlineData(20, 100)]
    [InlineData(450, 500)] // A pass takes several pages.
    public void A_mass_delete_at_one_time_loses_only_its_excess(int limit, int count)
    {
        using var run = Start(nodeCount: 3, limit: limit);
        DeleteAtOnce(run, count);
        Assert.Equal(count, GetKeys(run, A).Count());
        Assert.InRange(GetDeleteTimes(run, A).Values.Distinct().Count(), 1, count / 5);

        run.RunFor(15_000);

        Assert.All(run.Nodes, node => Assert.Equal(limit, GetKeys(run, node).Count()));
    }

    [Fact]
    public void A_burst_of_deletes_is_never_reaped_before_the_grace_period()
    {
        using var run = Start(nodeCount: 3, grace: TimeSpan.FromSeconds(20));
        var keys = Delete(run, "key", 2 * Limit);

        run.RunFor(17_000);
        Assert.Equal(2 * Limit, GetKeys(run, A).Count());

        run.RunFor(15_000);
        Assert.Equivalent(keys.Skip(Limit), GetKeys(run, A), strict: true);
    }

    [Fact]
    public void The_excess_waits_for_a_stopped_member_and_restarts_do_not_add_to_it()
    {
        using var run = Start(nodeCount: 3);
        DeleteAtOnce(run, Limit + 5);
        run.Apply(new CrashAction(A, CrashLoss.Memory));
        run.RunFor(10_000);
        Assert.Equal(Limit + 5, GetKeys(run, run.Nodes[1]).Count());

        run.Apply(new RestartAction(A));
        foreach (var node in run.Nodes)
        {
            run.RunFor(1_000);
            run.Apply(new CrashAction(node, CrashLoss.Memory));
            run.Apply(new RestartAction(node));
        }

        run.RunFor(20_000);
        Assert.All(run.Nodes, node => Assert.Equal(Limit, GetKeys(run, node).Count()));
    }

    [Fact]
    public void Members_with_different_counts_reap_only_deletes_that_are_in_the_excess_of_a_replica()
    {
        using var run = Start(nodeCount: 5, grace: TimeSpan.FromSeconds(5));
        var keys = Delete(run, "key", 2 * Limit);
        var held = run.Nodes.Select(node => keys.Intersect(GetKeys(run, node)).ToList()).ToList();
        var excess = held.SelectMany(oldestFirst => oldestFirst.SkipLast(Limit)).ToList();
        Assert.NotEmpty(excess);
        Assert.True(held.DistinctBy(own => own.Count).Count() > 1);

        run.RunFor(15_000);

        Assert.All(run.Nodes, node => Assert.InRange(GetKeys(run, node).Count(), 1, Limit));
        Assert.Empty(keys.Except(excess).Except(run.Nodes.SelectMany(node => GetKeys(run, node))));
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

    private static SimulationRun Start(int nodeCount, TimeSpan? grace = null, int limit = Limit)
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
                Reaping = reaping with { Retention = Retention, MaxRetainedTombstones = limit },
            },
        });
        run.RunFor(5_000);
        return run;
    }

    // Returns the keys, oldest delete first.
    private static List<string> Delete(SimulationRun run, string prefix, int count)
    {
        var keys = Enumerable.Range(0, count).Select(number => $"{prefix}-{number}").ToList();
        foreach (var key in keys.Select(Key.Of))
        {
            Send(run, new ClientRequest.Put(default, key, RequestOptions.None, WriteContent.Text("value"), null, false));
            Send(run, new ClientRequest.Delete(default, key, RequestOptions.None, null));
        }

        return keys;
    }

    private static void DeleteAtOnce(SimulationRun run, int count)
    {
        var context = new CausalContext(VectorClock.Empty, null);
        foreach (var key in Enumerable.Range(0, count).Select(number => Key.Of($"key-{number}")))
        {
            var delete = new ClientRequest.Delete(run.NextOperation(A), key, RequestOptions.None, context);
            run.Apply(new RequestAction(A, delete));
        }

        run.RunFor(500);
    }

    private static Dictionary<string, Instant> GetDeleteTimes(SimulationRun run, NodeId node) =>
        run.Rows(node).ToDictionary(row => row.Key.Text, row => row.Value.Siblings[0].WrittenAt);

    private static void Send(SimulationRun run, ClientRequest request)
    {
        run.Apply(new RequestAction(A, request with { Operation = run.NextOperation(A) }));
        run.RunFor(30);
    }

    private static IEnumerable<string> GetKeys(SimulationRun run, NodeId node) => run.Rows(node).Select(row => row.Key.Text);

    private static RetentionStatus GetStatus(SimulationRun run, NodeId node) => run.Inspect(node)!.Retention!;
}
