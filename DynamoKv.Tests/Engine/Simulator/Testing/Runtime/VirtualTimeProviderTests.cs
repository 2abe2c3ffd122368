using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing.Runtime;

/// <summary>Tests the simulated clock with the framework's types that accept a time provider.</summary>
public sealed class VirtualTimeProviderTests
{
    [Fact]
    public void A_delay_advances_every_view_of_the_clock() => Pass(async world =>
    {
        var (start, delay) = (world.Time.GetTimestamp(), TimeSpan.FromMicroseconds(1500));

        await world.DelayAsync(delay);

        Assert.Equal((delay, delay), (world.Elapsed, world.Time.GetElapsedTime(start)));
        Assert.Equal(DateTimeOffset.UnixEpoch + delay, world.Time.GetLocalNow());
    });

    [Fact]
    public void Timeouts_and_cancellation_use_simulated_time() => Pass(async world =>
    {
        var never = new TaskCompletionSource().Task;
        using var source = new CancellationTokenSource(Seconds(3), world.Time);

        await Assert.ThrowsAsync<TimeoutException>(() => never.WaitAsync(Seconds(2), world.Time, NoToken));
        Assert.Equal(Seconds(2), world.Elapsed);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => never.WaitAsync(source.Token));
        Assert.Equal(Seconds(3), world.Elapsed);
    });

    [Fact]
    public void A_periodic_timer_ticks_in_simulated_time() => Pass(async world =>
    {
        using var timer = new PeriodicTimer(Seconds(2), world.Time);
        for (var tick = 1; tick <= 3; tick++)
        {
            Assert.True(await timer.WaitForNextTickAsync(NoToken));
            Assert.Equal(Seconds(2 * tick), world.Elapsed);
        }
    });

    [Fact]
    public void A_timer_follows_its_latest_change_and_stops_when_disposed() => Pass(async world =>
    {
        List<double> ticks = [];
        var timer = world.Time.CreateTimer(_ => ticks.Add(world.Elapsed.TotalSeconds), null, Seconds(1), Seconds(1));
        timer.Change(Seconds(2), Seconds(3));

        await world.DelayAsync(Seconds(6));
        await timer.DisposeAsync();
        await world.DelayAsync(Seconds(6));

        Assert.Equal([2, 5], ticks);
        Assert.False(timer.Change(Seconds(1), Seconds(1)));
    });
}
