using System.IO.Pipelines;
using DynamoKv.Client;
using DynamoKv.Client.Retries;
using DynamoKv.Client.Transport;

namespace DynamoKv.Tests.Client.Retries;

/// <summary>Tests when a get leaves a node that has not started to respond.</summary>
public sealed class OverdueReadTests
{
    private static readonly FakeReply Slow = new() { Delay = TimeSpan.FromSeconds(5) };

    [Fact]
    public void The_client_knows_the_timeout_of_a_real_node() =>
        Assert.Equal(RequestAttempts.DefaultQuorumTimeout, new NodeOptions().RequestTimeout);

    [Theory]
    [InlineData(null, 2_000)]
    [InlineData(10, 1_000)]
    [InlineData(3_000, 6_000)]
    [InlineData(8_000, 10_000)]
    public void A_get_leaves_a_frozen_node_after_twice_the_quorum_timeout(int? timeout, double expected)
    {
        using var harness = new RetryHarness("ab");
        harness.Script(FakeReply.Hang);
        var options = new GetOptions { QuorumTimeout = timeout is { } set ? TimeSpan.FromMilliseconds(set) : null };

        harness.Run(token => harness.Client.GetAsync("cart", options, token));

        Assert.Equal("ab", harness.Transport.Hosts);
        Assert.Equal([0, expected], harness.AttemptMilliseconds);
        Assert.Equal(0, harness.Time.ActiveTimerCount);
    }

    [Fact]
    public void A_loop_of_gets_waits_for_a_frozen_node_only_once()
    {
        using var harness = new RetryHarness("abc");
        harness.Transport.Fallback = host => host == "a" ? FakeReply.Hang : FakeReply.Success;

        for (var count = 0; count < 6; count++)
        {
            harness.Get();
        }

        Assert.Equal("abcbcbc", harness.Transport.Hosts);
    }

    [Fact]
    public void Each_early_retry_costs_one_token()
    {
        using var harness = new RetryHarness("abc", options => options.Retry.Budget = 1);
        var options = new GetOptions { QuorumTimeout = TimeSpan.FromMilliseconds(500) };
        harness.Script(FakeReply.Hang, Slow);

        harness.Run(token => Task.WhenAll(
            harness.Client.GetAsync("cart", options, token), harness.Client.GetAsync("list", options, token)));

        Assert.Equal("abc", harness.Transport.Hosts);
    }

    [Theory]
    [InlineData("a", 50, 6)]
    [InlineData("ab", 0, 6)]
    [InlineData("ab", 50, 1)]
    public void A_get_that_cannot_be_retried_keeps_waiting(string hosts, int budget, int attempts)
    {
        using var harness = new RetryHarness(
            hosts, options => (options.Retry.Budget, options.Retry.MaxAttempts) = (budget, attempts));
        harness.Script(Slow);

        harness.Get();

        Assert.Equal("a", harness.Transport.Hosts);
    }

    [Theory]
    [InlineData(100, "abab")]
    [InlineData(1_500, "aba")]
    public void A_get_keeps_waiting_while_its_node_answers_others(int answerMilliseconds, string expected)
    {
        using var harness = new RetryHarness("ab");
        harness.Script(Slow, FakeReply.Success, new() { Delay = TimeSpan.FromMilliseconds(answerMilliseconds) });

        harness.Run(token => Task.WhenAll("xyz".Select(key => harness.Client.GetAsync($"{key}", null, token))));

        Assert.Equal(expected, harness.Transport.Hosts);
    }

    [Fact]
    public void A_slow_write_is_not_abandoned()
    {
        using var harness = new RetryHarness("ab");
        harness.Script(Slow);

        Assert.Equal((WriteOutcome.Applied, "a"), (harness.Put().Outcome, harness.Transport.Hosts));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_transport_reports_a_response_before_its_body_arrives(bool hasResponded)
    {
        using var handler = new StallingHandler(hasResponded);
        using var http = new HttpClient(handler);
        using var cancellation = new CancellationTokenSource();
        var progress = new ReadProgress(quorumTimeout: null);

        var get = new HttpNodeTransport(http, new())
            .GetAsync(new Uri("http://localhost"), "cart", null, progress, cancellation.Token);
        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => get);
        Assert.Equal(hasResponded, progress.HasResponseStarted);
    }

    [Fact]
    public void A_get_whose_response_has_started_keeps_waiting()
    {
        using var harness = new RetryHarness("ab");
        harness.Script(Slow with { StartsAtOnce = true });

        harness.Get();

        Assert.Equal("a", harness.Transport.Hosts);
    }

    /// <summary>Never sends a body, and sends the headers only if told to.</summary>
    private sealed class StallingHandler(bool sendsHeaders) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) => sendsHeaders
            ? Task.FromResult(new HttpResponseMessage { Content = new StreamContent(new Pipe().Reader.AsStream()) })
            : new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(cancellationToken);
    }
}
