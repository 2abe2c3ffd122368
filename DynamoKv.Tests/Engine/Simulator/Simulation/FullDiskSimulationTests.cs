// Tests what nodes of the production profile store, refuse and pass on while their disks are full.
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Node.Replicas;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class FullDiskSimulationTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");
    private static readonly Key[] Keys = [.. Enumerable.Range(0, 12).Select(number => Key.Of($"key-{number}"))];
    private static readonly CausalContext NothingSeen = new(VectorClock.Empty, null);

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    public void With_one_full_member_default_requests_succeed_on_every_node(int nodeCount)
    {
        using var run = Start(nodeCount);
        Fill(run, A);

        foreach (var (via, key) in run.Nodes.SelectMany(via => Keys.Select(key => (via, key))))
        {
            Assert.NotEqual(A, Assert.IsType<ClientResponse.Written>(Send(run, via, Put(key))).Coordinator);
            Assert.True(Assert.IsType<ClientResponse.Read>(Send(run, via, Get(key))).Versions.HasLiveValue);
            Assert.IsType<ClientResponse.Deleted>(Send(run, via, Delete(key)));
        }

        Assert.DoesNotContain(run.GetEvents<TraceEvent.VersionsStored>(), IsValueFrom(A));
        Assert.DoesNotContain(run.Rows(A), row => row.Value.HasLiveValue);
    }

    [Fact]
    public void If_all_disks_are_full_a_put_has_no_effect_and_its_error_names_the_cause()
    {
        using var run = Start(3);
        Fill(run, A, B, C);

        foreach (var (via, key) in run.Nodes.SelectMany(via => Keys.Select(key => (via, key))))
        {
            var response = Send(run, via, Put(key));
            Assert.True(FailedResponses.IsUnapplied(response));
            Assert.Equal(503, FailedResponses.Describe(response).Status);
            Assert.Contains("disk is full", FailedResponses.Describe(response).Error, StringComparison.Ordinal);
        }

        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));
    }

    [Fact]
    public void A_full_replica_does_not_count_toward_the_write_quorum()
    {
        using var run = Start(3);
        Fill(run, A, B);

        var missed = Assert.IsType<ClientResponse.QuorumMissed>(Send(run, A, Put(Keys[0])));

        Assert.True(missed is { IsDiskFull: true, MayBeSeen: true });
        Assert.Equal([C], missed.Replicas.Succeeded);
    }

    [Fact]
    public void A_put_for_fewer_replicas_is_not_passed_on_beyond_them()
    {
        using var run = Start(3);
        var order = run.Ring.PreferenceListOf(Keys[0], 3);
        var put = Put(Keys[0]) with { Options = new RequestOptions(Write: 1, Read: 1, Replicas: 1) };
        Fill(run, order[0]);

        Assert.True(FailedResponses.IsUnapplied(Send(run, order[2], put)));
        Assert.All(run.Nodes, node => Assert.Empty(run.Hints(node)));
    }

    [Fact]
    public void Full_nodes_serve_reads_and_deletes_and_reap_the_tombstones()
    {
        using var run = Start(3);
        Assert.All(Keys, key => Assert.IsType<ClientResponse.Written>(Send(run, A, Put(key))));
        Fill(run, A, B, C);

        Assert.All(Keys, key => Assert.True(((ClientResponse.Read)Send(run, B, Get(key))).Versions.HasLiveValue));
        Assert.All(Keys, key => Assert.IsType<ClientResponse.Deleted>(Send(run, C, Delete(key))));
        run.RunFor(3000);

        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));
    }

    [Fact]
    public void A_full_replica_accepts_a_delete_with_a_sibling_that_it_lacks()
    {
        using var run = Start(3);
        var first = (ClientResponse.Written)Send(run, B, Put(Keys[0]));
        Fill(run, A);
        Assert.Equal(2, ((ClientResponse.Written)Send(run, B, Put(Keys[0], NothingSeen))).Versions.LiveCount);
        Fill(run, B, C);

        var delete = new ClientRequest.Delete(default, Keys[0], new RequestOptions(Write: 3), first.Context);

        Assert.Equal(1, Assert.IsType<ClientResponse.Deleted>(Send(run, B, delete)).Versions.LiveCount);
    }

    [Fact]
    public void Expired_values_that_a_full_replica_lacks_are_reaped_only_after_it_has_room()
    {
        using var run = Start(3);
        Fill(run, A);
        var put = Put(Keys[0]);
        Send(run, B, put with { Content = put.Content with { TimeToLive = Ms(100) } });

        run.RunFor(3000);
        Assert.All([B, C], node => Assert.Single(run.Rows(node)));

        run.Apply(new HealAction("full-A"));
        run.RunFor(3000);
        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));
    }

    [Fact]
    public void Only_one_of_a_conditional_put_and_a_conditional_delete_succeeds()
    {
        using var run = Start(3);
        var order = run.Ring.PreferenceListOf(Keys[0], 3);
        var context = ((ClientResponse.Written)Send(run, A, Put(Keys[0]))).Context;
        var conditional = new RequestOptions { OnlyIfUnchanged = true };
        Fill(run, order[0]);

        Assert.IsType<ClientResponse.Written>(
            Send(run, order[2], Put(Keys[0], context) with { Options = conditional }));
        Assert.IsType<ClientResponse.Changed>(
            Send(run, order[0], new ClientRequest.Delete(default, Keys[0], conditional, context)));
    }

    [Fact]
    public void Anti_entropy_offers_a_full_node_one_window_of_values_per_exchange_and_every_delete()
    {
        using var run = Start(3);
        Assert.All(Keys, key => Send(run, B, Put(key)));
        run.Apply(new CrashAction(A, CrashLoss.Memory));
        run.RunFor(1000);
        Assert.All(Keys, key => Send(run, B, Delete(key)));
        Assert.All(Enumerable.Range(0, 200), number => Send(run, B, Put(Key.Of($"missed-{number}"))));
        Fill(run, A);
        run.Apply(new RestartAction(A));
        var exchangesBefore = run.GetEvents<TraceEvent.ExchangeStarted>().Count();

        run.RunFor(3000);

        var exchanges = run.GetEvents<TraceEvent.ExchangeStarted>().Count() - exchangesBefore;
        var maxPerExchange = 10 * ProtocolProfile.Production.CopyLimits.Window;
        Assert.InRange(run.GetEvents<TraceEvent.WriteRefused>().Count(), 1, maxPerExchange * exchanges);
        Assert.DoesNotContain(run.Rows(A), row => row.Value.HasLiveValue);
    }

    [Fact]
    public void Hints_that_a_full_node_refuses_are_kept_and_resent_once_per_interval()
    {
        using var run = Start(4, hasAntiEntropy: false);
        var keys = Enumerable.Range(0, 200).Select(number => Key.Of($"key-{number}"))
            .Where(key => run.Ring.PreferenceListOf(key, 3).Contains(A)).Take(60).ToArray();
        run.Apply(new CrashAction(A, CrashLoss.Memory));
        run.RunFor(1000);
        Assert.All(keys, key => Send(run, B, Put(key)));
        Assert.All(keys[6..], key => Send(run, B, Delete(key))); // The node accepts these hints.
        Fill(run, A);
        run.Apply(new RestartAction(A));

        run.RunFor(1000);

        // Each of the six values is offered when the node returns, and in each of four intervals.
        Assert.InRange(run.GetEvents<TraceEvent.WriteRefused>().Count(), 6, 6 * 5);
        run.Apply(new HealAction("full-A"));
        run.RunFor(1000);
        Assert.Equal(
            keys[..6].Order(), run.Rows(A).Where(row => row.Value.HasLiveValue).Select(row => row.Key).Order());
    }

    [Fact]
    public void At_the_first_threshold_a_replica_passes_a_small_delete_on_and_still_stores_its_tombstone()
    {
        using var run = Start(3);
        Assert.All(Keys, key => Send(run, B, Put(key)));
        Fill(run, ReserveLevel.Low, A);

        foreach (var key in Keys)
        {
            Assert.NotEqual(A, Assert.IsType<ClientResponse.Deleted>(Send(run, A, Delete(key))).Coordinator);
            Assert.DoesNotContain(run.Rows(A), row => row.Key == key && row.Value.HasLiveValue);
        }
    }

    [Fact]
    public void If_all_replicas_are_at_the_first_threshold_a_small_delete_has_no_effect_and_its_error_says_why()
    {
        using var run = Start(3);
        Send(run, B, Put(Keys[0]));
        Fill(run, ReserveLevel.Low, A, B, C);

        foreach (var via in run.Nodes)
        {
            var response = Send(run, via, Delete(Keys[0]));
            Assert.True(FailedResponses.IsUnapplied(response));
            Assert.Equal(503, FailedResponses.Describe(response).Status);
            Assert.Contains("free no space", FailedResponses.Describe(response).Error, StringComparison.Ordinal);
        }

        Assert.All(run.Nodes, node => Assert.True(Assert.Single(run.Rows(node)).Value.HasLiveValue));
    }

    [Fact]
    public void A_tombstone_refused_at_the_second_threshold_is_not_acknowledged_and_is_reaped_only_once_stored()
    {
        using var run = Start(3);
        Send(run, B, Put(Keys[0]));
        Fill(run, ReserveLevel.Exhausted, A);

        var response = Send(run, B, Delete(Keys[0]) with { Options = new RequestOptions(Write: 3) });
        run.RunFor(3000);

        Assert.True(response is ClientResponse.QuorumMissed { IsDiskFull: true, MayBeSeen: true });
        Assert.True(Assert.Single(run.Rows(A)).Value.HasLiveValue);
        Assert.All([B, C], node => Assert.False(Assert.Single(run.Rows(node)).Value.HasLiveValue));
        run.Apply(new HealAction("full-A"));
        run.RunFor(3000);
        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));
    }

    [Fact]
    public void At_the_second_threshold_a_fallback_node_keeps_no_hint_for_a_delete()
    {
        using var run = Start(4);
        var order = run.Ring.PreferenceListOf(Keys[0], 4);
        Send(run, order[0], Put(Keys[0]));
        run.Apply(new CrashAction(order[2], CrashLoss.Memory));
        run.RunFor(1000);
        Fill(run, ReserveLevel.Exhausted, order[3]);

        var response = Send(run, order[0], Delete(Keys[0]) with { Options = new RequestOptions(Write: 3) });

        Assert.IsType<ClientResponse.QuorumMissed>(response);
        Assert.Empty(run.Hints(order[3]));
    }

    [Theory]
    [InlineData((int)ReserveLevel.InUse)]
    [InlineData((int)ReserveLevel.Low)]
    [InlineData((int)ReserveLevel.Exhausted)]
    public void A_large_value_is_deleted_and_reaped_at_every_level(int level)
    {
        using var run = Start(3);
        Send(run, B, PutLarge(Keys[0]));
        Fill(run, (ReserveLevel)level, A, B, C);

        Assert.IsType<ClientResponse.Deleted>(Send(run, A, Delete(Keys[0])));
        run.RunFor(3000);

        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));
    }

    [Fact]
    public void Anti_entropy_deletes_large_values_on_a_node_that_refuses_other_tombstones()
    {
        using var run = Start(3);
        var small = Enumerable.Range(0, 30).Select(number => Key.Of($"small-{number}")).ToArray();
        Assert.All(small, key => Send(run, B, Put(key)));
        Assert.All(Keys, key => Send(run, B, PutLarge(key)));
        run.Apply(new CrashAction(A, CrashLoss.Memory));
        run.RunFor(1000);
        Assert.All(small.Concat(Keys), key => Send(run, B, Delete(key)));
        Fill(run, ReserveLevel.Exhausted, A);
        run.Apply(new RestartAction(A));

        run.RunFor(3000);

        Assert.Equal(small.Order(), run.Rows(A).Where(row => row.Value.HasLiveValue).Select(row => row.Key).Order());
    }

    [Fact]
    public void A_full_replica_refuses_a_delete_with_a_large_sibling_that_it_lacks()
    {
        using var run = Start(3);
        var first = (ClientResponse.Written)Send(run, B, Put(Keys[0]));
        Fill(run, A);
        Send(run, B, PutLarge(Keys[0]) with { Context = NothingSeen });

        var delete = new ClientRequest.Delete(default, Keys[0], new RequestOptions(Write: 3), first.Context);

        Assert.True(Assert.IsType<ClientResponse.QuorumMissed>(Send(run, B, delete)).IsDiskFull);
        Assert.Equal(first.Versions, Assert.Single(run.Rows(A)).Value);
    }

    [Fact]
    public void Three_full_members_with_tiny_values_recover_by_deleting_in_portions()
    {
        const int TombstonesAtLow = 5;
        using var run = Start(3);
        var remaining = new Queue<Key>(Enumerable.Range(0, 20).Select(number => Key.Of($"tiny-{number}")));
        Assert.All(remaining, key => Send(run, B, Put(key)));
        Fill(run, A, B, C);
        var (lowNodes, refusals) = (new HashSet<NodeId>(), 0);

        while (remaining.TryPeek(out var next) && refusals < 10)
        {
            MeasureDisks();
            if (Send(run, run.Nodes[remaining.Count % 3], Delete(next)) is ClientResponse.Deleted)
            {
                remaining.Dequeue();
            }
            else
            {
                refusals++;
                run.RunFor(2000);
            }
        }

        run.RunFor(3000);
        Assert.InRange(refusals, 1, 9);
        Assert.All(run.Nodes, node => Assert.Empty(run.Rows(node)));

        // The values are too small to matter, so only the tombstones move a disk across the threshold.
        void MeasureDisks()
        {
            foreach (var node in run.Nodes)
            {
                var tombstones = run.Rows(node).Count(row => !row.Value.HasLiveValue);
                Assert.InRange(tombstones, 0, TombstonesAtLow);
                if (tombstones == TombstonesAtLow && lowNodes.Add(node))
                {
                    run.Apply(new FullDiskAction($"low-{node}", node) { Level = ReserveLevel.Low });
                }
                else if (tombstones < TombstonesAtLow && lowNodes.Remove(node))
                {
                    run.Apply(new HealAction($"low-{node}"));
                }
            }
        }
    }

    private static SimulationRun Start(int nodeCount, bool hasAntiEntropy = true)
    {
        var run = StartRun(FiveNodeScenario with
        {
            Members = FiveNodeScenario.Members[..nodeCount],
            Profile = ProtocolProfile.Production,
            Node = new NodeOptions
            {
                Handoff = new HandoffOptions { DeliverEvery = Ms(250), Window = 8 },
                Gossip = new GossipOptions { Every = Ms(100), DownAfter = Ms(500) },
                AntiEntropy = hasAntiEntropy ? new AntiEntropyOptions { Every = Ms(300), BatchKeys = 10 } : null,
                Reaping = new ReapingOptions { Grace = Ms(500), Every = Ms(400), Settle = Ms(100) },
            },
        });
        run.RunFor(2000);
        return run;
    }

    private static void Fill(SimulationRun run, params NodeId[] nodes) => Fill(run, ReserveLevel.InUse, nodes);

    private static void Fill(SimulationRun run, ReserveLevel level, params NodeId[] nodes) =>
        Array.ForEach(nodes, node => run.Apply(new FullDiskAction($"full-{node}", node) { Level = level }));

    private static ClientResponse Send(SimulationRun run, NodeId via, ClientRequest request)
    {
        run.TakeResponses();
        run.Apply(new RequestAction(via, request with { Operation = run.NextOperation(via) }));
        run.RunFor(30);
        return Assert.Single(run.TakeResponses());
    }

    private static Predicate<TraceEvent.VersionsStored> IsValueFrom(NodeId node) => stored =>
        stored.Versions.Siblings.Any(sibling => !sibling.IsTombstone && sibling.Dot.Actor.Node == node);

    private static ClientRequest.Put Put(Key key, CausalContext? context = null) =>
        new(default, key, RequestOptions.None, WriteContent.Text("v"), context, OnlyIfAbsent: false);

    private static ClientRequest.Put PutLarge(Key key) =>
        Put(key) with { Content = WriteContent.Text(new string('v', 2 * DiskReserveRules.MinFreedBytes)) };

    private static ClientRequest.Get Get(Key key) => new(default, key, RequestOptions.None);

    private static ClientRequest.Delete Delete(Key key) => new(default, key, RequestOptions.None, null);
}
