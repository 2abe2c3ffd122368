// Tests backoff, Retry-After, the retry budget, timeouts and cancellation.
using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Retries;

public sealed class RetryTimingTests
{
    [Fact]
    public void Each_wait_is_a_random_part_of_a_limit_that_doubles_up_to_the_maximum()
    {
        using var harness = new RetryHarness(
            "a", options => options.Retry.MaxDelay = TimeSpan.FromMilliseconds(600), () => 0.5);
        harness.Transport.Fallback = _ => FakeReply.Unavailable;

        Assert.Throws<DynamoKvException>(harness.Put);
        Assert.Equal([0, 50, 150, 350, 650, 950], harness.AttemptMilliseconds);
    }

    [Theory]
    [InlineData(1_000, 0.0, 1_000)]
    [InlineData(1_000, 0.75, 1_750)]
    [InlineData(2_000, 0.5, 3_000)]
    [InlineData(4_000, 0.5, 4_500)] // The maximum delay is 5 s.
    [InlineData(20, 0.5, 70)] // The backoff is 100 ms.
    public void The_client_spreads_its_return_over_as_long_again_as_retry_after(
        int retryAfter, double jitter, int returnsAt)
    {
        using var harness = new RetryHarness("a", jitter: () => jitter);
        harness.Script(FakeReply.Unavailable with { RetryAfter = TimeSpan.FromMilliseconds(retryAfter) });
        harness.Put();
        Assert.Equal([0, returnsAt], harness.AttemptMilliseconds);
    }

    [Fact]
    public void Retry_after_still_applies_when_the_request_returns_to_the_node()
    {
        using var harness = new RetryHarness("ab");
        harness.Script(
            FakeReply.Unavailable with { RetryAfter = TimeSpan.FromSeconds(2) }, FakeReply.Unreachable);
        harness.Put();

        Assert.Equal("aba", harness.Transport.Hosts);
        Assert.Equal([0, 0, 2_000], harness.AttemptMilliseconds);
    }

    [Fact]
    public void The_client_gives_up_if_retry_after_exceeds_the_maximum_delay()
    {
        using var harness = new RetryHarness("a");
        harness.Script(FakeReply.Unavailable with { RetryAfter = TimeSpan.FromHours(1) });
        Assert.Equal(TimeSpan.FromHours(1), Assert.Throws<DynamoKvException>(harness.Put).RetryAfter);
    }

    [Fact]
    public void An_empty_budget_stops_retries_but_not_first_attempts()
    {
        using var harness = new RetryHarness("a", options => options.Retry.Budget = 2);
        Assert.Equal([3, 1, 1], new[] { CountAttempts(harness), CountAttempts(harness), CountAttempts(harness) });
    }

    [Theory]
    [InlineData(3, 0, 1)]
    [InlineData(4, 0, 2)]
    [InlineData(0, 1, 2)]
    [InlineData(100, 100, 3)]
    public void Successes_and_time_refill_the_budget_up_to_its_size(int successes, int seconds, int attempts)
    {
        using var harness = new RetryHarness("a", options => options.Retry.Budget = 2);
        CountAttempts(harness);
        harness.Transport.Fallback = _ => FakeReply.Success;
        for (var count = 0; count < successes; count++)
        {
            harness.Get();
        }

        harness.Time.Advance(TimeSpan.FromSeconds(seconds));
        Assert.Equal(attempts, CountAttempts(harness));
    }

    [Fact]
    public void Failover_needs_budget_only_if_a_server_received_the_request()
    {
        using var harness = new RetryHarness("abc", options => options.Retry.Budget = 0);
        harness.Script(FakeReply.Unreachable, FakeReply.Unavailable);

        Assert.Throws<DynamoKvException>(harness.Get);
        Assert.Equal("ab", harness.Transport.Hosts);
    }

    [Fact]
    public void A_read_that_times_out_is_retried()
    {
        using var harness = new RetryHarness("ab");
        harness.Script(FakeReply.Hang with { StartsAtOnce = true });
        harness.Get();

        Assert.Equal([0, 10_000], harness.AttemptMilliseconds);
        Assert.Equal(0, harness.Time.ActiveTimerCount);
    }

    [Fact]
    public void A_write_that_times_out_has_an_unknown_outcome()
    {
        using var harness = new RetryHarness("ab");
        harness.Script(FakeReply.Hang);

        var response = harness.Put();

        Assert.Equal((WriteOutcome.Unknown, DynamoKvError.Timeout), (response.Outcome, response.Cause!.Error));
        Assert.Equal("a", harness.Transport.Hosts);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Cancellation_interrupts_an_attempt_or_a_wait(bool hangs)
    {
        using var harness = new RetryHarness("a");
        using var source = new CancellationTokenSource(TimeSpan.FromSeconds(1), harness.Time);
        harness.Script(hangs ? FakeReply.Hang : FakeReply.Unavailable with { RetryAfter = TimeSpan.FromSeconds(3) });

        var canceled = Assert.ThrowsAny<OperationCanceledException>(
            () => harness.Run(_ => harness.Client.DeleteAsync(RetryHarness.Cart, null, source.Token)));

        Assert.Equal(source.Token, canceled.CancellationToken);
        Assert.Equal(TimeSpan.FromSeconds(1), harness.Time.GetElapsedTime(0));
    }

    private static int CountAttempts(RetryHarness harness)
    {
        harness.Transport.Attempts.Clear();
        harness.Transport.Fallback = _ => FakeReply.Unavailable;
        Assert.Throws<DynamoKvException>(harness.Get);
        return harness.Transport.Attempts.Count;
    }
}
