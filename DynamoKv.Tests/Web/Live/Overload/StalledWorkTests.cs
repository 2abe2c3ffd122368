using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Live.Overload;

/// <summary>Tests which work starts while requests of 1 MiB wait for a failed member.</summary>
public sealed class StalledWorkTests
{
    private const int Weight = 257;

    private readonly ManualTimeProvider _time = new();
    private readonly WorkLimiter _limiter;

    public StalledWorkTests() => _limiter = new(new WorkBounds(MaxInFlight: 40), _time);

    [Theory]
    [InlineData(nameof(WorkLane.LargeGet))]
    [InlineData(nameof(WorkLane.LargePut))]
    [InlineData(nameof(WorkLane.Stream))]
    public void Other_work_passes_a_stalled_request_and_then_needs_no_wait(string name)
    {
        var lane = Enum.Parse<WorkLane>(name);
        _limiter.AcquireImmediately(lane, Weight);
        var work = Enqueue(lane);
        Assert.False(work.Task.IsCompleted);

        _time.Advance(LaneProgress.ShortestStall);

        Assert.Equal(2 * Weight, _limiter.Status.InFlight);
        Assert.False(_limiter.TryAcquire(lane, Weight));
        Succeed(lane, startedAt: _limiter.Now);
        Assert.True(_limiter.TryAcquire(lane, Weight));
    }

    [Fact]
    public void The_extra_capacity_ends_with_the_stalled_request()
    {
        _limiter.AcquireImmediately(WorkLane.LargePut, Weight);
        _time.Advance(LaneProgress.ShortestStall);
        Assert.True(Enqueue(WorkLane.LargePut).Task.IsCompleted);

        Succeed(WorkLane.LargePut, startedAt: TimeSpan.Zero);

        Assert.False(_limiter.TryAcquire(WorkLane.LargePut, Weight));
    }

    [Fact]
    public void A_lane_that_is_only_slow_gets_no_extra_capacity()
    {
        var latency = 2 * LaneProgress.ShortestStall;
        _limiter.AcquireImmediately(WorkLane.LargePut, Weight);
        _time.Advance(latency);
        Succeed(WorkLane.LargePut, startedAt: TimeSpan.Zero);
        _limiter.AcquireImmediately(WorkLane.LargePut, Weight);
        var work = Enqueue(WorkLane.LargePut);

        _time.Advance(2 * latency);

        Assert.False(work.Task.IsCompleted);
    }

    [Fact]
    public void Stalled_work_is_bounded()
    {
        for (var count = 0; count < 100; count++)
        {
            Enqueue(WorkLane.LargePut);
        }

        _time.Advance(100 * LaneProgress.ShortestStall);

        Assert.InRange(_limiter.Status.InFlight, LaneProgress.MaxStalledWeight, LaneProgress.MaxStalledWeight + Weight);
    }

    private WaitingWork Enqueue(WorkLane lane)
    {
        var work = new WaitingWork(lane, () => Weight, 0);
        _ = _limiter.WaitAsync(work, Timeout.InfiniteTimeSpan, TestContext.Current.CancellationToken);
        return work;
    }

    private void Succeed(WorkLane lane, TimeSpan startedAt)
    {
        var read = new ClientResponse.Read(
            default, default, Participation.None, Storage.TestRows.CreateValue("v"),
            new CausalContext(VectorClock.Empty, null), []);
        _limiter.RecordResponse(Key.Of("k"), startedAt, read, lane: lane);
        _limiter.Release(lane, Weight);
    }
}
