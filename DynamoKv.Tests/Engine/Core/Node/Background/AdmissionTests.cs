// Unit tests for the latency window and the rate limiter used by admission control.
using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Tests.Node.Background;

public sealed class AdmissionTests
{
    private static Instant AtSecond(double seconds) => Instant.After(TimeSpan.FromSeconds(seconds));

    private static TimeSpan Ms(double milliseconds) => TimeSpan.FromMilliseconds(milliseconds);

    [Fact]
    public void Latency_window_discards_expired_samples()
    {
        var latencies = new SlidingLatencyWindow(TimeSpan.FromSeconds(60));
        Assert.Null(latencies.GetP99(AtSecond(0)));
        latencies.Add(Ms(400), AtSecond(1));
        latencies.Add(Ms(10), AtSecond(50));

        AssertNear(400, latencies.GetP99(AtSecond(54)));
        AssertNear(10, latencies.GetP99(AtSecond(62)));
        Assert.Null(latencies.GetP99(AtSecond(500)));
    }

    [Fact]
    public void P99_of_the_latency_window_is_accurate_to_one_percent()
    {
        var (random, latencies, all) = (new DeterministicRandom(5), new SlidingLatencyWindow(TimeSpan.FromSeconds(60)), new List<double>());
        for (var operation = 0; operation < 5000; operation++)
        {
            var latency = 1 + (200 * Math.Pow(random.NextDouble(), 4));
            all.Add(latency);
            latencies.Add(Ms(latency), AtSecond(operation / 100.0));
        }

        AssertNear(all.Order().ElementAt((int)Math.Ceiling(0.99 * all.Count) - 1), latencies.GetP99(AtSecond(50)));
    }

    [Fact]
    public void Rate_limit_uses_additive_increase_and_multiplicative_decrease()
    {
        var pace = new BackgroundRateLimiter(new AdmissionOptions { MaxSlicesPerSecond = 100, MinSlicesPerSecond = 20, Increase = 10 });
        for (var step = 0; step < 8; step++)
        {
            Assert.True(pace.TryIncreaseRate());
        }

        Assert.False(pace.TryIncreaseRate());
        Assert.True(pace.TryDecreaseRate());
        Assert.True(pace.TryIncreaseRate());
        Assert.Equal(60, pace.SlicesPerSecond);
        Assert.True(pace.TryDecreaseRate());
        Assert.True(pace.TryDecreaseRate());
        Assert.Equal(20, pace.SlicesPerSecond);
        Assert.False(pace.TryDecreaseRate());
    }

    [Fact]
    public void Rate_limiter_does_not_exceed_the_configured_rate()
    {
        var pace = new BackgroundRateLimiter(new AdmissionOptions { MinSlicesPerSecond = 50, MaxSlicesPerSecond = 50 });
        var granted = 0;
        for (var millisecond = 0; millisecond < 10_000; millisecond++)
        {
            granted += pace.TryAcquire(BackgroundWorkKind.Handoff, AtSecond(millisecond / 1000.0)) ? 1 : 0;
        }

        Assert.InRange(granted, 495, 501);
    }

    [Theory]
    [InlineData(1, 1, 1, 1)]
    [InlineData(1, 7, 50, 100)]
    [InlineData(170, 200, 1, 30)]
    public void Each_kind_of_work_gets_a_minimum_rate_however_often_the_others_try(params int[] retryMilliseconds)
    {
        var granted = CountSlicesIn100Seconds((kind, now) => now % retryMilliseconds[(int)kind] == 0);

        // A turn takes at most four slices (800 ms), plus one retry to join the queue and one to use the slice.
        Assert.All(granted, (count, kind) => Assert.True(count >= 100_000 / (800 + (2 * retryMilliseconds[kind])) - 1));
        Assert.InRange(granted.Sum(), 490, 501);
    }

    [Fact]
    public void Kind_that_stops_trying_withholds_only_one_slice()
    {
        var granted = CountSlicesIn100Seconds((kind, now) => kind == BackgroundWorkKind.Handoff || now == 0);

        Assert.InRange(granted[(int)BackgroundWorkKind.Handoff], 492, 498);
    }

    private static int[] CountSlicesIn100Seconds(Func<BackgroundWorkKind, int, bool> triesAtMillisecond)
    {
        var limiter = new BackgroundRateLimiter(new AdmissionOptions { MinSlicesPerSecond = 5 });
        var kinds = Enum.GetValues<BackgroundWorkKind>();
        var granted = new int[kinds.Length];
        for (var now = 0; now < 100_000; now++)
        {
            foreach (var kind in kinds.Where(one => triesAtMillisecond(one, now)))
            {
                granted[(int)kind] += limiter.TryAcquire(kind, Instant.After(Ms(now))) ? 1 : 0;
            }
        }

        return granted;
    }

    private static void AssertNear(double expected, TimeSpan? actual) =>
        Assert.InRange(actual!.Value.TotalMilliseconds, expected * (1 - LatencyBuckets.RelativeError), expected * (1 + LatencyBuckets.RelativeError));
}
