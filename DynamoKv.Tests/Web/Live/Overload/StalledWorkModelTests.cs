using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Live.Overload;

/// <summary>Tests requests of 1 MiB behind slow and stalled ones, in <see cref="QueueingModel"/>.</summary>
public sealed class StalledWorkModelTests
{
    private const int Weight = 257;
    private static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(10);

    [Theory]
    [InlineData(nameof(WorkLane.LargeGet), 2_000)]
    [InlineData(nameof(WorkLane.LargeGet), 1_000)]
    [InlineData(nameof(WorkLane.LargeGet), 600)]
    [InlineData(nameof(WorkLane.LargePut), 2_000)]
    public void Slow_earlier_requests_do_not_let_a_stalled_one_cause_a_refusal(string lane, int timeoutMs)
    {
        var refused = new List<ulong>();
        for (ulong seed = 1; seed <= 200; seed++)
        {
            var random = new DeterministicRandom(seed);
            var model = CreateModel(Enum.Parse<WorkLane>(lane), TimeSpan.FromMilliseconds(timeoutMs), seed);
            var endsAt = TimeSpan.Zero;
            for (var slow = 0UL; slow <= seed % 3; slow++)
            {
                var latency = TimeSpan.FromSeconds(0.1 + (3 * random.NextDouble()));
                model.SendToPausedMember(endsAt, latency, LongTimeout);
                endsAt += latency;
            }

            // The last slow request can still be in flight.
            var stallsAt = endsAt + TimeSpan.FromSeconds((2 * random.NextDouble()) - 0.1);
            model.SendToPausedMember(stallsAt, TimeSpan.MaxValue, LongTimeout);
            model.Send(stallsAt + TimeSpan.FromSeconds(random.NextDouble()));
            if (model.Run(30).Refusals > 0)
            {
                refused.Add(seed);
            }
        }

        Assert.True(refused.Count == 0, $"{refused.Count} seeds had a refusal: {string.Join(", ", refused.Take(10))}");
    }

    [Fact]
    public void A_request_with_a_long_timeout_does_not_keep_the_one_behind_it_waiting()
    {
        var model = CreateModel(WorkLane.LargeGet, QueueingModel.Timeout, seed: 1);
        model.SendToPausedMember(TimeSpan.Zero, TimeSpan.FromSeconds(1), LongTimeout);
        model.Run(2);

        model.SendToPausedMember(TimeSpan.Zero, TimeSpan.MaxValue, LongTimeout);
        model.SendToPausedMember(TimeSpan.Zero, TimeSpan.MaxValue, LongTimeout);
        model.Send(TimeSpan.Zero);

        Assert.Equal(0, model.Run(5).Refusals);
    }

    [Theory]
    [InlineData(nameof(WorkLane.LargePut))]
    [InlineData(nameof(WorkLane.LargeGet))]
    public void An_old_latency_does_not_delay_work_without_a_timeout(string lane)
    {
        var model = CreateModel(Enum.Parse<WorkLane>(lane), waitTimeout: null, seed: 1);
        model.SendToPausedMember(TimeSpan.Zero, TimeSpan.FromSeconds(1), LongTimeout);
        model.Run(60);
        model.SendToPausedMember(TimeSpan.Zero, TimeSpan.MaxValue, LongTimeout);
        model.Run(0);

        model.Send(TimeSpan.Zero);

        var longestWait = LaneProgress.ShortestStall + WorkLimiter.StallCheckInterval;
        Assert.InRange(model.Run(5).MedianWait, LaneProgress.ShortestStall, longestWait);
    }

    // If the timeout always shortened the wait, the extra work would make most requests time out.
    [Theory]
    [InlineData(0.8)]
    [InlineData(1.2)]
    [InlineData(3)]
    public void A_lane_that_is_only_slow_does_not_collapse(double load)
    {
        const double Capacity = 5;
        var rate = Enumerable.Range(1, 30).Average(seed =>
        {
            var model = CreateModel(WorkLane.LargeGet, QueueingModel.Timeout, (ulong)seed);
            model.Capacity = Capacity;
            return model.Offer(load * Capacity, 60).Rate;
        });

        Assert.InRange(rate, Capacity / 2, Capacity);
    }

    private static QueueingModel CreateModel(WorkLane lane, TimeSpan? waitTimeout, ulong seed) =>
        new(nodeCount: 1, seed) { Lane = lane, Weight = Weight, Capacity = 100, WaitTimeout = waitTimeout };
}
