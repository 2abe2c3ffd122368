// Tests that a frozen or slow peer does not delay requests on other nodes.
using System.Diagnostics;

namespace DynamoKv.Tests.Processes;

[Collection(TimedProcessCollection.Name)]
public sealed class SlowPeerTests(SharedClusterFixture shared, ITestOutputHelper output) : IAsyncLifetime
{
    private const int RequestCount = 60;

    /// <summary>The sum of the request timeout, the forwarding grace period and a margin for busy machines.</summary>
    private static readonly TimeSpan MaxLatency = TimeSpan.FromMilliseconds(500) + TimeSpan.FromMilliseconds(250) + TimeSpan.FromSeconds(1);

    public ValueTask InitializeAsync() => shared.WaitUntilHealthyAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Frozen_peer_does_not_delay_requests_beyond_their_timeout()
    {
        Requires.Signals();
        var frozen = shared.Nodes[2];
        await frozen.PauseAsync();
        try
        {
            await AssertLatencyIsBoundedAsync("frozen");
        }
        finally
        {
            await frozen.ResumeAsync();
        }

        await Eventually.AssertAsync(async () => await shared.GetReadinessErrorAsync(frozen) is null, "the peer is ready again");
    }

    [Fact]
    public async Task High_latency_peer_does_not_delay_requests_beyond_their_timeout()
    {
        var far = shared.Nodes[2];
        var fault = await shared.InjectFaultAsync(far, new { link = new { delay = "2s" } });
        await AssertLatencyIsBoundedAsync("far");
        await shared.HealAsync(far, fault);
    }

    // The values are large enough to fill the buffers between two processes.
    private async Task AssertLatencyIsBoundedAsync(string name)
    {
        var value = new string('v', 100_000);
        var (longest, failed) = (TimeSpan.Zero, 0);
        for (var number = 0; number < RequestCount; number++)
        {
            var node = shared.Nodes[number % 2];
            var (watch, pausedBefore) = (Stopwatch.StartNew(), GC.GetTotalPauseDuration());
            var reply = number % 3 == 2
                ? await shared.GetAsync(node, $"/data/{name}-{number - 2}?timeout_ms=500")
                : await shared.PutAsync(node, $"{name}-{number}", value, query: "?timeout_ms=500");
            // GC pauses in the test process do not count as node latency.
            var took = watch.Elapsed - (GC.GetTotalPauseDuration() - pausedBefore);
            longest = took > longest ? took : longest;
            failed += reply.Status == 200 ? 0 : 1;
        }

        output.WriteLine($"{name}: {RequestCount} requests, {failed} failed, the longest took {longest.TotalMilliseconds:0} ms");
        Assert.InRange(longest, TimeSpan.Zero, MaxLatency);
        Assert.InRange(failed, 0, RequestCount / 4);
    }
}
