using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Listings;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Cli.Admin.Backups;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Live.Faults;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Recordings;
using DynamoKv.Web.Sessions.Serialization;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Devices;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Shared.Preferences;

namespace DynamoKv.Tests.Released;

/// <summary>Pins the JSON names, subtype names and enum members that are stored, or sent to another node.</summary>
/// <remarks>
/// Each line of <c>stored-names.txt</c> has a path through the JSON and the names at that place. A subtype's
/// discriminator starts with <c>$</c>. A type that several paths reach is listed once.
/// </remarks>
public sealed class StoredNameTests
{
    private const string ListPath = "DynamoKv.Tests/Web/Released/stored-names.txt";
    private const string RewriteCommand = "DYNAMOKV_REWRITE=1 dotnet test --filter StoredNameTests";

    [Fact]
    public void Stored_and_sent_names_match_the_list()
    {
        var (file, roots) = (Repository.GetPath(ListPath), ListRoots().ToDictionary());

        var lost = File.ReadLines(file).Select(line => line.Split(' '))
            .SelectMany(words => words[1..].Select(name => $"{words[0]}/{name}"))
            .Where(path => JsonShape.Find(roots, path) is null).ToList();

        Assert.True(lost.Count == 0, $"""
            These names are no longer written or read:
            {string.Join('\n', lost)}
            Stored files and nodes of the last release still use them. A lost property reads as empty, a lost subtype
            makes its event unreadable, and a renumbered enum member reads as another member. Restore the name or the
            number, or keep it with [JsonPropertyName] or [JsonInclude]. If a tested migration reads the old form, or
            nothing needs it, delete the name from {ListPath} by hand.
            """);

        var lines = JsonShape.Describe(roots);
        if (Environment.GetEnvironmentVariable("DYNAMOKV_REWRITE") == "1")
        {
            File.WriteAllText(file, string.Join('\n', lines) + "\n");
        }

        Assert.True(lines.SequenceEqual(File.ReadLines(file)), $"{ListPath} lacks new names. Run: {RewriteCommand}");
    }

    [Fact]
    public void Lists_only_the_names_that_are_both_written_and_read()
    {
        var lines = JsonShape.Describe(new() { ["root"] = Shape<Sample[]>(JsonSerializerOptions.Default) });

        Assert.Equal(["root Included Kinds Old", "root/Kinds Local=2 Unspecified=0 Utc=1"], lines);
    }

    private static IEnumerable<(string, JsonShape)> ListRoots() =>
        [.. ListRunRoots(), .. ListResultRoots(), .. ListPeerRoots(), .. ListTeachingRoots()];

    private static IEnumerable<(string, JsonShape)> ListRunRoots() =>
    [
        ("event", Shape<TraceEvent>(LogEntryJson.Options)),
        ("log", Shape<LogEntry>(LogEntryJson.Options)),
        ("recording-header", Shape<RecordingHeader>(LogEntryJson.Options)),
        ("recording-summary", Shape<RecordingSummary>(LogEntryJson.Options)),
        ("recording-operation", Shape<RecordingOperation>(LogEntryJson.Options)),
        ("run-verdict", Shape<AssertionVerdict>(GetOptions(typeof(RunArchive)))),
        ("run-figures", Shape<RunMetrics>(GetOptions(typeof(RunArchive)))),
        ("view-settings", Shape<ViewSettings>(GetOptions(typeof(ViewSettings)))),
    ];

    private static IEnumerable<(string, JsonShape)> ListResultRoots() =>
    [
        ("sweep-run", Shape<SweepRun>(JsonSerializerOptions.Default)),
        ("result", Shape<RunRecord>(RunJson.Default.Options)),
        ("baseline", Shape<BaselineRecord>(BaselineJson.Default.Options)),
        ("experiment-kind", Shape<ExperimentKind>(JsonSerializerOptions.Default)),
        ("experiment-state", Shape<ExperimentState>(JsonSerializerOptions.Default)),
        ("experiment-size", Shape<ExperimentSize>(JsonSerializerOptions.Default)),
        .. ListPrivateRecords("published", typeof(ExperimentMetrics), JsonSerializerOptions.Default),
    ];

    private static IEnumerable<(string, JsonShape)> ListPeerRoots() =>
    [
        ("reply", Shape<PeerReply<bool>>(LiveJson.Options)),
        (PeerRpcMethods.Report, Shape<MemberReport>(LiveJson.Options)),
        (PeerRpcMethods.Host, Shape<HostReport>(LiveJson.Options)),
        (PeerRpcMethods.Hints, Shape<TargetHintSummary>(LiveJson.Options)),
        (PeerRpcMethods.Storage, Shape<NodeStorageInfo>(LiveJson.Options)),
        (PeerRpcMethods.Trace, Shape<TraceEvent>(LiveJson.Options)),
        .. ListCall<RowQuery, RowPage>(PeerRpcMethods.Rows),
        .. ListCall<PeerKeyRequest, NodeKeyState>(PeerRpcMethods.KeyState),
        .. ListCall<PeerMerkleRequest, PeerMerkleResponse>(PeerRpcMethods.Merkle),
        .. ListCall<ClientRequest, ClientResponse>(PeerRpcMethods.Request),
        .. ListCall<NodeCommand, CommandAnswer>(PeerRpcMethods.Command),
        .. ListCall<PeerFaultRequest, PeerFaultResponse>(PeerRpcMethods.Fault),
        .. ListPrivateRecords("trace-batch", typeof(TraceBatch), LiveJson.Options),
        ("join", Shape<JoinRequest>(JoinJsonContext.Default.Options)),
        ("join-reply", Shape<JoinResponse>(JoinJsonContext.Default.Options)),
        ("operation-details", Shape<OperationDetails>(GetOptions(typeof(OperationDetails)))),
        ("backup-set", Shape<BackupManifest>(GetOptions(typeof(BackupManifest)))),
    ];

    private static IEnumerable<(string, JsonShape)> ListTeachingRoots() =>
    [
        .. ListPrivateRecords("class", typeof(ClassRecords), GetOptions(typeof(ClassRecords))),
        ("class-slide", Shape<SlideRecord>(GetOptions(typeof(ClassRecords)))),
        ("class-step", Shape<StepResult>(GetOptions(typeof(ClassRecords)))),
        .. ListPrivateRecords("class", typeof(StoredClassRuns), GetOptions(typeof(ClassRecords))),
        ("class-membership", Shape<ClassMembership>(JsonSerializerOptions.Default)),
        ("progress-link", Shape<PortableProgress>(ProgressLinkJsonContext.Default.Options)),
        ("saved-lesson", Shape<SavedLessonState>(SavedLessonJsonContext.Default.Options)),
        ("lesson-figure", Shape<FigureKind>(JsonSerializerOptions.Default)),
    ];

    private static JsonShape Shape<T>(JsonSerializerOptions options) => new(typeof(T), options);

    private static IEnumerable<(string, JsonShape)> ListCall<TRequest, TReply>(string method) =>
        [(method, Shape<TRequest>(LiveJson.Options)), ($"{method}-reply", Shape<TReply>(LiveJson.Options))];

    // A record's C# name is not stored, so its first two JSON names identify it.
    private static IEnumerable<(string, JsonShape)> ListPrivateRecords(
        string prefix, Type owner, JsonSerializerOptions options) =>
        JsonShape.ListPrivateRecords(owner).Select(type => new JsonShape(type, options))
            .Select(shape => ($"{prefix}({string.Join(',', shape.ListMembers().Keys.Take(2))})", shape));

    private static JsonSerializerOptions GetOptions(Type owner)
    {
        var options = owner.GetFields(BindingFlags.Static | BindingFlags.NonPublic)
            .Select(field => field.GetValue(null)).OfType<JsonSerializerOptions>().Single();
        options.MakeReadOnly(populateMissingResolver: true);
        return options;
    }

    private sealed record Sample(List<DateTimeKind?> Kinds, [property: JsonPropertyName("Old")] int Renamed)
    {
        public int NotRead { get; internal init; }

        internal int NotWritten { get; init; }

        [JsonInclude]
        internal int Included { get; init; }
    }
}
