using System.Runtime.InteropServices;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>
/// Blocks a thread for fractions of a millisecond without spinning. The framework's timers and waits count whole
/// milliseconds, which could double a latency of 1 ms.
/// </summary>
internal static class PreciseWait
{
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
}
