// Tests that the client avoids a frozen node before its attempts time out, and does not mistake a busy node for one.
using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Retries;

public sealed class SilentNodeTests
{
    private static readonly FakeReply Quick = After(0.004);

    [Theory]
    [InlineData("abc", "c", 10)]
    [InlineData("abc", "a", 100)]
    [InlineData("abc", "bc", 10)]
    [InlineData("ab", "b", 10)]
    [InlineData("abcde", "bd", 20)]
    public void A_frozen_node_gets_only_one_probe_per_period_after_a_second(string hosts, string frozen, int gapMs)
    {
        using var harness = new RetryHarness(hosts);
        harness.Transport.Fallback = host => frozen.Contains(host, StringComparison.Ordinal) ? FakeReply.Hang : Quick;

        Read(harness, seconds: 9, gapMs);

        Assert.All(frozen, host => Assert.Equal(0, Count(harness, host, from: 1.1, to: 9)));
        Assert.All(frozen, host => Assert.Equal(2, harness.Transport.Probes.Count(probe => probe.Host[0] == host)));
    }

    [Fact]
    public void A_frozen_node_is_avoided_although_callers_cancel_their_requests_early()
    {
        using var harness = new RetryHarness("abc");
        harness.Transport.Fallback = host => host == "c" ? FakeReply.Hang : Quick;

        Send(harness, seconds: 5, gapMs: 50, async () =>
        {
            using var deadline = new CancellationTokenSource(TimeSpan.FromMilliseconds(100), harness.Time);
            await harness.Client.GetAsync("cart", null, deadline.Token);
        });

        Assert.Equal(0, Count(harness, 'c', from: 1.2, to: 5));
    }

    [Fact]
    public void A_node_that_refuses_requests_is_preferred_to_a_frozen_node()
    {
        using var harness = new RetryHarness("abc", options => options.Retry.MaxAttempts = 1);
        harness.Transport.Fallback = host =>
            host == "c" ? FakeReply.Hang : Seconds(harness) < 2 ? Quick : FakeReply.Unavailable;

        Read(harness, seconds: 5);

        Assert.Equal(0, Count(harness, 'c', from: 1.1, to: 5));
    }

    [Fact]
    public void A_node_gets_its_share_again_as_soon_as_it_answers()
    {
        using var harness = new RetryHarness("abc");
        harness.Transport.Fallback = host => host == "c" && Seconds(harness) < 3 ? After(3 - Seconds(harness)) : Quick;

        Read(harness, seconds: 5);

        Assert.Equal(0, Count(harness, 'c', from: 1.1, to: 2.9));
        AssertEven(harness, from: 3.1, to: 5);
    }

    [Theory]
    [InlineData(0.004, 0.004, 0.004)]
    [InlineData(0.004, 0.3, 0.9)]
    [InlineData(3, 3, 3)]
    [InlineData(1.2, 4, 6)]
    public void The_load_stays_even_if_all_nodes_are_healthy_or_all_are_overloaded(double a, double b, double c)
    {
        using var harness = new RetryHarness("abc");
        harness.Transport.Fallback = host =>
            Seconds(harness) < 1 ? Quick : After(host switch { "a" => a, "b" => b, _ => c });

        Read(harness, seconds: 9);

        AssertEven(harness, from: 0, to: 9);
    }

    [Fact]
    public void The_load_becomes_even_again_if_the_last_answering_node_stalls_too()
    {
        using var harness = new RetryHarness("abc");
        harness.Transport.Fallback = host => host == "a" && Seconds(harness) < 2 ? Quick : After(8);

        Read(harness, seconds: 6);

        AssertEven(harness, from: 3.1, to: 6);
    }

    [Theory]
    [InlineData("put", 2, 10)]
    [InlineData("put", 9, 10)]
    [InlineData("put", 2, 0)]
    [InlineData("get", 2, 10)]
    [InlineData("batch", 5, 10)]
    public void Slow_requests_do_not_keep_later_requests_from_their_nodes(string kind, int slowCount, int gapMs)
    {
        using var harness = new RetryHarness("abc");
        harness.Script([.. Enumerable.Repeat(After(8) with { StartsAtOnce = true }, slowCount)]);
        harness.Transport.Fallback = _ => Quick;
        var client = harness.Client;

        harness.Run(async token =>
        {
            List<Task> requests = [.. Enumerable.Range(0, slowCount).Select<int, Task>(_ => kind switch
            {
                "put" => client.PutAsync(RetryHarness.Cart, "video", null, token),
                "get" => client.GetAsync("video", null, token),
                _ => client.BatchAsync([new BatchOperation.Get("video")], token),
            })];
            await client.GetAsync("cart", null, token);
            await harness.AdvanceAsync(TimeSpan.FromSeconds(2));
            for (var count = 0; count < 90; count++)
            {
                requests.Add(client.GetAsync("cart", null, token));
                await harness.AdvanceAsync(TimeSpan.FromMilliseconds(gapMs));
            }

            await Task.WhenAll(requests);
            return true;
        });

        AssertEven(harness, from: 1, to: 4);
    }

    private static FakeReply After(double seconds) => new() { Delay = TimeSpan.FromSeconds(seconds) };

    private static double Seconds(RetryHarness harness) => harness.Time.GetElapsedTime(0).TotalSeconds;

    private static int Count(RetryHarness harness, char host, double from, double to) =>
        harness.Transport.Attempts.Count(attempt =>
            attempt.Host[0] == host && attempt.At.TotalSeconds >= from && attempt.At.TotalSeconds < to);

    private static void AssertEven(RetryHarness harness, double from, double to)
    {
        int[] counts = [.. "abc".Select(host => Count(harness, host, from, to))];
        Assert.InRange(counts.Min(), Math.Max(1, counts.Max() - 1), counts.Max());
    }

    private static void Read(RetryHarness harness, int seconds, int gapMs = 10) =>
        Send(harness, seconds, gapMs, () => harness.Client.GetAsync("cart"));

    /// <summary>Starts requests at a fixed rate, whether or not the earlier ones have ended.</summary>
    private static void Send(RetryHarness harness, int seconds, int gapMs, Func<Task> request) =>
        harness.Run(async token =>
        {
            while (Seconds(harness) < seconds)
            {
                _ = request();
                await harness.AdvanceAsync(TimeSpan.FromMilliseconds(gapMs));
            }

            return true;
        });
}
