using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Tests.Released;

/// <summary>Reads the events that released versions recorded in their archives.</summary>
public sealed class ReleasedEventTests
{
    public static TheoryData<string> Archives => ReleasedFiles.GetCommitsWithFile("archive.db");

    public static TheoryData<string> ProductionArchives => ReleasedFiles.GetCommitsWithFile("production.db");

    [Theory]
    [MemberData(nameof(Archives))]
    public void Reads_every_event_of_every_run(string commit) => AssertEveryEventIsRead(commit, "archive.db");

    [Theory]
    [MemberData(nameof(ProductionArchives))]
    public void Reads_every_event_of_a_production_run(string commit) => AssertEveryEventIsRead(commit, "production.db");

    [Fact]
    public void Reads_the_preloaded_keys()
    {
        var events = ReadRuns("d2f2eac4c", "production.db").Single(run => run.Stored.Name != "main").Events;

        var preloaded = events.OfType<TraceEvent.VersionsStored>().Where(row => row.Reason == StoreReason.Preloaded);
        Assert.Equal([3, 3, 3, 3, 3], preloaded.CountBy(row => row.Key).Select(replicas => replicas.Value));
    }

    [Theory]
    [InlineData("e3651c05c")]
    [InlineData("d2f2eac4c")]
    public void Reads_the_effects_of_clock_slow_and_link_faults(string commit)
    {
        var faults = ReadMainRun(commit).OfType<WorldEvent.FaultInjected>().ToDictionary(fault => fault.Fault);

        var skew = new NodeEffect.ClockSkew(new NodeId("B"), TimeSpan.FromMilliseconds(-250), 500);
        Assert.Equal(skew, faults["skew"].Effect);
        Assert.True(faults["slow"].Effect is NodeEffect.Slow { Node.Value: "C", IsDisk: false });
        Assert.Equal(new NodeEffect.VariableSlowdown(new NodeId("D"), IsDisk: false), faults["vary"].Effect);
        Assert.Equal(new NodeEffect.VariableSlowdown(new NodeId("E"), IsDisk: true), faults["disk"].Effect);
        Assert.Equal(new LinkEffect(TimeSpan.FromMilliseconds(30), false, 0.1, 0.05), faults["link"].LinkEffect);
    }

    [Theory]
    [InlineData("e3651c05c")]
    [InlineData("d2f2eac4c")]
    public void Reads_a_refused_request(string commit)
    {
        var responses = ReadMainRun(commit).OfType<TraceEvent.ClientAnswered>().Select(answer => answer.Response);

        var refused = Assert.Single(responses.OfType<ClientResponse.Refused>());
        Assert.Equal(new NodeId("D"), refused.Coordinator);
        Assert.Contains("another run", refused.Reason, StringComparison.Ordinal);
    }

    private static void AssertEveryEventIsRead(string commit, string kind)
    {
        var runs = ReadRuns(commit, kind);

        Assert.NotEmpty(runs);
        Assert.All(runs, run =>
        {
            Assert.Equal(run.Stored.Recorded, run.Events.Count);
            Assert.DoesNotContain(null, run.Events);
        });
    }

    private static List<TraceEvent?> ReadMainRun(string commit) =>
        ReadRuns(commit, "archive.db").Single(run => run.Stored.Name == "main").Events;

    private static List<(StoredRun Stored, List<TraceEvent?> Events)> ReadRuns(string commit, string kind)
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack(commit, folder.Path, kind);
        using var database = ArchiveDatabase.Open(folder.Path);
        var archive = new RunArchive(database);
        return [.. archive.All().Select(run => (run, ReadEvents(run.Id)))];

        List<TraceEvent?> ReadEvents(long id) =>
        [
            .. archive.LinesOf(id).SelectMany(chunk => chunk.Unpack())
                .Select(line => LogEntryJson.TryDeserialize(line)?.What),
        ];
    }
}
