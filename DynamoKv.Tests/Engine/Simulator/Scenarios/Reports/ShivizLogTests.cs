// Tests that the ShiViz export contains valid vector clocks.
using System.Text.Json;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Tests.Scenarios.Reports;

public sealed class ShivizLogTests
{
    [Slow]
    [Fact]
    public void Run_with_many_faults_exports_valid_ShiViz_vector_clocks()
    {
        using var run = new SimulationRun(SampleScenarios.Parse(SampleScenarios.ComprehensiveScenario).ToScenario(), new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(12)));
        var events = Export(run.Log);

        Assert.True(events.Count > 1000, $"{events.Count} events are too few for a meaningful test.");
        Assert.Equal(["A", "B", "C", "D", "E"], events.Select(one => one.Host).Distinct().Order());
        AssertValidVectorClocks(events);
    }

    [Fact]
    public void Sender_clock_is_merged_only_when_the_message_is_delivered()
    {
        LogEntry[] log =
        [
            CreateEntry(1, "A", new TraceEvent.Started(1, 0)), CreateEntry(2, "B", new TraceEvent.Started(1, 0)),
            CreateEntry(3, "A", new WorldEvent.MessageSent(7, new("A"), new("B"), PingMessage, Instant.Zero)),
            CreateEntry(4, "A", new WorldEvent.MessageSent(8, new("A"), new("B"), PingMessage, null)),
            CreateEntry(5, null, new WorldEvent.MessageDropped(8, new("A"), new("B"), DropReason.Loss)),
            CreateEntry(6, null, new WorldEvent.MessageDuplicated(7, 9, Instant.Zero)), CreateEntry(7, "B", new WorldEvent.MessageDelivered(7, new("A"), new("B"))),
            CreateEntry(8, "B", new WorldEvent.MessageDelivered(9, new("A"), new("B"))),
        ];

        var events = Export(log);

        Assert.Equal(["A1", "B1", "A2", "A3", "B2 A2", "B3 A2"], events.Select(one => string.Join(' ', one.Clock.Select(entry => $"{entry.Key}{entry.Value}"))));
        Assert.Equal("0.000000 s, event 3: sends Ping to B", events[2].Text);
        AssertValidVectorClocks(events);
    }

    private static Message PingMessage { get; } = new Message.Ping();

    // ShiViz rejects a log if a host skips a value of its own counter, or if a clock refers to an event that another
    // host has not reached yet.
    private static void AssertValidVectorClocks(List<(string Text, string Host, Dictionary<string, long> Clock)> events)
    {
        var clocks = new Dictionary<string, Dictionary<string, long>>();
        foreach (var (text, host, clock) in events)
        {
            var before = clocks.GetValueOrDefault(host, []);
            Assert.True(clock[host] == before.GetValueOrDefault(host) + 1, $"'{text}': {host} goes from {before.GetValueOrDefault(host)} to {clock[host]}.");
            Assert.All(before, entry => Assert.True(clock[entry.Key] >= entry.Value, $"'{text}': {host} lost the clock entry {entry.Key} {entry.Value}."));
            Assert.All(clock.Where(entry => entry.Key != host), entry => Assert.True(
                entry.Value <= clocks.GetValueOrDefault(entry.Key, []).GetValueOrDefault(entry.Key),
                $"'{text}': {host} knows {entry.Key} {entry.Value} before that event occurred."));
            clocks[host] = clock;
        }
    }

    private static List<(string Text, string Host, Dictionary<string, long> Clock)> Export(IEnumerable<LogEntry> log)
    {
        using var file = new StringWriter(CultureInfo.InvariantCulture);
        ShivizLog.Write(log, file);
        // The expression, the delimiter and the events, as ShiViz's upload reads them.
        var parts = file.ToString().Split('\n', 3);
        var text = parts[2];
        Assert.Empty(parts[1]);
        var matches = Regex.Matches(text, parts[0].Replace("{.*}", @"\{.*\}", StringComparison.Ordinal));
        Assert.Equal(text.Count(c => c == '\n'), matches.Count * 2);
        return [.. matches.Select(match => (
            match.Groups["event"].Value, match.Groups["host"].Value, JsonSerializer.Deserialize<Dictionary<string, long>>(match.Groups["clock"].Value)!))];
    }

    private static LogEntry CreateEntry(long number, string? node, TraceEvent traceEvent) =>
        new(number, Instant.Zero, node is null ? null : new NodeId(node), 0, traceEvent);
}
