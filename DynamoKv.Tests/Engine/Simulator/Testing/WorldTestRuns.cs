using DynamoKv.Client;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Tests.Testing;

/// <summary>Builds cases and performs single runs for the tests of the simulated world.</summary>
internal static class WorldTestRuns
{
    public static WorldCase Calm { get; } = new(new ScenarioFile { Name = "world" }, []);

    /// <summary>A token for calls in a simulation, which the test runner must not cancel from its thread.</summary>
    public static CancellationToken NoToken => CancellationToken.None;

    public static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    public static WorldCase WithScenario(string yaml) =>
        new(ScenarioReader.Require($"dynamokv: 1\nname: world\n{yaml}"), []);

    public static WorldCase WithFaults(params PlannedFault[] faults) =>
        new(Calm.File with { Faults = [.. faults] }, []);

    public static PlannedFault PlanCrash(string node, double at, double? duration = null) => new(
        $"crash-{node}",
        new FaultStart.At(Instant.After(Seconds(at))),
        new PlannedAction.Crash(new NodeSelector.One(new NodeId(node)), CrashLoss.Memory),
        duration is { } seconds ? Seconds(seconds) : null);

    /// <summary>Runs a test, and fails if the test failed or could not finish.</summary>
    public static WorldRunResult Pass(Func<SimulatedWorld, Task> test, WorldCase? worldCase = null)
    {
        var result = WorldRunner.Execute(worldCase ?? Calm, test);
        Assert.True(result.HasPassed, $"{result.Problem}{result.Exception}");
        return result;
    }

    /// <summary>Creates a client that uses one node and never retries.</summary>
    public static IDynamoKvClient Pin(this SimulatedWorld world, string name, string node, double timeout = 10) =>
        world.Client(name, options =>
        {
            options.Nodes.Clear();
            options.Nodes.Add(new Uri($"http://{node}.simulated/"));
            options.Retry.MaxAttempts = 1;
            options.AttemptTimeout = Seconds(timeout);
        });

    public static async Task<WriteOutcome> WriteAsync(this IDynamoKvClient client, string value) =>
        (await client.PutAsync(KeyContext.Blind("k"), value, options: null, NoToken)).Outcome;

    public static async Task<string> ReadAsync(this IDynamoKvClient client, GetOptions? options = null) => string.Join(
        ",", (await client.GetAsync("k", options, NoToken)).Siblings.Select(one => one.Value.ToString()).Order());
}
