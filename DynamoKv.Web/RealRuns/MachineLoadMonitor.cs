namespace DynamoKv.Web.RealRuns;

/// <summary>Measures how late a timer fires during a real run, and how busy the machine is.</summary>
internal sealed class MachineLoadMonitor(RealRunClock clock, Func<CpuTimes?> readCpuTimes)
{
    /// <summary>A shorter measurement consists of too few clock ticks to tell saturation from a burst.</summary>
    public static TimeSpan MinCpuPeriod { get; } = TimeSpan.FromSeconds(1);

    public static TimeSpan Interval { get; } = TimeSpan.FromMilliseconds(50);

    public TimeSpan LongestStall { get; private set; }

    /// <summary>The share of CPU time in use while the clients were active, or null if it is unknown.</summary>
    public double? CpuShare { get; private set; }

    /// <summary>Runs until the end of the scenario, and reports the scenario time at every tick.</summary>
    /// <param name="activeUntil">The end of the CPU measurement. An idle settle time would hide saturation.</param>
    public async Task RunAsync(
        Instant activeUntil, Instant end, Action<TimeSpan>? onAdvanced, CancellationToken cancellationToken)
    {
        var (first, isActive) = (readCpuTimes(), true);
        try
        {
            for (var now = clock.Now; now < end;)
            {
                var due = now + Interval < end ? now + Interval : end;
                await clock.WaitUntilAsync(due, cancellationToken);
                now = clock.Now;
                LongestStall = now - due > LongestStall ? now - due : LongestStall;
                if (now >= activeUntil && now.SinceStart >= MinCpuPeriod)
                {
                    FinishCpuMeasurement();
                }

                onAdvanced?.Invoke(now.SinceStart);
            }
        }
        finally
        {
            FinishCpuMeasurement();
        }

        void FinishCpuMeasurement()
        {
            if (isActive && first is { } start && clock.Now.SinceStart >= MinCpuPeriod)
            {
                CpuShare = readCpuTimes()?.BusyShareSince(start);
            }

            isActive = false;
        }
    }
}
