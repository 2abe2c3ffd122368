// The log of whole runs: what is read is what was told when it happened.
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Tests.Live;

namespace DynamoKv.Tests.Simulation.Logging;

public sealed class LogOfRunsTests
{
    private const int Steps = 4_000;

    [Slow]
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Every_line_of_a_stormy_run_is_read_as_it_was_told(ulong seed) => AssertRead(SwarmScenario.Create(seed));

    [Fact]
    public void Every_line_of_the_demo_is_read_as_it_was_told() => AssertRead(DemoScenario.Create());

    private static void AssertRead(Scenario scenario)
    {
        using var world = new World(scenario, new MemoryStoreFactory(), new RunOptions());
        var (told, first) = (new List<string>(), world.Log.Entries.Count);
        world.Log.Listener += (number, node, what) => told.Add(Text(number, node, what));
        for (var step = 0; step < Steps && world.Step(); step++)
        {
        }

        Assert.True(told.Count > Steps / 4, $"{told.Count} lines: too little happened.");
        Assert.Equal(told, world.Log.Entries.Skip(first).Select(entry => Text(entry.Number, entry.Node, entry.What)));
        Assert.Equal([.. world.Log.Entries], world.Log.Entries.ToArray()); // read twice
    }

    private static string Text(long number, NodeId? node, TraceEvent what) =>
        $"{number} {node} {KindSamples.Text(what)}";
}
