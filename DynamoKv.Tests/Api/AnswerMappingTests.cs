// Each outcome of the engine has its own status.
using DynamoKv.Tests.Sessions;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api;

public sealed class AnswerMappingTests(ScriptedServer server) : IClassFixture<ScriptedServer>
{
    private const string MayBeSeenWarning = "a later read may return it";

    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");
    private static readonly NodeId C = new("C");
    private static readonly OperationId Operation = new(A, 1);
    private static readonly Participation OneOfThree = new([A, B, C], [A], [B], [C], 2);
    private static readonly CausalContext Nothing = new(VectorClock.Empty, null);

    [Fact]
    public async Task A_quorum_that_could_not_be_reached_does_not_blame_those_who_were_not_asked()
    {
        var hopeless = new Participation(OneOfThree.Asked, [], [], [new("C")], 3);

        (await Put(new ClientResponse.QuorumMissed(Operation, A, hopeless, OperationKind.Put, MayBeSeen: false)))
            .IsProblem(503, "not sent to any replica", "quorum is 3 and C cannot be reached", "smaller r or w");
    }

    [Fact]
    public async Task A_missed_write_quorum_that_may_be_seen_is_503_and_says_so()
    {
        var reply = (await Put(new ClientResponse.QuorumMissed(Operation, A, OneOfThree, OperationKind.Put, MayBeSeen: true)))
            .IsProblem(503, "write quorum", "1 of 2", "No response from C", "failed on B", MayBeSeenWarning);

        var result = reply["replication_result"];
        Assert.Equal(["A"], result.GetProperty("successful_nodes").Texts());
        Assert.Equal(["B"], result.GetProperty("failed_nodes").Texts());
        Assert.Equal(["C"], result.GetProperty("silent_nodes").Texts());
        Assert.False(result.GetProperty("quorum_achieved").GetBoolean());
        Assert.Equal("1", reply.Headers["Retry-After"]);
    }

    [Fact]
    public async Task Where_a_cluster_has_fewer_nodes_than_have_to_answer_it_says_what_to_do() =>
        (await Put(new ClientResponse.QuorumMissed(Operation, A, new Participation([A], [], [], [], 2), OperationKind.Put, MayBeSeen: false)))
            .IsProblem(503, "quorum requires 2 nodes", "only A", "Start more nodes", "smaller r or w");

    [Fact]
    public async Task A_missed_read_quorum_is_503_with_the_read_result()
    {
        var reply = (await Get(new ClientResponse.QuorumMissed(Operation, A, OneOfThree, OperationKind.Get, MayBeSeen: false))).IsProblem(503, "read quorum");

        Assert.Equal(1, reply["read_result"].GetProperty("nodes_responded").GetInt32());
        Assert.DoesNotContain(MayBeSeenWarning, reply.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_write_that_timed_out_is_504_with_an_unknown_outcome() =>
        (await Put(new ClientResponse.TimedOut(Operation, A, OneOfThree, OperationKind.Put, TimeSpan.FromSeconds(1)))).IsProblem(504, "outcome of the write is unknown");

    [Fact]
    public async Task Where_no_coordinator_answered_no_number_is_told_that_nobody_knows() =>
        (await Put(new ClientResponse.TimedOut(Operation, A, new Participation([A], [], [], [A], 0), OperationKind.Put, TimeSpan.FromSeconds(1))))
            .IsProblem(504, "1,000 ms. No response from A.", "unknown");

    [Fact]
    public async Task Where_no_node_is_known_to_have_been_asked_the_answer_says_that_nobody_answered() =>
        (await Put(new ClientResponse.TimedOut(Operation, A, Participation.None, OperationKind.Put, TimeSpan.FromSeconds(1))))
            .IsProblem(504, "1,000 ms. No replica responded.", "unknown");

    [Fact]
    public async Task A_read_that_timed_out_is_504_and_may_be_tried_again() =>
        (await Get(new ClientResponse.TimedOut(Operation, A, OneOfThree, OperationKind.Get, TimeSpan.FromSeconds(1)))).IsProblem(504, "read failed", "Retry");

    [Fact]
    public async Task Too_many_siblings_are_409_with_the_context_to_merge_with()
    {
        var reply = (await Put(new ClientResponse.TooManySiblings(Operation, A, OneOfThree, 100, 100, Nothing))).IsProblem(409, "100 siblings", "limit is 100");

        Assert.Equal(Nothing.Encode(), reply["context"].GetString());
    }

    [Fact]
    public async Task A_value_that_exists_is_412() =>
        (await Put(new ClientResponse.AlreadyExists(Operation, A, OneOfThree, Nothing))).IsProblem(412, "Nothing was written", "already exists");

    [Fact]
    public async Task A_refused_request_is_400_with_the_engines_reason() =>
        (await Put(new ClientResponse.Refused(Operation, A, OneOfThree, "W is 9: choose 1 to 3."))).IsProblem(400, "W is 9: choose 1 to 3.");

    [Fact]
    public async Task A_refusal_that_is_no_fault_of_the_request_is_503()
    {
        (await Put(new ClientResponse.Refused(Operation, A, OneOfThree, PassingRefusal.OfStranger(A)))).IsProblem(503, "Node A", "not a member");
        (await Put(new ClientResponse.Refused(Operation, A, OneOfThree, PassingRefusal.OfOtherRing(A, B)))).IsProblem(503, "Node A", "to B", "disagree");
    }

    [Fact]
    public async Task Enough_answers_that_were_not_the_right_ones_are_not_told_as_two_of_two() =>
        (await Put(new ClientResponse.TimedOut(Operation, A, new Participation([A, B, C], [A, B], [], [C], 2), OperationKind.Put, TimeSpan.FromSeconds(1))))
        .IsProblem(504, "old and the new replicas", "received: 2.", "No response from C");

    [Fact]
    public async Task A_loaded_node_is_503() => (await Get(new ClientResponse.Overloaded(Operation, A, OneOfThree, 10))).IsProblem(503, "overloaded", "10 operations", "Retry");

    [Fact]
    public async Task Nothing_to_delete_is_404() =>
        (await Send(HttpMethod.Delete, new ClientResponse.NothingToDelete(Operation, A, OneOfThree, Nothing))).IsProblem(404, "Key not found");

    [Fact]
    public async Task An_error_of_the_server_itself_is_500_without_its_details()
    {
        var reply = (await Send(HttpMethod.Get, null)).IsProblem(500, "internal server error");

        Assert.DoesNotContain("secret", reply.Text, StringComparison.Ordinal);
    }

    private Task<Reply> Put(ClientResponse response) => Send(HttpMethod.Put, response);

    private Task<Reply> Get(ClientResponse response) => Send(HttpMethod.Get, response);

    private async Task<Reply> Send(HttpMethod method, ClientResponse? response)
    {
        server.Response = response;
        using var request = new HttpRequestMessage(method, "/api/v1/data/k");
        request.Content = method == HttpMethod.Put ? ServerFixture.Text("v", "text/plain") : null;
        using var reply = await server.Client.SendAsync(request);
        return await Reply.ReadAsync(reply);
    }
}

/// <summary>A server whose run answers each request with the outcome that a test wants.</summary>
public sealed class ScriptedServer : ServerFixture, IAsyncLifetime
{
    private readonly SessionBench _bench = new();

    /// <summary>The outcome of the next request; null: an error of the server's own.</summary>
    public ClientResponse? Response { get; set; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        var scripted = new ScriptedSession(_bench.Main, _ => Response ?? throw new InvalidOperationException("secret"));
        builder.ConfigureTestServices(services => services.AddSingleton<IRunRegistry>(scripted));
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _bench.Dispose();
    }
}
