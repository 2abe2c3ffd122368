using DynamoKv.Client;
using DynamoKv.Client.Transport;
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Testing.Transport;
using DynamoKv.Tests.Api.Data;
using DynamoKv.Tests.Testing.Transport;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>Tests how the simulated transport classifies failures, with scripted replies.</summary>
public sealed class SimulatedNodeTransportTests(SimulatedNodeTransportTests.Listener listener)
    : IClassFixture<SimulatedNodeTransportTests.Listener>
{
    private static readonly NodeId A = new("A");
    private static readonly KeyContext AnyKey = KeyContext.Blind("k");
    private static readonly BinaryData AnyValue = BinaryData.FromString("v");
    private static readonly WriteOptions IfPresent = new() { IfMatch = "*" };
    private static readonly Participation Replicas = new([A], [], [], [A], 1);
    private static readonly CausalContext Context = new(VectorClock.Empty, null);
    private static readonly ChannelReply Refused = new ChannelReply.ConnectionRefused();
    private static readonly ChannelReply Broken = new ChannelReply.ConnectionBroken();

    [Theory]
    [InlineData("not sent", "Unavailable")]
    [InlineData("partly stored", "Unknown")]
    [InlineData("overloaded", "Unavailable")]
    [InlineData("no cluster", "Unavailable")]
    [InlineData("ring mismatch", "Unknown")]
    [InlineData("invalid", "InvalidRequest")]
    [InlineData("read timed out", "Timeout")]
    [InlineData("write timed out", "Unknown")]
    [InlineData("siblings", "TooManySiblings")]
    [InlineData("exists", "ConditionFailed")]
    [InlineData("changed", "ConditionFailed")]
    public async Task A_failed_request_is_classified_as_it_is_over_HTTP(string failure, string outcome)
    {
        var server = listener.Server;
        var response = server.Response = CreateFailure(failure);
        using var http = new DynamoKvClient(CreateOptions(server.Client.BaseAddress!), server.Client);
        var (overHttp, simulated) = (new ClientTranscript(http), Connect(_ => new ChannelReply.Responded(response)));

        foreach (var run in new[] { overHttp, simulated })
        {
            await run.PutAsync(AnyKey, AnyValue);
            await run.PutAsync(AnyKey, AnyValue, IfPresent);
            await run.DeleteAsync(AnyKey);
            await run.BatchAsync(new BatchOperation.Put(AnyKey, AnyValue));
            await run.GetAsync(AnyKey.Key);
        }

        Assert.Equal(overHttp.Lines, simulated.Lines);
        Assert.StartsWith($"{outcome} {outcome} {outcome} {outcome} ", simulated.Outcomes, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("k", 1, "InvalidRequest")]
    [InlineData("k", 0, "InvalidRequest")]
    [InlineData("other", 1, "ConditionFailed")]
    public async Task An_envelope_sent_as_text_is_refused_as_it_is_over_HTTP(string key, int writes, string outcome)
    {
        var server = listener.Server;
        var response = server.Response = CreateFailure("exists");
        using var http = new DynamoKvClient(CreateOptions(server.Client.BaseAddress!), server.Client);
        var (overHttp, simulated) = (new ClientTranscript(http), Connect(_ => new ChannelReply.Responded(response)));
        var clock = writes == 0 ? VectorClock.Empty : VectorClock.Empty.Including(new Dot(new(A, 1), writes));
        var token = new CausalContext(clock, null).EncodeFor(Key.Of(key));
        var envelope = BinaryData.FromString($$"""{"value":"v","context":"{{token}}"}""", "text/plain");

        await overHttp.PutAsync(AnyKey, envelope);
        await simulated.PutAsync(AnyKey, envelope);

        Assert.Equal((outcome, outcome), (overHttp.Outcomes, simulated.Outcomes));
    }

    [Theory]
    [InlineData(true, "Unreachable Unreachable Unreachable Unreachable Unreachable Unreachable")]
    [InlineData(false, "ConnectionLost Unknown Unknown ConnectionLost ConnectionLost Unknown")]
    public async Task Only_a_refused_connection_makes_a_write_certainly_unapplied(bool isRefused, string outcomes)
    {
        var run = Connect(_ => isRefused ? Refused : Broken);

        await run.GetAsync(AnyKey.Key);
        await run.PutAsync(AnyKey, AnyValue);
        await run.DeleteAsync(AnyKey, IfPresent);
        await run.ListAsync("");
        await run.BatchAsync(new BatchOperation.Get(AnyKey.Key));
        await run.BatchAsync(new BatchOperation.Put(AnyKey, AnyValue));

        Assert.Equal(outcomes, run.Outcomes);
    }

    [Fact]
    public async Task A_batch_loses_every_result_after_a_broken_connection()
    {
        var missing = new ChannelReply.Responded(new ClientResponse.NothingToDelete(default, A, Replicas, Context));
        var run = Connect(request => request!.Key.Text == "b" ? Broken : missing);

        await run.BatchAsync([.. "abc".Select(key => new BatchOperation.Delete(KeyContext.Blind($"{key}")))]);

        Assert.Equal("NotFound Unknown Unknown", run.Outcomes);
    }

    [Theory]
    [InlineData(1, "Keys:3")]
    [InlineData(2, "Unavailable")]
    public async Task A_listing_has_every_page_or_fails(int neededCount, string outcome)
    {
        var pages = new Queue<ListedKeys>([new(["a", "b"], "b"), new(["c"], null)]);
        var run = Connect(_ => new ChannelReply.Scanned(pages.Dequeue(), 1, neededCount));

        await run.ListAsync("");

        Assert.Equal(outcome, run.Outcomes);
    }

    private static ClientResponse CreateFailure(string failure) => failure switch
    {
        "not sent" => new ClientResponse.QuorumMissed(default, A, Replicas, OperationKind.Put, MayBeSeen: false),
        "partly stored" => new ClientResponse.QuorumMissed(default, A, Replicas, OperationKind.Put, MayBeSeen: true),
        "overloaded" => new ClientResponse.Overloaded(default, A, Replicas, 1),
        "no cluster" => RejectionText.NotInCluster(default, A, Replicas),
        "ring mismatch" => RejectionText.RingMismatch(default, A, A, Replicas),
        "invalid" => new ClientResponse.Refused(default, A, Replicas, "The request is invalid."),
        "read timed out" => new ClientResponse.TimedOut(default, A, Replicas, OperationKind.Get, TimeSpan.Zero),
        "write timed out" => new ClientResponse.TimedOut(default, A, Replicas, OperationKind.Put, TimeSpan.Zero),
        "siblings" => new ClientResponse.TooManySiblings(default, A, Replicas, 100, 100, Context),
        "exists" => new ClientResponse.AlreadyExists(default, A, Replicas, Context),
        _ => new ClientResponse.Changed(default, A, Replicas, Context),
    };

    private static DynamoKvClientOptions CreateOptions(Uri node) =>
        new() { Nodes = { node }, AttemptTimeout = TimeSpan.FromMinutes(2), Retry = { MaxAttempts = 1 } };

    private static ClientTranscript Connect(Func<ClientRequest?, ChannelReply> reply) => new(new DynamoKvClient(
        CreateOptions(SimulatedAddresses.Of(A)),
        new SimulatedNodeTransport("ann", new Channel(reply)),
        new NoJitter()));

    /// <summary>A scripted server on a real port, because the in-memory server rejects the client's URLs.</summary>
    public sealed class Listener : IAsyncDisposable
    {
        public Listener()
        {
            Server.UseKestrel(0);
            Server.StartServer();
        }

        public ScriptedServer Server { get; } = new();

        public ValueTask DisposeAsync() => Server.DisposeAsync();
    }

    private sealed class NoJitter : Random
    {
        public override double NextDouble() => 0;
    }

    /// <summary>Replies immediately. The request is null for a scan.</summary>
    private sealed class Channel(Func<ClientRequest?, ChannelReply> reply) : IRequestChannel
    {
        public ImmutableArray<NodeId> Nodes => [A];

        public NodeOptions Options { get; } = new();

        public Instant Now => Instant.Zero;

        public Task<ChannelReply> SendAsync(
            string client,
            NodeId node,
            ClientRequest request,
            bool isConditionCheck,
            CancellationToken cancellationToken) => Task.FromResult(reply(request));

        public Placement? FindPlacement(NodeId node) => null;

        public Task<Placement?> FetchPlacementAsync(string client, NodeId node) => throw new NotSupportedException();

        public Task<bool> ProbeAsync(string client, NodeId node) => throw new NotSupportedException();

        public bool EndAtCheck(string client, NodeId node, ConditionalWriteSteps steps) => false;

        public Task<ChannelReply> ScanAsync(
            string client, NodeId node, string prefix, Key? after, CancellationToken cancellationToken) =>
            Task.FromResult(reply(null));
    }
}
