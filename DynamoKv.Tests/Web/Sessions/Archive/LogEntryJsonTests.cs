// Tests that log entries are serialized to JSON without losing data.
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Scenarios;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Tests.Sessions.Archive;

public sealed class LogEntryJsonTests
{
    [Slow]
    [Fact]
    public void Every_log_entry_of_a_complex_run_round_trips_through_json()
    {
        var file = SampleScenarios.Parse(SampleScenarios.ComprehensiveScenario);
        using var run = new SimulationRun(file.ToScenario(5), new MemoryStoreFactory());
        RandomManualActions.ApplyTo(run, 5, attempts: 60);
        run.RunUntil(run.Now + TimeSpan.FromSeconds(12));

        Assert.True(run.Log.Select(entry => entry.What.GetType()).Distinct().Count() > 30);
        Assert.All(run.Log, entry =>
        {
            var read = LogEntryJson.TryDeserialize(LogEntryJson.Serialize(entry));
            Assert.NotNull(read);
            Assert.Equal(LogLine.Format(entry), LogLine.Format(read));
            Assert.Equal((entry.What as WorldEvent.FaultInjected)?.Barriers.Length, (read.What as WorldEvent.FaultInjected)?.Barriers.Length);
        });
    }

    [Theory]
    [InlineData(2.5)]
    [InlineData(3_000)]
    public void A_stored_link_fault_keeps_its_delay_and_loss(double milliseconds)
    {
        var delay = TimeSpan.FromMilliseconds(milliseconds);
        using var run = new SimulationRun(DemoScenario.Create(), new MemoryStoreFactory());
        run.Apply(new LinkAction("bad", new NodeId("B"), null, Latency.Constant(delay), 0.25, 0.1));
        run.RunUntil(run.Now + TimeSpan.FromMilliseconds(100));

        var line = LogEntryJson.Serialize(run.Log.Single(entry => entry.What is WorldEvent.FaultInjected));

        var fault = Assert.IsType<WorldEvent.FaultInjected>(LogEntryJson.TryDeserialize(line)!.What);
        Assert.Equal(new LinkEffect(delay, IsRandom: false, 0.25, 0.1), fault.LinkEffect);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_stored_slowdown_keeps_its_node(bool isDisk)
    {
        var (node, delay) = (new NodeId("B"), Latency.Constant(TimeSpan.FromMilliseconds(5)));
        using var run = new SimulationRun(DemoScenario.Create(), new MemoryStoreFactory());
        run.Apply(isDisk ? new SlowDiskAction("slow", node, delay) : new SlowNodeAction("slow", node, delay));
        run.RunUntil(run.Now + TimeSpan.FromMilliseconds(100));

        var line = LogEntryJson.Serialize(run.Log.Single(entry => entry.What is WorldEvent.FaultInjected));

        var fault = Assert.IsType<WorldEvent.FaultInjected>(LogEntryJson.TryDeserialize(line)!.What);
        Assert.Equal(new NodeEffect.VariableSlowdown(node, isDisk), fault.Effect);
    }

    [Theory]
    [InlineData("{\"Number\":1,\"At\":0,\"What\":{\"$kind\":\"SomethingOfTomorrow\"}}")]
    [InlineData("{\"Number\":1,\"At\":0,\"What\":{\"$ki")]
    public void Read_returns_null_for_an_unknown_event_kind_or_truncated_json(string line) => Assert.Null(LogEntryJson.TryDeserialize(line));
}
