using System.Diagnostics;
using System.Runtime.InteropServices;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Moves running processes between CPUs (Linux only).</summary>
internal static class CpuAffinity
{
    private const int MaxCpus = 64; // The number of bits in an affinity mask.
    private const int NoSuchThread = 3; // ESRCH

    /// <summary>Returns the CPUs of this process. In a container, their numbers may not start at 0.</summary>
    public static int[] GetAvailableCpus()
    {
        using var own = Process.GetCurrentProcess();
        long mask = OperatingSystem.IsLinux() ? own.ProcessorAffinity : 0;
        return [.. Enumerable.Range(0, MaxCpus).Where(bit => ((mask >> bit) & 1) != 0)];
    }

    /// <summary>Pins every thread of a process. The runtime keeps the CPU count that it read at startup.</summary>
    public static void Pin(int process, IEnumerable<int> cpus)
    {
        var mask = cpus.Aggregate(0UL, (bits, cpu) => bits | (1UL << cpu));
        var pinned = new HashSet<int>();

        // A thread that is not pinned yet can start another, which inherits the old mask.
        while (ListThreads(process).Where(pinned.Add).ToList() is [_, ..] threads)
        {
            foreach (var thread in threads)
            {
                if (SetAffinity(thread, sizeof(ulong), ref mask) != 0
                    && Marshal.GetLastPInvokeError() is not NoSuchThread and var error)
                {
                    throw new InvalidOperationException(
                        $"Could not pin process {process}: {Marshal.GetPInvokeErrorMessage(error)}.");
                }
            }
        }
    }

    private static IEnumerable<int> ListThreads(int process) => Directory.EnumerateDirectories($"/proc/{process}/task")
        .Select(path => int.Parse(Path.GetFileName(path), CultureInfo.InvariantCulture));

    [DllImport("libc", EntryPoint = "sched_setaffinity", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetAffinity(int thread, nuint maskBytes, ref ulong mask);
}
