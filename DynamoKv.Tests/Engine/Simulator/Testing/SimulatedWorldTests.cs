using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Engine.Testing;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing;

/// <summary>Tests the clients, determinism and settling of a simulated world.</summary>
public sealed class SimulatedWorldTests
{
    [Fact]
    public void Requests_are_recorded_and_logged_under_the_name_of_the_client()
    {
        var result = Pass(async world =>
        {
            await world.Pin("ann", "A").WriteAsync("milk");
            world.Note("halfway");
            Assert.Equal("milk", await world.Pin("bob", "B").ReadAsync());
        });

        Assert.Equal(
            [("ann", "A", OperationKind.Put, "k", 1), ("bob", "B", OperationKind.Get, "k", 1)],
            result.Attempts.Select(one => (one.Client, one.Node, one.Operation, one.Key, one.Number)));
        Assert.All(result.Attempts, attempt => Assert.Equal(AttemptOutcome.Succeeded, attempt.Outcome));
        Assert.Equal(
            ["ann", "ann", "bob", "bob"],
            result.Log.Select(entry => entry.What).OfType<WorldEvent.OfClient>().Select(one => one.Client));
        Assert.Equal(new WorldNote(result.Attempts[1].SentAt, WorldNoteKind.Test, "halfway", 1), result.Notes.Single());
    }

    [Fact]
    public void A_run_with_shared_handles_depends_only_on_its_case()
    {
        var worldCase = WithFaults(PlanCrash("A", 0.003, 1)) with
        {
            ClientFaults = [new("ann", 2, ClientFaultKind.LoseResponse), new("bob", 1, ClientFaultKind.DropRequest)],
        };
        string Fingerprint(WorldCase one) => Pass(UseHandlesAsync, one).ComputeFingerprint();

        Assert.Equal(Fingerprint(worldCase), Fingerprint(worldCase));
        var reseeded = worldCase with { File = worldCase.File with { Seed = 7 } };
        Assert.NotEqual(Fingerprint(worldCase), Fingerprint(reseeded));

        static async Task UseHandlesAsync(SimulatedWorld world)
        {
            var (ann, bob) = (world.Client("ann"), world.Client("bob"));
            var counter = new SharedCounter(ann, "count");
            await Task.WhenAll(
                counter.AddAsync(1, NoToken),
                counter.AddAsync(2, NoToken),
                new SharedCounter(bob, "count").AddAsync(4, NoToken),
                new SharedSet(bob, "set").AddAsync($"{world.Random.Next()}", NoToken),
                new SharedRegister<string>(bob, "register").SetAsync("value", NoToken));
            await world.SettleAsync();
            await counter.FlushAsync(NoToken);
            Assert.Equal(7, await new SharedCounter(bob, "count").GetAsync(NoToken));
        }
    }

    [Fact]
    public void The_exception_of_the_test_is_returned_unchanged()
    {
        var thrown = new FormatException();

        var result = WorldRunner.Execute(Calm, _ => throw thrown);

        Assert.Same(thrown, result.Exception);
        Assert.Null(result.Problem);
    }

    [Fact]
    public void Settling_a_healthy_cluster_stops_early() =>
        Assert.InRange(Pass(world => world.SettleAsync()).Elapsed, TimeSpan.Zero, Seconds(5));

    [Theory]
    [InlineData("")]
    [InlineData("cluster: { hints: off }")]
    public void Settling_brings_a_write_to_a_replica_that_missed_it(string scenario) => Pass(
        async world =>
        {
            var replicas = world.ReplicasOf("k");
            world.Faults.Crash(replicas[2]);
            await world.Pin("ann", replicas[0]).WriteAsync("milk");

            await world.SettleAsync();

            world.Faults.Partition([replicas[2]]);
            Assert.Equal("milk", await world.Pin("bob", replicas[2]).ReadAsync(new GetOptions { ReadQuorum = 1 }));
        },
        WithScenario(scenario));

    [Fact]
    public void Settling_does_not_wait_for_replicas_that_nothing_would_repair() => Pass(
        async world =>
        {
            world.Faults.Crash(world.ReplicasOf("k")[2]);
            await world.Client("ann").WriteAsync("milk");
            await world.SettleAsync();
        },
        WithScenario("cluster: { hints: off, anti_entropy: off, gossip: off }"));

    [Fact]
    public void Settling_prevents_later_planned_faults()
    {
        var drop = new ClientFault("ann", 1, ClientFaultKind.DropRequest);
        var worldCase = WithFaults(PlanCrash("A", 20)) with { ClientFaults = [drop] };

        var result = Pass(
            async world =>
            {
                await world.SettleAsync();
                await world.DelayAsync(Seconds(20));
                Assert.Equal(WriteOutcome.Applied, await world.Pin("ann", "A").WriteAsync("milk"));
            },
            worldCase);

        Assert.Equal(TimeSpan.Zero, result.SettledAt);
        Assert.Equal("crash-A", Assert.Single(result.Run.UnstartedFaults));
    }

    [Fact]
    [Limit("Time for SettleAsync to converge")]
    public void A_cluster_that_does_not_settle_ends_the_run_with_the_reason()
    {
        var result = WorldRunner.Execute(
            Calm,
            world =>
            {
                var settling = world.SettleAsync();
                world.Faults.Crash("B");
                return settling;
            },
            limits: new WorldLimits { MaxSettle = Seconds(5) });

        Assert.Equal(WorldProblemKind.Limit, result.Problem?.Kind);
        Assert.Contains("Node B is not running", result.Problem!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Random_numbers_cover_their_range_and_stay_in_it() => Pass(world =>
    {
        var random = world.Random;
        Assert.Equal([-2, -1, 0, 1], Enumerable.Range(0, 200).Select(_ => random.Next(-2, 2)).Distinct().Order());
        Assert.InRange(Enumerable.Range(0, 1000).Average(_ => random.NextDouble()), 0.45, 0.55);
        Assert.InRange(Enumerable.Range(0, 1000).Average(_ => random.NextSingle()), 0.45, 0.55);
        var negatives = Enumerable.Range(0, 1000).Count(_ => random.NextInt64(long.MinValue, long.MaxValue) < 0);
        Assert.InRange(negatives, 430, 570);
        Assert.Equal((0, 5), (random.Next(0), random.Next(5, 5)));
        Assert.Throws<ArgumentOutOfRangeException>(() => random.Next(-1));
        return Task.CompletedTask;
    });

    [Fact]
    [Limit("Name of a simulated client")]
    public void Bad_arguments_are_rejected() => Pass(world =>
    {
        Assert.Throws<ArgumentException>(() => world.Client(" "));
        Assert.Throws<ArgumentException>(() => world.Client(new string('a', 64)));
        Assert.Throws<ArgumentException>(() => world.Client("ann", one => one.TimeProvider = TimeProvider.System));
        Assert.Throws<ArgumentException>(() => world.Pin("ann", "Z"));
        Assert.Throws<ArgumentException>(() => world.ReplicasOf(""));
        return Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => world.DelayAsync(Seconds(-1)));
    });

    [Fact]
    public async Task A_world_and_its_clients_cannot_be_used_after_the_run()
    {
        (SimulatedWorld World, IDynamoKvClient Client) kept = (null!, null!);
        Pass(world => Task.FromResult(kept = (world, world.Client("ann"))));

        Assert.Throws<InvalidOperationException>(() => kept.World.Faults.Crash("A"));
        await Assert.ThrowsAsync<InvalidOperationException>(() => kept.Client.ReadAsync());
        var later = WorldRunner.Execute(Calm, _ => kept.Client.ReadAsync());
        Assert.Contains("run has ended", later.Exception?.Message, StringComparison.Ordinal);
    }
}
