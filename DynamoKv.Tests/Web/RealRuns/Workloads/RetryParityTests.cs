using DynamoKv.Client;
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Testing.Transport;
using DynamoKv.Tests.Client.Transport;
using DynamoKv.Tests.Testing.Transport;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Tests.RealRuns.Workloads;

/// <summary>
/// Checks the .NET client, the simulated clients and the clients of a real run against one table of responses.
/// </summary>
public sealed class RetryParityTests(SimulatedNodeTransportTests.Listener listener)
    : IClassFixture<SimulatedNodeTransportTests.Listener>
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");
    private static readonly OperationId Operation = new(A, 1);
    private static readonly Participation Replicas = new([A], [], [], [A], 1);
    private static readonly CausalContext Context = new(VectorClock.Empty, null);

    /// <summary>The kind of request, how its first attempt fails, and whether it is retried.</summary>
    public static TheoryData<string, string, bool> Failures { get; } = new()
    {
        { "get", "no quorum", true },
        { "get", "timed out", true },
        { "get", "overloaded", true },
        { "get", "no cluster", true },
        { "get", "ring mismatch", true },
        { "get", "invalid", false },
        { "get", "connection refused", true },
        { "get", "connection broken", true },
        { "get", "silence", true },
        { "put", "no quorum", true },
        { "put", "partly stored", false },
        { "put", "timed out", false },
        { "put", "overloaded", true },
        { "put", "no cluster", true },
        { "put", "ring mismatch", false },
        { "put", "invalid", false },
        { "put", "siblings", false },
        { "put", "exists", false },
        { "put", "changed", false },
        { "put", "connection refused", true },
        { "put", "connection broken", false },
        { "put", "silence", false },
        { "delete", "no quorum", true },
        { "delete", "timed out", false },
        { "delete", "silence", false },
    };

    [Theory]
    [MemberData(nameof(Failures))]
    public async Task The_client_library_fails_over(string kind, string failure, bool isRetried)
    {
        var channel = new FailingChannel(failure);
        var options = new DynamoKvClientOptions
        {
            Nodes = { SimulatedAddresses.Of(A), SimulatedAddresses.Of(B) },
            Retry = { MaxAttempts = 2 },
        };
        using var client = new DynamoKvClient(options, new SimulatedNodeTransport("ann", channel), new FirstNode());
        var run = new ClientTranscript(client);

        Task call = kind switch
        {
            "get" => run.GetAsync("k"),
            "put" => run.PutAsync(KeyContext.Blind("k"), "milk"),
            _ => run.DeleteAsync(KeyContext.Blind("k")),
        };
        await call;

        Assert.Equal(isRetried ? "A B" : "A", string.Join(' ', channel.Contacted));
    }

    [Theory]
    [MemberData(nameof(Failures))]
    public void A_simulated_client_fails_over(string kind, string failure, bool isRetried)
    {
        // The host supplies only the time, because it never delivers a request.
        var harness = CreateHarness(kind, result: null);
        var clients = harness.Host.Clients;
        while (harness.Sent.Count == 0)
        {
            harness.Host.RunNext(harness.Host.NextDue!.Value);
        }

        var request = harness.Sent[0];
        if (CreateResponse(request.Kind, failure) is { } response)
        {
            Assert.True(clients.TryHandleResponse(response));
        }
        else if (failure == "connection refused")
        {
            clients.OnRequestRejected(request.Operation, TimeSpan.Zero);
        }
        else if (failure == "connection broken")
        {
            clients.BreakConnection(request.Operation);
        }

        Assert.Equal(isRetried ? "A B" : "A", string.Join(' ', harness.Run().Select(attempt => attempt.Entry)));
    }

    [Theory]
    [MemberData(nameof(Failures))]
    public async Task A_client_of_a_real_run_fails_over(string kind, string failure, bool isRetried)
    {
        var request = CreateHarness(kind, result: null).Run()[0].Request;
        var result = failure switch
        {
            "connection refused" => SendResult.NotAccepted,
            "connection broken" => SendResult.ConnectionBroken,
            _ => null,
        };
        if (CreateResponse(request.Kind, failure) is { } response)
        {
            listener.Server.Response = response;
            using var http = new NodeRequestClient(_ => listener.Server.Client.BaseAddress!);
            result = await http.SendAsync(request, TestContext.Current.CancellationToken);
        }

        var attempts = CreateHarness(kind, result).Run();

        Assert.Equal(isRetried ? "A B" : "A", string.Join(' ', attempts.Select(attempt => attempt.Entry)));
    }

    private static ClientHostHarness CreateHarness(string kind, SendResult? result)
    {
        var fields = kind == "put" ? "key: k, value: milk" : "key: k";
        var file = ClientHostHarness.Parse($$"""
            workload:
              retry: { max: 1, policy: dotnet_client }
              script:
                - { at: 1s, id: s1, client: ann, via: A, {{kind}}: { {{fields}} } }
            """);
        return new ClientHostHarness(file) { Respond = _ => result };
    }

    private static ClientResponse? CreateResponse(OperationKind kind, string failure) => failure switch
    {
        "no quorum" => new ClientResponse.QuorumMissed(Operation, A, Replicas, kind, MayBeSeen: false),
        "partly stored" => new ClientResponse.QuorumMissed(Operation, A, Replicas, kind, MayBeSeen: true),
        "timed out" => new ClientResponse.TimedOut(Operation, A, Replicas, kind, TimeSpan.Zero),
        "overloaded" => new ClientResponse.Overloaded(Operation, A, Replicas, 1),
        "no cluster" => RejectionText.NotInCluster(Operation, A, Replicas),
        "ring mismatch" => RejectionText.RingMismatch(Operation, A, B, Replicas),
        "invalid" => new ClientResponse.Refused(Operation, A, Replicas, "The request is invalid."),
        "siblings" => new ClientResponse.TooManySiblings(Operation, A, Replicas, 100, 100, Context),
        "exists" => new ClientResponse.AlreadyExists(Operation, A, Replicas, Context),
        "changed" => new ClientResponse.Changed(Operation, A, Replicas, Context),
        _ => null,
    };

    private sealed class FirstNode : Random
    {
        public override double NextDouble() => 0;
    }

    /// <summary>Fails every request in the same way.</summary>
    private sealed class FailingChannel(string failure) : IRequestChannel
    {
        public List<NodeId> Contacted { get; } = [];

        public ImmutableArray<NodeId> Nodes => [A, B];

        public NodeOptions Options { get; } = new();

        public Instant Now => Instant.Zero;

        public Task<ChannelReply> SendAsync(
            string client,
            NodeId node,
            ClientRequest request,
            bool isConditionCheck,
            CancellationToken cancellationToken)
        {
            Contacted.Add(node);
            return Task.FromResult<ChannelReply>(failure switch
            {
                "connection refused" => new ChannelReply.ConnectionRefused(),
                "connection broken" => new ChannelReply.ConnectionBroken(),
                "silence" => throw new OperationCanceledException("The attempt timed out."),
                _ => new ChannelReply.Responded(CreateResponse(request.Kind, failure)!),
            });
        }

        public Placement? FindPlacement(NodeId node) => null;

        public Task<Placement?> FetchPlacementAsync(string client, NodeId node) => throw new NotSupportedException();

        public Task<bool> ProbeAsync(string client, NodeId node) => throw new NotSupportedException();

        public bool EndAtCheck(string client, NodeId node, ConditionalWriteSteps steps) => false;

        public Task<ChannelReply> ScanAsync(
            string client, NodeId node, string prefix, Key? after, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }
}
