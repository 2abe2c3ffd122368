// Tests that each engine outcome maps to the correct HTTP status and problem details.
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.Data;

public sealed class ResponseMappingTests(ScriptedServer server) : IClassFixture<ScriptedServer>
{
    private const string MayBeVisibleWarning = "a later read may return it";

    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");
    private static readonly NodeId C = new("C");
    private static readonly OperationId Operation = new(A, 1);
    private static readonly Participation OneOfThreeAcknowledged = new([A, B, C], [A], [B], [C], 2);
    private static readonly CausalContext EmptyContext = new(VectorClock.Empty, null);

    [Fact]
    public async Task A_quorum_error_lists_only_the_unreachable_replicas()
    {
        var unreachable = new Participation(OneOfThreeAcknowledged.Asked, [], [], [new("C")], 3);

        (await Put(new ClientResponse.QuorumMissed(Operation, A, unreachable, OperationKind.Put, MayBeSeen: false)))
            .AssertProblem(503, "not sent to any replica", "quorum is 3 and C cannot be reached", "smaller r or w");
    }

    [Fact]
    public async Task A_missed_write_quorum_returns_503_and_warns_that_the_write_may_be_visible()
    {
        var reply = (await Put(new ClientResponse.QuorumMissed(Operation, A, OneOfThreeAcknowledged, OperationKind.Put, MayBeSeen: true)))
            .AssertProblem(503, "write quorum", "1 of 2", "No response from C", "failed on B", MayBeVisibleWarning);

        var result = reply["replication_result"];
        Assert.Equal(["A"], result.GetProperty("successful_nodes").GetStrings());
        Assert.Equal(["B"], result.GetProperty("failed_nodes").GetStrings());
        Assert.Equal(["C"], result.GetProperty("silent_nodes").GetStrings());
        Assert.False(result.GetProperty("quorum_achieved").GetBoolean());
        Assert.Equal("1", reply.Headers["Retry-After"]);
    }

    [Fact]
    public async Task A_cluster_smaller_than_the_quorum_returns_503_and_suggests_a_fix() =>
        (await Put(new ClientResponse.QuorumMissed(Operation, A, new Participation([A], [], [], [], 2), OperationKind.Put, MayBeSeen: false)))
            .AssertProblem(503, "quorum requires 2 nodes", "only A", "Start more nodes", "smaller r or w");

    [Fact]
    public async Task A_missed_read_quorum_returns_503_with_the_read_result()
    {
        var reply = (await Get(new ClientResponse.QuorumMissed(Operation, A, OneOfThreeAcknowledged, OperationKind.Get, MayBeSeen: false))).AssertProblem(503, "read quorum");

        Assert.Equal(1, reply["read_result"].GetProperty("nodes_responded").GetInt32());
        Assert.DoesNotContain(MayBeVisibleWarning, reply.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_write_timeout_returns_504_with_an_unknown_outcome() =>
        (await Put(
                new ClientResponse.TimedOut(
                    Operation, A, OneOfThreeAcknowledged, OperationKind.Put, TimeSpan.FromSeconds(1)))).AssertProblem(
            504, "outcome of the write is unknown");

    [Fact]
    public async Task A_coordinator_timeout_error_names_the_coordinator() =>
        (await Put(new ClientResponse.TimedOut(Operation, A, new Participation([A], [], [], [A], 0), OperationKind.Put, TimeSpan.FromSeconds(1))))
            .AssertProblem(504, "1,000 ms. No response from A.", "unknown");

    [Fact]
    public async Task A_timeout_with_no_known_participants_reports_that_no_replica_responded() =>
        (await Put(new ClientResponse.TimedOut(Operation, A, Participation.None, OperationKind.Put, TimeSpan.FromSeconds(1))))
            .AssertProblem(504, "1,000 ms. No replica responded.", "unknown");

    [Fact]
    public async Task A_read_timeout_returns_504_and_suggests_a_retry() =>
        (await Get(new ClientResponse.TimedOut(Operation, A, OneOfThreeAcknowledged, OperationKind.Get, TimeSpan.FromSeconds(1)))).AssertProblem(504, "read failed", "Retry");

    [Fact]
    public async Task Too_many_siblings_returns_409_with_the_count_and_the_limit()
    {
        var reply =
                (await Put(
                    new ClientResponse.TooManySiblings(
                        Operation, A, OneOfThreeAcknowledged, 100, 100, EmptyContext))).AssertProblem(
            409, "100 siblings", "limit is 100");

        Assert.Equal(EmptyContext.Encode(), reply["context"].GetString());
    }

    [Fact]
    public async Task A_conditional_put_on_an_existing_key_returns_412() =>
        (await Put(new ClientResponse.AlreadyExists(Operation, A, OneOfThreeAcknowledged, EmptyContext))).AssertProblem(412, "Nothing was written", "already exists");

    [Fact]
    public async Task An_invalid_request_returns_400_with_the_reason_from_the_engine() =>
        (await Put(new ClientResponse.Refused(Operation, A, OneOfThreeAcknowledged, "W is 9: choose 1 to 3."))).AssertProblem(400, "W is 9: choose 1 to 3.");

    [Fact]
    public async Task A_transient_rejection_returns_503()
    {
        (await Put(RejectionText.NotInCluster(Operation, A, OneOfThreeAcknowledged))).AssertProblem(503, "Node A", "not a member");
        (await Put(RejectionText.RingMismatch(Operation, A, B, OneOfThreeAcknowledged))).AssertProblem(503, "Node A", "to B", "disagree");
    }

    [Fact]
    public async Task A_timeout_during_a_ring_change_mentions_both_replica_sets() =>
        (await Put(new ClientResponse.TimedOut(Operation, A, new Participation([A, B, C], [A, B], [], [C], 2), OperationKind.Put, TimeSpan.FromSeconds(1))))
        .AssertProblem(504, "old and the new replicas", "received: 2.", "No response from C");

    [Fact]
    public async Task An_overloaded_node_returns_503() =>
        (await Get(new ClientResponse.Overloaded(Operation, A, OneOfThreeAcknowledged, 10))).AssertProblem(
            503, "overloaded", "did not start the request", "Retry");

    [Fact]
    public async Task Deleting_a_missing_key_returns_404() =>
        (await Send(HttpMethod.Delete, new ClientResponse.NothingToDelete(Operation, A, OneOfThreeAcknowledged, EmptyContext))).AssertProblem(404, "Key not found");

    [Fact]
    public async Task An_internal_error_returns_500_without_leaking_details()
    {
        var reply = (await Send(HttpMethod.Get, null)).AssertProblem(500, "internal server error");

        Assert.DoesNotContain("secret", reply.Text, StringComparison.Ordinal);
    }

    private Task<BufferedResponse> Put(ClientResponse response) => Send(HttpMethod.Put, response);

    private Task<BufferedResponse> Get(ClientResponse response) => Send(HttpMethod.Get, response);

    private async Task<BufferedResponse> Send(HttpMethod method, ClientResponse? response)
    {
        server.Response = response;
        using var request = new HttpRequestMessage(method, "/api/v1/data/k");
        request.Content = method == HttpMethod.Put ? ServerFixture.CreateTextContent("v", "text/plain") : null;
        using var reply = await server.Client.SendAsync(request);
        return await BufferedResponse.ReadAsync(reply);
    }
}

/// <summary>A test server that returns a preset outcome for every request.</summary>
public sealed class ScriptedServer : ServerFixture, IAsyncLifetime
{
    private readonly SessionTestHarness _harness = new();

    /// <summary>The outcome of the next request, or null to simulate an internal server error.</summary>
    public ClientResponse? Response { get; set; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        var scripted = new ScriptedSession(_harness.Main, _ => Response ?? throw new InvalidOperationException("secret"));
        builder.ConfigureTestServices(services => services.AddSingleton<IRunRegistry>(scripted));
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _harness.Dispose();
    }
}
