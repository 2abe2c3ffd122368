// Tests request/response and streaming RPCs between nodes over real sockets.
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;
using DynamoKv.Tests.Networking;

namespace DynamoKv.Tests.Hosting.Networking;

public sealed class PeerRpcTests
{
    [Fact]
    public async Task An_RPC_passes_the_caller_id_and_returns_the_response()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        Assert.Equal("a: how are you?", await CallAsync(a, b.Id, "echo", "how are you?"));
        Assert.Equal("", await CallAsync(a, b.Id, "silence", ""));
    }

    [Fact]
    public async Task A_request_is_served_only_after_the_caller_has_ended_its_stream()
    {
        await using var callee = await TransportTestNode.StartAsync("b");
        var self = RawFrameClient.CreateIdentity("a");
        using var caller = new RawFrameClient(callee.Address);
        await caller.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Question, callee.Id));
        await caller.ReceiveAsync(FrameField.Welcome);
        var request = new WireWriter();
        request.WriteString(1, "echo");

        await caller.SendAsync(FrameField.Question, request.Written.ToArray());

        // The rejection can fail this write.
        await Record.ExceptionAsync(() => caller.SendAsync(FrameField.Question, request.Written.ToArray()));

        var rejection = await caller.WaitForRejectionAsync();
        Assert.Contains("more than one request", rejection.Detail, StringComparison.Ordinal);
        Assert.Equal(0, callee.Transport.Snapshot().QuestionsAnswered);
    }

    [Fact]
    public async Task Seed_node_can_be_called_by_address()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        await using var b = await TransportTestNode.StartAsync("b");

        var answer = await a.Transport.AskAsync(b.Address, "echo", Encoding.UTF8.GetBytes("hello"), CancellationToken.None);

        Assert.Equal("a: hello", Encoding.UTF8.GetString(answer.Span));
        Assert.Equal(a.Address, b.Transport.AddressOf(a.Id));
    }

    [Slow]
    [Fact]
    public async Task Large_responses_are_delivered_up_to_the_size_limit()
    {
        await using var a = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("a") with { MaxAnswerBytes = 6_000_000 });
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        var answer = await a.Transport.AskAsync(b.Id, "large", Encoding.UTF8.GetBytes("5500000"), CancellationToken.None);

        Assert.Equal(5_500_000, answer.Length);
        await Assert.ThrowsAsync<PeerSilentException>(() => CallAsync(a, b.Id, "large", "6500000"));
    }

    [Slow]
    [Fact]
    public async Task The_default_limit_admits_a_response_with_twenty_large_siblings()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        var answer = await a.Transport.AskAsync(b.Id, "large", Encoding.UTF8.GetBytes("28000000"), CancellationToken.None);

        Assert.Equal(28_000_000, answer.Length);
    }

    [Fact]
    public async Task Response_stream_continues_until_either_side_ends_it()
    {
        var handler = new FakePeerRpcHandler();
        await using var a = await TransportTestNode.StartAsync("a");
        await using var b = await TransportTestNode.StartAsync("b", handler);
        TransportTestNode.ShareAddresses(a, b);

        Assert.Equal(["a 0", "a 1", "a 2"], await ReadStreamAsync(a, b.Id, "three", int.MaxValue));
        Assert.Equal(["a 0", "a 1"], await ReadStreamAsync(a, b.Id, "count", 2));
        await TransportTestNode.WaitUntilAsync(() => handler.OpenStreamCount == 0, "the infinite stream is closed");
    }

    [Slow]
    [Fact]
    public async Task Call_fails_when_the_peer_does_not_respond_in_time()
    {
        await using var a = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("a") with { AnswerWithin = TimeSpan.FromMilliseconds(300) });
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        var exception = await Assert.ThrowsAsync<PeerSilentException>(() => CallAsync(a, b.Id, "never", ""));

        Assert.Equal(b.Id, exception.Peer);
        Assert.Matches(@"^b .*within 0\.3 s", exception.Message);
    }

    [Fact]
    public async Task Handler_error_message_reaches_the_caller()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        var exception = await Assert.ThrowsAsync<PeerSilentException>(() => CallAsync(a, b.Id, "nonsense", ""));

        Assert.Matches("^b .*No handler is registered for 'nonsense'", exception.Message);
    }

    [Fact]
    public async Task Calls_to_a_stopped_peer_or_seed_fail()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);
        await b.DisposeAsync();

        await Assert.ThrowsAsync<PeerSilentException>(() => CallAsync(a, b.Id, "echo", ""));
        await Assert.ThrowsAsync<PeerSilentException>(() => ReadStreamAsync(a, b.Id, "count", 2));
        await Assert.ThrowsAsync<SeedSilentException>(() => a.Transport.IntroduceAsync(b.Address, CancellationToken.None));
    }

    [Fact]
    public async Task Rejects_a_call_with_the_wrong_cluster_secret()
    {
        await using var a = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("a") with { Secrets = ClusterSecrets.Of("a secret of somebody else") });
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        var exception = await Assert.ThrowsAsync<PeerSilentException>(() => CallAsync(a, b.Id, "echo", ""));

        Assert.Matches("^b .*authenticate a.*cluster secret", exception.Message);
        Assert.Equal(0, b.Transport.Snapshot().QuestionsAnswered);
        Assert.Null(b.Transport.AddressOf(a.Id));
        await Assert.ThrowsAsync<SeedSilentException>(() => a.Transport.IntroduceAsync(b.Address, CancellationToken.None));
    }

    [Fact]
    public async Task Call_to_a_non_member_fails()
    {
        await using var a = await TransportTestNode.StartAsync("a");

        await Assert.ThrowsAsync<PeerSilentException>(() => CallAsync(a, new NodeId("b"), "echo", ""));
    }

    [Fact]
    public async Task Rejects_calls_beyond_the_concurrency_limit()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        await using var b = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("b") with { MaxOpenQuestions = 1 });
        TransportTestNode.ShareAddresses(a, b);
        using var cancellation = new CancellationTokenSource();
        var first = a.Transport.AskAsync(b.Id, "never", default, cancellation.Token);
        await TransportTestNode.WaitUntilAsync(() => b.Transport.Snapshot().QuestionsAnswered == 1, "the first is being answered");

        var exception = await Assert.ThrowsAsync<PeerSilentException>(() => CallAsync(a, b.Id, "echo", ""));

        Assert.Matches("^b .*too many requests", exception.Message);
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
    }

    [Fact]
    public async Task Calls_rejected_by_the_handshake_limit_are_retried()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        await using var b = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("b") with { MaxGreetings = 1 });
        TransportTestNode.ShareAddresses(a, b);
        string[] questions = ["1", "2", "3", "4", "5", "6"];

        var answers = await Task.WhenAll(questions.Select(request => CallAsync(a, b.Id, "echo", request)));

        Assert.Equal(questions.Select(request => $"a: {request}"), answers);
        Assert.Equal(questions.Length, b.Transport.Snapshot().QuestionsAnswered);
    }

    [Slow]
    [Fact]
    public async Task Call_fails_when_the_peer_stays_at_its_handshake_limit()
    {
        await using var a = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("a") with { ConnectWithin = TimeSpan.FromMilliseconds(300) });
        await using var b = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("b") with { MaxGreetings = 1, ConnectWithin = TimeSpan.FromMinutes(1) });
        TransportTestNode.ShareAddresses(a, b);
        using var lingering = new RawFrameClient(b.Address);
        await lingering.SendAsync(FrameField.Hello, RawFrameClient.CreateIdentity("c").CreateHello(ConnectionPurpose.Question, b.Id).Encode());
        await lingering.ReceiveAsync(FrameField.Challenge);

        await Assert.ThrowsAsync<PeerSilentException>(() => ReadStreamAsync(a, b.Id, "three", int.MaxValue));

        Assert.Equal(0, b.Transport.Snapshot().QuestionsAnswered);
    }

    private static async Task<string> CallAsync(TransportTestNode caller, NodeId peer, string subject, string request) =>
        Encoding.UTF8.GetString((await caller.Transport.AskAsync(peer, subject, Encoding.UTF8.GetBytes(request), CancellationToken.None)).Span);

    private static async Task<List<string>> ReadStreamAsync(TransportTestNode caller, NodeId peer, string subject, int count)
    {
        var answers = new List<string>();
        await foreach (var answer in caller.Transport.FollowAsync(peer, subject, default, CancellationToken.None))
        {
            answers.Add(Encoding.UTF8.GetString(answer.Span));
            if (answers.Count == count)
            {
                break;
            }
        }

        return answers;
    }
}
