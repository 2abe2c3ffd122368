// Tests that the stored log of a run matches the events as they were emitted.
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Tests.Protocol;

namespace DynamoKv.Tests.Simulation.Logging;

public sealed class FullRunLogTests
{
    private const int MaxSteps = 4_000;

    [Slow]
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Stored_log_of_a_random_run_matches_the_emitted_events(ulong seed) => AssertLogMatchesEmittedEvents(SwarmScenario.Create(seed));

    [Fact]
    public void Stored_log_of_the_demo_matches_the_emitted_events() => AssertLogMatchesEmittedEvents(DemoScenario.Create());

    private static void AssertLogMatchesEmittedEvents(Scenario scenario)
    {
        using var world = new SimulationWorld(scenario, new MemoryStoreFactory(), new RunOptions());
        var (emitted, first) = (new List<string>(), world.Log.Entries.Count);
        world.Log.Listener += (number, node, traceEvent) => emitted.Add(Describe(number, node, traceEvent));
        for (var step = 0; step < MaxSteps && world.Step(); step++)
        {
        }

        Assert.True(emitted.Count > MaxSteps / 4, $"{emitted.Count} events are too few for a meaningful test.");
        Assert.Equal(emitted, world.Log.Entries.Skip(first).Select(entry => Describe(entry.Number, entry.Node, entry.What)));
        // Reading the log twice returns equal entries.
        Assert.Equal([.. world.Log.Entries], world.Log.Entries.ToArray());
    }

    private static string Describe(long number, NodeId? node, TraceEvent traceEvent) =>
        $"{number} {node} {ProtocolSamples.FormatDeep(traceEvent)}";
}
