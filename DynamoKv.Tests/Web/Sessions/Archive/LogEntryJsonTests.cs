// Tests that log entries are serialized to JSON without losing data.
using System.Text.Json.Nodes;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Scenarios;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Tests.Sessions.Archive;

public sealed class LogEntryJsonTests
{
    private static readonly NodeId B = new("B");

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
    public void A_stored_slowdown_keeps_its_node_and_delay(bool isDisk)
    {
        var (node, delay) = (new NodeId("B"), Latency.Constant(TimeSpan.FromMilliseconds(5)));
        using var run = new SimulationRun(DemoScenario.Create(), new MemoryStoreFactory());
        run.Apply(isDisk ? new SlowDiskAction("slow", node, delay) : new SlowNodeAction("slow", node, delay));
        run.RunUntil(run.Now + TimeSpan.FromMilliseconds(100));

        var line = LogEntryJson.Serialize(run.Log.Single(entry => entry.What is WorldEvent.FaultInjected));

        var fault = Assert.IsType<WorldEvent.FaultInjected>(LogEntryJson.TryDeserialize(line)!.What);
        Assert.Equal(new NodeEffect.Slowdown(node, TimeSpan.FromMilliseconds(5), isDisk), fault.Effect);
    }

    [Fact]
    public void A_stored_fault_keeps_its_effect_whatever_its_description()
    {
        NodeEffect[] effects =
        [
            new NodeEffect.FullDisk(B), new NodeEffect.VariableSlowdown(B, IsDisk: true),
            new NodeEffect.MultipliedServiceTime(B, "twice"), new NodeEffect.ClockSkew(B, TimeSpan.FromSeconds(-2), 50),
        ];

        Assert.All(effects, effect => Assert.Equal(
            effect, Reread(new WorldEvent.FaultInjected("x", "a slow node A: 5ms") { Effect = effect }).Effect));
    }

    [Fact]
    public void A_fault_stored_without_its_effect_gets_it_from_the_description()
    {
        var slow = new WorldEvent.FaultInjected("x", "a slow disk at B: { dist: constant, value: 5ms } more a commit");
        var link = new WorldEvent.FaultInjected(
            "x", "a bad link from B to anyone: delay { dist: constant, value: 3s }, loss 0.25, duplicates 0.1");

        Assert.Equal(new NodeEffect.VariableSlowdown(B, IsDisk: true), Reread(slow).Effect);
        Assert.Equal(
            new LinkEffect(TimeSpan.FromSeconds(3), IsRandom: false, 0.25, 0.1),
            Reread(link with { Link = new BadLink(B, null) }).LinkEffect);
    }

    [Fact]
    public void A_stored_rejection_keeps_its_code()
    {
        var refused = RejectionText.NotInCluster(new OperationId(B, 1), B, Participation.None);

        var read = (ClientResponse.Refused)Reread(new TraceEvent.ClientAnswered(refused)).Response;

        Assert.Equal((RejectionCode.NotInCluster, refused.Reason), (read.Code, read.Reason));
    }

    [Theory]
    [InlineData("B belongs to no cluster yet: join it to one first, or ask a member.", true)]
    [InlineData("A took B for a replica of this key and their rings disagree: try again in a moment.", true)]
    [InlineData("w is 4: use 1 to 3.", false)]
    public void A_rejection_stored_without_its_code_gets_it_from_the_reason(string reason, bool isTransient)
    {
        var refused = new ClientResponse.Refused(new OperationId(B, 1), B, Participation.None, reason);
        var line = JsonNode.Parse(Serialize(new TraceEvent.ClientAnswered(refused)))!;
        Assert.True(line["What"]!["Response"]!.AsObject().Remove("Code"));

        var read = (TraceEvent.ClientAnswered)LogEntryJson.TryDeserialize(line.ToJsonString())!.What;

        Assert.Equal(isTransient, Assert.IsType<ClientResponse.Refused>(read.Response).IsTransient);
    }

    [Theory]
    [InlineData("{\"Number\":1,\"At\":0,\"What\":{\"$kind\":\"SomethingOfTomorrow\"}}")]
    [InlineData("{\"Number\":1,\"At\":0,\"What\":{\"$ki")]
    public void Read_returns_null_for_an_unknown_event_kind_or_truncated_json(string line) => Assert.Null(LogEntryJson.TryDeserialize(line));

    private static string Serialize(TraceEvent what) => LogEntryJson.Serialize(new LogEntry(1, Instant.Zero, null, 0, what));

    private static T Reread<T>(T what)
        where T : TraceEvent => Assert.IsType<T>(LogEntryJson.TryDeserialize(Serialize(what))!.What);
}
