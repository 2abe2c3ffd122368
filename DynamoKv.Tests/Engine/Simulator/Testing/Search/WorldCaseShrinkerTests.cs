using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Tests how the failures of application code are shrunk.</summary>
public sealed class WorldCaseShrinkerTests
{
    private static readonly WorldCase Plain = new(TestSettings.ParseSections(null, []), []);

    [Fact]
    public void Removes_node_faults_and_latencies_that_do_not_matter()
    {
        var noisy = TestSettings.ParseSections(
            """
            network: { latency: { dist: exponential, mean: 1ms } }
            faults: [{ id: f1, at: 0ms, for: 1s, link: { from: A, to: B, delay: 1ms } }]
            """,
            ["network", "faults"]);
        var lostWrite = new ClientFault("ann", 2, ClientFaultKind.LoseResponse);

        var minimal = Shrink(new WorldCase(noisy, [lostWrite, Drop(40)]), HuntedPrograms.RetriedCounter);

        Assert.Empty(minimal.File.Faults);
        Assert.Equal(Plain.File.Network, minimal.File.Network);
        Assert.Equal(lostWrite, Assert.Single(minimal.ClientFaults));
    }

    [Fact]
    public void Removes_a_fault_that_only_shifts_the_number_of_a_later_request()
    {
        var lostWrite = new ClientFault("ann", 3, ClientFaultKind.LoseResponse);

        var minimal = Shrink(Plain with { ClientFaults = [Drop(1), lostWrite] }, HuntedPrograms.RetriedCounter);

        Assert.Equal(lostWrite with { Request = 2 }, Assert.Single(minimal.ClientFaults));
    }

    [Fact]
    public void Does_not_drift_to_the_same_exception_on_another_line()
    {
        var minimal = Shrink(Plain with { ClientFaults = [Drop(1), Drop(2), Drop(9)] }, async world =>
        {
            await world.Client("ann").GetAsync("cart");
            Assert.True(world.Attempts.Count < 3);
            Assert.True(world.Attempts.Count < 1);
        });

        Assert.Equal([Drop(1), Drop(2)], minimal.ClientFaults);
    }

    [Fact]
    public void Does_not_drift_to_another_call_of_the_same_helper()
    {
        var minimal = Shrink(Plain with { ClientFaults = [Drop(1), Drop(2), Drop(9)] }, async world =>
        {
            await world.Client("ann").GetAsync("cart");
            RequireFewerAttempts(world, 3);
            RequireFewerAttempts(world, 1);
        });

        Assert.Equal([Drop(1), Drop(2)], minimal.ClientFaults);

        static void RequireFewerAttempts(SimulatedWorld run, int limit) => Assert.True(run.Attempts.Count < limit);
    }

    [Fact]
    public void Removes_the_switches_between_users_that_the_failure_does_not_need()
    {
        var passing = WorldRunner.Execute(Plain, _ => Task.CompletedTask);
        var found = passing with { Order = [.. "abcabcabc".Select(user => $"{user}")] };
        var shrinker = new WorldCaseShrinker(
            Plain.File,
            [],
            candidate => passing with { Order = candidate.IsOrderTentative ? candidate.Order : [] },
            result => result.Order.IndexOf("a") < result.Order.IndexOf("b")
                && result.Order.IndexOf("b") < result.Order.LastIndexOf("a"),
            CancellationToken.None);

        var minimal = shrinker.Shrink(Plain, found).Case;

        Assert.Equal(found.Order.Order(StringComparer.Ordinal), minimal.Order.Order(StringComparer.Ordinal));
        Assert.Equal((3, false), (OrderSimplifier.CountSwitches(minimal.Order), minimal.IsOrderTentative));
    }

    [Fact]
    [Limit("Shrinking a failed test")]
    public void Stops_at_the_limit_on_runs()
    {
        var failing = Plain with { ClientFaults = [.. Enumerable.Range(1, 300).Select(Drop)] };
        var result = WorldRunner.Execute(Plain, _ => Task.CompletedTask);
        var runs = 0;
        var shrinker = new WorldCaseShrinker(Plain.File, [], _ => result, _ => ++runs < 0, CancellationToken.None);

        Assert.Same(failing, shrinker.Shrink(failing, result).Case);
        Assert.Equal((2_000, true), (runs, shrinker.HasStoppedEarly));
    }

    private static ClientFault Drop(int request) => new("ann", request, ClientFaultKind.DropRequest);

    private static WorldCase Shrink(WorldCase failing, Func<SimulatedWorld, Task> test)
    {
        var result = WorldRunner.Execute(failing, test);
        var signature = FailureSignature.Of(result, test);
        Assert.NotNull(signature);
        var shrinker = new WorldCaseShrinker(
            Plain.File,
            [],
            candidate => WorldRunner.Execute(candidate, test),
            candidate => FailureSignature.Of(candidate, test) == signature,
            CancellationToken.None);
        return shrinker.Shrink(failing, result).Case;
    }
}
