// Tests the measurement of timer delays and CPU use during a real run.
using DynamoKv.Web.RealRuns;

namespace DynamoKv.Tests.RealRuns;

public sealed class MachineLoadMonitorTests
{
    private static readonly Instant Until = Instant.After(TimeSpan.FromSeconds(2));
    private static readonly Instant End = Instant.After(TimeSpan.FromSeconds(4));

    [Theory]
    [InlineData(0)]
    [InlineData(400)]
    public async Task Measures_how_late_its_timer_fires(int milliseconds)
    {
        var lateness = TimeSpan.FromMilliseconds(milliseconds);
        var monitor = new MachineLoadMonitor(new RealRunClock(new JumpingTime(lateness)), () => null);

        await monitor.RunAsync(Until, End, null, TestContext.Current.CancellationToken);

        Assert.Equal((lateness, null), (monitor.LongestStall, monitor.CpuShare));
    }

    [Fact]
    public async Task An_idle_settle_time_does_not_hide_a_saturated_CPU()
    {
        var clock = new RealRunClock(new JumpingTime(TimeSpan.Zero));
        var monitor = new MachineLoadMonitor(
            clock, () => new CpuTimes(Math.Min(clock.Now.Microseconds, Until.Microseconds), clock.Now.Microseconds));

        await monitor.RunAsync(Until, End, null, TestContext.Current.CancellationToken);

        Assert.Equal(1, monitor.CpuShare);
    }

    [Fact]
    public void Idle_time_and_waiting_for_a_disk_are_not_busy() =>
        Assert.Equal(new CpuTimes(Busy: 27, Total: 1527), CpuTimes.Parse("cpu  1 2 3 1000 500 6 7 8 90 90"));

    /// <summary>Jumps to the due time of each new timer, plus a fixed lateness, and fires the timer.</summary>
    private sealed class JumpingTime(TimeSpan lateness) : TimeProvider
    {
        private long _ticks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Interlocked.Read(ref _ticks);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Interlocked.Add(ref _ticks, (dueTime + lateness).Ticks);
            return System.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
