using System.Runtime.InteropServices;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>
/// Blocks a thread for fractions of a millisecond without spinning. The framework's timers and waits count whole
/// milliseconds, which could double a latency of 1 ms.
/// </summary>
internal static class PreciseWait
{
    private const int ResolutionSamples = 21;

    /// <summary>
    /// On Windows, lowers the timer interval from about 16 ms to 1 ms until the process exits. Unlike a high-resolution
    /// timer object, this also applies to the timeouts of locks and events, which the longer delays use.
    /// </summary>
    public static void RequestFineResolution()
    {
        if (OperatingSystem.IsWindows())
        {
            _ = BeginTimerPeriod(1); // MeasureResolution reveals a request that Windows refused or ignored.
        }
    }

    /// <summary>Returns the median duration of a wait that is shorter than any timer interval of Windows.</summary>
    public static TimeSpan MeasureResolution(TimeProvider time, Action<TimeSpan> block)
    {
        var samples = new TimeSpan[ResolutionSamples];
        for (var index = 0; index < samples.Length; index++)
        {
            var start = time.GetTimestamp();
            block(TimeSpan.FromMicroseconds(100));
            samples[index] = time.GetElapsedTime(start);
        }

        Array.Sort(samples);
        return samples[samples.Length / 2];
    }

    /// <summary>Blocks for at least the given time. Windows rounds it up to its timer resolution.</summary>
    public static void Block(TimeSpan duration)
    {
        var start = TimeProvider.System.GetTimestamp();
        for (var left = duration; left > TimeSpan.Zero; left = duration - TimeProvider.System.GetElapsedTime(start))
        {
            if (OperatingSystem.IsWindows())
            {
                SleepMilliseconds((uint)Math.Ceiling(left.TotalMilliseconds));
            }
            else
            {
                // The call accepts less than one second, and returns early if a signal arrives.
                _ = SleepMicroseconds((uint)Math.Min(Math.Ceiling(left.TotalMicroseconds), 999_999));
            }
        }
    }

    [DllImport("libc", EntryPoint = "usleep")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SleepMicroseconds(uint microseconds);

    [DllImport("kernel32", EntryPoint = "Sleep")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern void SleepMilliseconds(uint milliseconds);

    [DllImport("winmm", EntryPoint = "timeBeginPeriod")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern uint BeginTimerPeriod(uint milliseconds);
}
