namespace DynamoKv.Web.RealRuns;

/// <summary>The CPU time that the whole machine has spent since it booted, in clock ticks.</summary>
internal readonly record struct CpuTimes(long Busy, long Total)
{
    private const string SourcePath = "/proc/stat";

    // user, nice, system, idle, iowait, irq, softirq and steal. The guest times that follow are part of user and nice.
    private const int FieldCount = 8;

    /// <summary>Returns the current times, or null on a system other than Linux.</summary>
    public static CpuTimes? Read() => File.Exists(SourcePath) ? Parse(File.ReadLines(SourcePath).First()) : null;

    /// <summary>Parses the first line of /proc/stat. Time that a hypervisor stole counts as busy.</summary>
    public static CpuTimes Parse(string line)
    {
        long[] ticks =
        [
            .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1).Take(FieldCount)
                .Select(field => long.Parse(field, CultureInfo.InvariantCulture)),
        ];
        return new CpuTimes(ticks.Sum() - ticks.Skip(3).Take(2).Sum(), ticks.Sum());
    }

    /// <summary>Returns the share of the CPU time since an earlier reading that was in use.</summary>
    public double? BusyShareSince(CpuTimes earlier) =>
        Total > earlier.Total ? (double)(Busy - earlier.Busy) / (Total - earlier.Total) : null;
}
