// Tests JSON round trips and forward compatibility for the messages that the live view uses.
using System.Text.Json.Nodes;
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Protocol;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Serialization;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class LiveJsonTests
{
    public static TheoryData<string> TraceEvents => GetTypeNames<TraceEvent>();

    public static TheoryData<string> Requests => GetTypeNames<ClientRequest>();

    public static TheoryData<string> Responses => GetTypeNames<ClientResponse>();

    public static TheoryData<string> NodeCommands => GetTypeNames<NodeCommand>();

    public static TheoryData<string> CommandResponses => GetTypeNames<CommandAnswer>();

    [Theory]
    [MemberData(nameof(TraceEvents))]
    public void Every_trace_event_round_trips(string kind) => AssertRoundTrips<TraceEvent>(kind);

    [Theory]
    [MemberData(nameof(Requests))]
    public void Every_request_round_trips(string kind) => AssertRoundTrips<ClientRequest>(kind);

    [Theory]
    [MemberData(nameof(Responses))]
    public void Every_response_round_trips(string kind) => AssertRoundTrips<ClientResponse>(kind);

    [Theory]
    [MemberData(nameof(NodeCommands))]
    public void Every_command_round_trips(string kind) => AssertRoundTrips<NodeCommand>(kind);

    [Theory]
    [MemberData(nameof(CommandResponses))]
    public void Every_command_response_round_trips(string kind) => AssertRoundTrips<CommandAnswer>(kind);

    [Fact]
    public void Message_type_names_are_unique()
    {
        Assert.All(new[] { typeof(TraceEvent), typeof(ClientRequest), typeof(ClientResponse), typeof(NodeCommand), typeof(CommandAnswer) }, root =>
        {
            var kinds = JsonPolymorphism.GetDerivedTypes(root);
            Assert.NotEmpty(kinds);
            Assert.Equal(kinds.Count, kinds.Select(kind => kind.Name).Distinct().Count());
        });
    }

    [Fact]
    public void Skips_and_counts_unknown_event_types()
    {
        var batch = new TraceBatch([new TracedStep(new Instant(1), new TraceEvent.PeerSuspected(N2)), new TracedStep(new Instant(2), new TraceEvent.PeerHeardAgain(N2))], 5, 0);
        var text = Encoding.UTF8.GetString(TraceBatch.Serialize(batch).Span);
        var newer = text.Replace(nameof(TraceEvent.PeerSuspected), "PeerDreamtOf", StringComparison.Ordinal);

        var read = TraceBatch.Deserialize(Encoding.UTF8.GetBytes(newer));

        Assert.Equal((5, 1), (read.Missed, read.Unknown));
        Assert.Equal(new TracedStep(new Instant(2), new TraceEvent.PeerHeardAgain(N2)), Assert.Single(read.Steps));
    }

    [Fact]
    public void Ignores_unknown_properties()
    {
        var json = JsonNode.Parse(LiveJson.Serialize<TraceEvent>(new TraceEvent.PeerSuspected(N2)).Span)!;
        json["Mood"] = "gloomy";
        Assert.Equal(new TraceEvent.PeerSuspected(N2), LiveJson.Deserialize<TraceEvent>(Encoding.UTF8.GetBytes(json.ToJsonString())));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("null")]
    [InlineData("{\"$kind\":\"Nothing\"}")]
    [InlineData("{\"$kind\":\"PeerSuspected\",\"Peer\":\"no good\"}")]
    [InlineData("{\"$kind\":\"VersionsStored\",\"Key\":\"k\",\"Versions\":\"AAAA\",\"Reason\":0}")]
    public void Rejects_malformed_messages(string json)
    {
        var problem = Record.Exception(() => LiveJson.Deserialize<TraceEvent>(Encoding.UTF8.GetBytes(json)));
        Assert.True(problem is System.Text.Json.JsonException or NotSupportedException, problem?.ToString());
    }

    [Fact]
    public async Task Member_state_round_trips_with_its_placement()
    {
        await using var bench = new LiveClusterHarness();
        await bench.SubmitAsync(N1, Put("tea", "green"));
        var snapshot = await bench.GetHost(N2).LookAsync(node => node.Snapshot(), CancellationToken.None);
        var account = MemberReport.FromSnapshot(snapshot, new Instant(5), "It is tired.");

        var read = LiveJson.Deserialize<MemberReport>(LiveJson.Serialize(account));
        var restored = read.ToSnapshot(new RingCache());

        Assert.Equal(ProtocolSamples.FormatDeep(account), ProtocolSamples.FormatDeep(read));
        Assert.Equal(snapshot.Placement!.Current.Tokens, restored.Placement!.Current.Tokens);
        Assert.Equal(snapshot.Placement.Epoch, restored.Placement.Epoch);
        Assert.True(restored.IsMember);
    }

    private static TheoryData<string> GetTypeNames<T>() => [.. JsonPolymorphism.GetDerivedTypes(typeof(T)).Select(kind => kind.Name)];

    private static void AssertRoundTrips<T>(string kind)
        where T : class
    {
        var sample = (T)ProtocolSamples.Create(JsonPolymorphism.GetDerivedTypes(typeof(T)).Single(type => type.Name == kind));
        var read = LiveJson.Deserialize<T>(LiveJson.Serialize(sample));
        Assert.Equal(ProtocolSamples.FormatDeep(sample), ProtocolSamples.FormatDeep(read));
    }
}
