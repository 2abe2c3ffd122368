namespace DynamoKv.Benchmarks.Serving;

/// <summary>The CPU usage of a set of processes over an interval (Linux only).</summary>
/// <param name="CpuSeconds">The CPU time, in seconds.</param>
/// <param name="WaitSeconds">The time that runnable threads waited for a CPU, in seconds.</param>
/// <param name="TimeSlices">The number of times a thread was scheduled.</param>
internal readonly record struct ProcessCpuUsage(double CpuSeconds, double WaitSeconds, long TimeSlices)
{
    private const double TicksPerSecond = 100;

    /// <summary>
    /// Starts measuring and returns a function that reports the usage since this call. The wait time of threads that
    /// exit in the meantime is not included.
    /// </summary>
    public static Func<ProcessCpuUsage> StartMeasuring(params int[] processes)
    {
        var (ran, threads) = (ReadCpuSeconds(processes), ReadThreadStatistics(processes));
        return () =>
        {
            var (waited, timeSlices) = (0L, 0L);
            foreach (var (thread, now) in ReadThreadStatistics(processes))
            {
                var before = threads.GetValueOrDefault(thread);
                (waited, timeSlices) = (waited + now.Waited - before.Waited, timeSlices + now.TimeSliceCount - before.TimeSliceCount);
            }

            return new ProcessCpuUsage(ReadCpuSeconds(processes) - ran, waited / 1e9, timeSlices);
        };
    }

    /// <summary>Returns the total busy time of all CPUs since boot, in seconds.</summary>
    public static double GetMachineBusySeconds()
    {
        var fields = ReadMachineTicks();
        return (fields.Sum() - fields[3] - fields[4]) / TicksPerSecond;
    }

    /// <summary>Starts measuring and returns a function that reports the fraction of CPU steal time.</summary>
    public static Func<double> StartMeasuringSteal()
    {
        var before = ReadMachineTicks();
        return () =>
        {
            var now = ReadMachineTicks();
            return (double)(now[^1] - before[^1]) / (now.Sum() - before.Sum());
        };
    }

    // The fields are user, nice, system, idle, iowait, irq, softirq and steal.
    private static long[] ReadMachineTicks() =>
        [.. File.ReadLines("/proc/stat").First().Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..9].Select(ParseNumber)];

    private static double ReadCpuSeconds(int[] processes) => processes.Sum(process =>
    {
        var text = File.ReadAllText(GetProcPath(process, "stat"));
        var fields = text[(text.LastIndexOf(')') + 2)..].Split(' '); // The process name may contain any character.

        // Includes child processes that have exited, because Valkey forks to rewrite its log.
        return fields[11..15].Sum(ParseNumber) / TicksPerSecond;
    });

    private static Dictionary<string, (long Waited, long TimeSliceCount)> ReadThreadStatistics(int[] processes)
    {
        var threads = new Dictionary<string, (long, long)>(StringComparer.Ordinal);
        foreach (var thread in processes.SelectMany(process => Directory.EnumerateDirectories(GetProcPath(process, "task"))))
        {
            try
            {
                var fields = File.ReadAllText(Path.Combine(thread, "schedstat")).Split(' ');
                threads[thread] = (ParseNumber(fields[1]), ParseNumber(fields[2]));
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // The thread exited after it was listed.
            }
        }

        return threads;
    }

    private static string GetProcPath(int process, string file) => $"/proc/{process.ToString(CultureInfo.InvariantCulture)}/{file}";

    private static long ParseNumber(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
