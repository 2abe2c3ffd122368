// Tests filtering the event log and tracing an event back to its causes.
using DynamoKv.Engine.Projections.Entries;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Projections.Entries;

public sealed class EntryFilterTests
{
    [Fact]
    public void Event_subjects_match_the_logged_operation_and_key()
    {
        for (var seed = 1UL; seed <= 4; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(SwarmScenario.Create(seed));
            run.RunUntil(SwarmScenario.End);
            var log = run.Log;
            LogEntry? Find(long number) => number >= 1 && number <= log.Count ? log[(int)number - 1] : null;
            foreach (var entry in log)
            {
                var line = LogLine.Format(entry);
                Assert.Equal(GetJsonProperty(line, "operation"), EventSubject.OperationOf(entry.What)?.ToString());
                Assert.True(EventSubject.KeyOf(entry.What) is not { } key || line.Contains($"\"{key.Text}\"", StringComparison.Ordinal), line);
                Assert.True(Matches(EntryFilter.All, entry, Find));
                Assert.True(entry.Node is not { } node || Matches(new EntryFilter { Node = node }, entry, Find));
            }
        }
    }

    [Fact]
    public void Filtering_by_operation_includes_message_deliveries()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        run.RunFor(50);
        var put = run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(200);
        LogEntry? Find(long number) => number >= 1 && number <= run.Log.Count ? run.Log[(int)number - 1] : null;
        var found = run.Log.Where(entry => Matches(new EntryFilter { Operation = put }, entry, Find)).ToArray();
        var sent = found.Count(entry => entry.What is WorldEvent.MessageSent);
        Assert.Equal(4, sent); // Two replica writes and their acknowledgements.
        Assert.Equal(sent, found.Count(entry => entry.What is WorldEvent.MessageDelivered));
        Assert.Contains(found, entry => entry.What is TraceEvent.ClientAnswered);
    }

    [Fact]
    public void Response_can_be_traced_back_to_its_request()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        run.RunFor(50);
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(200);
        LogEntry? Find(long number) => number >= 1 && number <= run.Log.Count ? run.Log[(int)number - 1] : null;
        var causes = EntryFilter.CausesOf(run.Log.Last(entry => entry.What is TraceEvent.ClientAnswered), Find).ToArray();
        Assert.IsType<TraceEvent.RequestEntered>(causes.First(entry => entry.What is TraceEvent.RequestEntered).What);
        Assert.All(causes.Zip(causes.Skip(1)), pair => Assert.Equal(pair.First.Cause, pair.Second.Number));
        Assert.Equal(0, causes[^1].Cause);
    }

    [Fact]
    public void Text_filter_is_case_insensitive()
    {
        var entry = new LogEntry(1, Instant.Zero, null, 0, new WorldEvent.FaultHealed("cut"));
        Assert.True(new EntryFilter { Text = "FAULT" }.Fits(entry, _ => null, _ => "fault healed cut"));
        Assert.False(new EntryFilter { Text = "crash" }.Fits(entry, _ => null, _ => "fault healed cut"));
    }

    private static bool Matches(EntryFilter filter, LogEntry entry, Func<long, LogEntry?> find) =>
        filter.Fits(entry, find, LogLine.Format);

    // Returns a top-level string property of a JSON log line, or null if the property is absent.
    private static string? GetJsonProperty(string line, string name)
    {
        using var json = System.Text.Json.JsonDocument.Parse(line);
        return json.RootElement.TryGetProperty(name, out var value) ? value.GetString() : null;
    }
}
