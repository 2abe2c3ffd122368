// Tests which differences between a saved run and its replay make the run read-only.
using System.Text.Json.Nodes;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Tests.Sessions.Archive;

public sealed class ReplayCheckTests : IDisposable
{
    private readonly ArchiveDatabase _database = ArchiveDatabase.InMemory();
    private readonly RunArchive _archive;
    private readonly SessionTestHarness _harness;
    private readonly StoredRun _saved;
    private readonly string[] _lines;

    public ReplayCheckTests()
    {
        _archive = new RunArchive(_database);
        _harness = new SessionTestHarness(archive: _archive);
        var session = _harness.Runs.Create(ScenarioReader.Require("""
            dynamokv: 1
            name: small
            until: 6s
            workload: { clients: 2, rate: { open: 20/s }, keys: { count: 5 } }
            faults:
              - { id: f, at: 200ms, for: 300ms, crash: { node: B } }
              - { id: p, at: 600ms, for: 200ms, partition: { shape: majority } }
            """), seed: 3);
        session.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(1)));
        session.Controls.Apply(new CrashAction(new NodeId("A"), CrashLoss.Disk));
        session.Controls.AdvanceTo(Instant.After(TimeSpan.FromSeconds(2)));
        _harness.Runs.Close(session.Name);
        _saved = _archive.All().Single();
        _lines = ReadLines();
    }

    public void Dispose()
    {
        _harness.Dispose();
        _database.Dispose();
    }

    [Theory]
    [InlineData("NodeCrashed", "Cause")]
    [InlineData("FaultInjected", "Description")]
    public void Reworded_run_can_be_forked_and_is_saved_with_the_new_wording(string kind, string property)
    {
        Store(Change(kind, what => what[property] = "other words"));

        var run = _harness.Runs.Open(_saved.Id);

        Assert.NotNull(run.Controls);
        Assert.InRange(run.Controls.Fork(40).LastEvent, 40, _saved.Events);
        Assert.Equal(_lines, ReadLines());
        var stored = _archive.Find(_saved.Id)!;
        Assert.Equal(
            (_saved.LogHash, _saved.Recorded, _saved.KeptAt), (stored.LogHash, stored.Recorded, stored.KeptAt));
    }

    [Fact]
    public void Property_that_the_stored_event_lacks_is_not_a_difference()
    {
        Store(Change("BatchCommitted", what => Assert.True(what.Remove("Inputs"))));

        Assert.NotNull(_harness.Runs.Open(_saved.Id).Controls);
    }

    [Theory]
    [InlineData("NodeCrashed", "Loss", "1")]
    [InlineData("BatchCommitted", "Inputs", "999")]
    [InlineData("NodeRestarted", "$kind", "\"NodeResumed\"")]
    [InlineData("FaultInjected", "Fault", "\"g\"")]
    [InlineData("MessageDropped", "Reason", "0")]
    public void Run_with_different_behavior_is_read_only_and_stays_unchanged(string kind, string property, string json)
    {
        var changed = Change(kind, what => what[property] = JsonNode.Parse(json));
        Store(changed);

        var run = _harness.Runs.Open(_saved.Id);

        Assert.Null(run.Controls);
        Assert.Equal(_saved.Events, run.LastEvent);
        Assert.Equal(changed, ReadLines());
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void Events_that_were_not_recorded_are_compared_by_number(int extraEvents, bool isAccepted)
    {
        Store(_lines[..30], _saved.Events + extraEvents);

        Assert.Equal(isAccepted, _harness.Runs.Open(_saved.Id).Controls is not null);
    }

    [Fact]
    public void Refusal_inside_an_event_can_be_reworded_but_not_moved_to_another_operation()
    {
        var finished = _harness.Runs.StoredRuns!.ReadLog(_saved.Id)
            .First(entry => entry.What is TraceEvent.ClientAnswered);
        var original = ((TraceEvent.ClientAnswered)finished.What).Response;
        var stored = LogEntryJson.Serialize(Refuse(original.Operation, "old words"));

        Assert.True(StoredEventMatcher.Matches(stored, Refuse(original.Operation, "new words")));
        Assert.False(StoredEventMatcher.Matches(stored, Refuse(original.Operation with { Number = 999 }, "old words")));

        LogEntry Refuse(OperationId operation, string reason) => finished with
        {
            What = (TraceEvent.ClientAnswered)finished.What with
            {
                Response = new ClientResponse.Refused(operation, original.Coordinator, original.Replicas, reason),
            },
        };
    }

    [Fact]
    public void Every_string_in_an_event_is_known_as_free_text_or_as_data()
    {
        string[] data = ["Address", "Client", "Fault", "Intent", "Rack", "Selector"];
        Type[] bases =
        [
            typeof(TraceEvent), typeof(Message), typeof(ClientRequest), typeof(ClientResponse), typeof(NodeCommand),
            typeof(CommandAnswer),
        ];

        var names = typeof(TraceEvent).Assembly.GetTypes().Where(type => bases.Any(type.IsAssignableTo))
            .SelectMany(type => type.GetProperties())
            .Where(property => property.PropertyType == typeof(string) && property.CanWrite)
            .Select(property => property.Name);

        Assert.Equal(data, names.Except(StoredEventMatcher.FreeTextProperties).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("""{"Number":31,"What":{"$kind":"FromTheFuture"}}""")]
    [InlineData("""{"Number":31,"Wh""")]
    public void Unreadable_event_is_reported(string line)
    {
        Store([.. _lines[..30], line, .. _lines[31..]]);

        var run = _harness.Runs.Open(_saved.Id);

        Assert.Equal(30, run.LastEvent);
        Assert.Contains("event 31 cannot be read", run.Current.Playback.StopReason, StringComparison.Ordinal);
        Assert.Throws<RunReadOnlyException>(() => _harness.Runs.StoredRuns!.ReadLog(_saved.Id).Count());
    }

    [Fact]
    public void Damaged_chunk_is_reported()
    {
        _archive.Save(
            _saved with { LogHash = "other" }, _archive.ScenarioOf(_saved.Id)!,
            [RunLines.Of(1, _lines[..30]), new RunLines(31, 5, [0xFF, 0xFF, 0xFF])]);

        var reason = _harness.Runs.Open(_saved.Id).Current.Playback.StopReason;

        Assert.Contains("event 31 cannot be read", reason, StringComparison.Ordinal);
    }

    private string[] ReadLines() => [.. _archive.LinesOf(_saved.Id).SelectMany(chunk => chunk.Unpack())];

    private string[] Change(string kind, Action<JsonObject> change)
    {
        var entries = _lines.Select(line => JsonNode.Parse(line)!).ToArray();
        var events = entries.Select(entry => entry["What"]!.AsObject()).Where(what => (string?)what["$kind"] == kind);
        Assert.NotEmpty(events);
        events.ToList().ForEach(change);
        return [.. entries.Select(entry => entry.ToJsonString())];
    }

    // Periodic saves produce smaller chunks than a save of the whole log.
    private void Store(string[] lines, long? events = null) => _archive.Save(
        _saved with { LogHash = "other", Events = events ?? _saved.Events }, _archive.ScenarioOf(_saved.Id)!,
        [.. lines.Chunk(100).Select((chunk, index) => RunLines.Of((index * 100) + 1, chunk))]);
}
