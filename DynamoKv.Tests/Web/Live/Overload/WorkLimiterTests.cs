using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Live.Overload;

/// <summary>Tests who waits, who starts next, and who is refused, with a limit that stays at 40.</summary>
public sealed class WorkLimiterTests
{
    private const int Limit = 40;
    private const int Mebibyte = 1 << 20;
    private static readonly TimeSpan ShortTimeout = WorkLimiter.ProbeAfter;
    private static readonly TimeSpan Forever = Timeout.InfiniteTimeSpan;

    private readonly ManualTimeProvider _time = new();
    private readonly WorkLimiter _limiter;

    public WorkLimiterTests() => _limiter = new(new WorkBounds(Limit, MaxWaitingRequests: 3), _time);

    [Fact]
    public async Task A_request_that_waits_for_its_timeout_is_refused_and_holds_nothing()
    {
        _limiter.AcquireImmediately(WorkLane.Small, Limit);
        var waiting = WaitAsync(WorkLane.Small, 1, ShortTimeout);

        _time.Advance(ShortTimeout);

        Assert.Null(await waiting);
        Assert.Equal(new WorkLimiterStatus(Limit, Limit, 0, 0, Refusals: 1, IsRefusing: true), _limiter.Status);
        _time.Advance(WorkLimiter.RefusalMemory);
        Assert.False(_limiter.Status.IsRefusing);
    }

    [Fact]
    public async Task A_large_put_that_expires_frees_its_place_in_the_queue()
    {
        var timeout = ShortTimeout / 2;
        _limiter.AcquireImmediately(WorkLane.LargePut, Limit);
        var expired = WaitAsync(WorkLane.LargePut, 257, timeout, WorkLimiter.MaxQueuedBytes);

        _time.Advance(timeout);

        Assert.Null(await expired);
        var next = WaitAsync(WorkLane.LargePut, 257, Forever, Mebibyte);
        _limiter.Release(WorkLane.LargePut, Limit);
        Assert.Equal(257, await next);
    }

    [Fact]
    public async Task A_request_beyond_the_queue_is_refused_at_once()
    {
        _limiter.AcquireImmediately(WorkLane.Small, Limit);
        var queued = Enumerable.Range(0, 3).Select(_ => WaitAsync(WorkLane.Small, 1, ShortTimeout)).ToArray();

        Assert.Null(await WaitAsync(WorkLane.Small, 1, ShortTimeout));
        _limiter.Release(WorkLane.Small, Limit);
        Assert.Equal([1, 1, 1], await Task.WhenAll(queued));
    }

    [Fact]
    public async Task A_canceled_request_leaves_the_queue_without_counting_as_refused()
    {
        using var disconnect = new CancellationTokenSource();
        _limiter.AcquireImmediately(WorkLane.Small, Limit);
        var waiting = _limiter.WaitAsync(new WaitingWork(WorkLane.Small, () => 1, 0), ShortTimeout, disconnect.Token);

        await disconnect.CancelAsync();
        _limiter.Release(WorkLane.Small, Limit);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        Assert.Equal(new WorkLimiterStatus(Limit, 0, 0, 0, 0, false), _limiter.Status);
    }

    [Fact]
    public async Task Work_that_starts_itself_does_so_within_the_release_and_cannot_be_canceled_afterward()
    {
        using var disconnect = new CancellationTokenSource();
        var started = new List<int>();
        _limiter.AcquireImmediately(WorkLane.Small, Limit);
        var work = new WaitingWork(WorkLane.Small, () => 2, 0) { Start = Start };
        var waiting = _limiter.WaitAsync(work, ShortTimeout, disconnect.Token);

        _limiter.Release(WorkLane.Small, Limit);

        Assert.Equal([2], started);
        Assert.Equal(2, await waiting);
        Assert.Equal(new WorkLimiterStatus(Limit, 2, 0, 0, 0, false), _limiter.Status);

        void Start(int weight)
        {
            started.Add(weight);
            disconnect.Cancel();
        }
    }

    [Fact]
    public async Task Work_whose_timer_is_overdue_is_refused_and_passes_its_turn_on()
    {
        var started = new List<string>();
        var cancellation = TestContext.Current.CancellationToken;
        _limiter.AcquireImmediately(WorkLane.Small, Limit);
        var late = new WaitingWork(WorkLane.Small, () => 1, 0) { Start = _ => started.Add("late") };
        var next = new WaitingWork(WorkLane.Small, () => 1, 0) { Start = _ => started.Add("next") };
        Task<int?>[] waiting =
            [.. new[] { late, next }.Select(one => _limiter.WaitAsync(one, ShortTimeout, cancellation))];
        late.ArrivedAt -= 2 * ShortTimeout;

        _limiter.Release(WorkLane.Small, Limit);

        Assert.Equal(["next"], started);
        Assert.Equal([null, 1], await Task.WhenAll(waiting));
        Assert.Equal(new WorkLimiterStatus(Limit, 1, 0, 0, Refusals: 1, IsRefusing: true), _limiter.Status);
    }

    [Fact]
    [Limit("Queued puts of 16 KiB or more")]
    public async Task Large_puts_wait_without_a_timeout_until_256_MiB_are_queued()
    {
        _limiter.AcquireImmediately(WorkLane.LargePut, LaneProgress.MaxStalledWeight + Limit);
        var puts = Enumerable.Range(0, 256).Select(_ => WaitAsync(WorkLane.LargePut, 257, Forever, Mebibyte)).ToList();

        var error = await Assert.ThrowsAsync<NodeBusyException>(() => WaitAsync(WorkLane.LargePut, 5, Forever, 1));
        Assert.Matches("not written.* 256 MiB", error.Message);
        _time.Advance(TimeSpan.FromSeconds(30));
        _limiter.Release(WorkLane.LargePut, Limit);

        Assert.Equal(257, await puts[0]); // An item above the limit runs alone.
        Assert.Equal(255, _limiter.Status.WaitingRequests);
    }

    [Theory]
    [InlineData(nameof(WorkLane.Small))]
    [InlineData(nameof(WorkLane.LargeGet))]
    [InlineData(nameof(WorkLane.LargePut))]
    [InlineData(nameof(WorkLane.Stream))]
    public void Each_lane_keeps_a_quarter_of_the_limit_whatever_the_others_use(string name)
    {
        var lane = Enum.Parse<WorkLane>(name);
        foreach (var other in Enum.GetValues<WorkLane>().Except([lane]))
        {
            _limiter.AcquireImmediately(other, Limit);
        }

        Assert.Equal(Limit / 4, Enumerable.Range(0, Limit).Count(_ => _limiter.TryAcquire(lane, 1)));
    }

    [Fact]
    public async Task Free_capacity_goes_to_single_requests_before_streams()
    {
        _limiter.AcquireImmediately(WorkLane.Small, Limit / 2);
        _limiter.AcquireImmediately(WorkLane.Stream, Limit / 2);
        var (stream, single) = (WaitAsync(WorkLane.Stream, 1, Forever), WaitAsync(WorkLane.Small, 1, ShortTimeout));

        _limiter.Release(WorkLane.Stream, 1);

        Assert.Equal(1, await single);
        Assert.False(stream.IsCompleted);
        Assert.Equal(1, _limiter.Status.WaitingStreams);
    }

    [Fact]
    public async Task One_probe_starts_if_stalled_requests_hold_all_capacity()
    {
        _limiter.AcquireImmediately(WorkLane.Small, Limit);
        var waiting = Enumerable.Range(0, 3).Select(_ => WaitAsync(WorkLane.Small, 1, 5 * ShortTimeout)).ToList();

        _time.Advance(WorkLimiter.ProbeAfter);

        Assert.Equal(1, await await Task.WhenAny(waiting));
        Assert.Equal(Limit + 1, _limiter.Status.InFlight);
    }

    [Fact]
    public async Task A_waiting_get_is_weighed_when_it_starts()
    {
        var weight = 257;
        _limiter.AcquireImmediately(WorkLane.LargeGet, Limit);
        var work = new WaitingWork(WorkLane.LargeGet, () => weight, 0);
        var waiting = _limiter.WaitAsync(work, ShortTimeout, TestContext.Current.CancellationToken);

        weight = 3;
        _limiter.Release(WorkLane.LargeGet, 3);

        Assert.Equal(3, await waiting);
    }

    [Fact]
    public void A_get_is_weighed_by_its_key_or_else_by_recent_reads()
    {
        var weights = new WorkWeights();
        Assert.Equal(ReadSizeEstimator.MinEstimateBytes, weights.EstimateReadBytes(Key.Of("unknown")));

        weights.RecordResponse(Key.Of("small"), CreateRead(100));
        Assert.Equal(100, weights.EstimateReadBytes(Key.Of("small")));
        weights.RecordResponse(Key.Of("large"), CreateRead(Mebibyte));

        Assert.Equal(Mebibyte, weights.EstimateReadBytes(Key.Of("large")));
        Assert.Equal(Mebibyte, weights.EstimateReadBytes(Key.Of("unknown")));

        static ClientResponse CreateRead(int bytes) => new ClientResponse.Read(
            default, default, Participation.None, Storage.TestRows.CreateValue(new string('v', bytes)),
            new CausalContext(VectorClock.Empty, null), []);
    }

    private Task<int?> WaitAsync(WorkLane lane, int weight, TimeSpan timeout, int bytes = 0) =>
        _limiter.WaitAsync(new WaitingWork(lane, () => weight, bytes), timeout, TestContext.Current.CancellationToken);
}
