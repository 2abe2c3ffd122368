namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Decides how many node processes a machine can run.</summary>
internal sealed record MachineCapacity(int CpuCount, long FreeMemoryBytes)
{
    public const int NodesPerCpu = 5;
    public const int MebibytesPerProcess = 200;
    public const int MaxStandbys = 20;

    /// <summary>Even a single CPU may run the default cluster and a few nodes that join it.</summary>
    private const int MinNodeLimit = 8;

    private long ProcessesInMemory => Math.Max(0, FreeMemoryBytes >> 20) / MebibytesPerProcess;

    /// <summary>Measures this machine, or the container if it has limits.</summary>
    public static MachineCapacity Measure()
    {
        GC.Collect(0); // The runtime samples the memory load only during a collection.
        var memory = GC.GetGCMemoryInfo();
        return new(Environment.ProcessorCount, memory.HighMemoryLoadThresholdBytes - memory.MemoryLoadBytes);
    }

    /// <exception cref="RealRunException">The machine has too few CPUs or too little free memory.</exception>
    public void EnsureFits(int nodeCount)
    {
        var cpuLimit = Math.Max(MinNodeLimit, CpuCount * NodesPerCpu);
        var nodes = CountedNoun.Format(nodeCount, "node");
        if (nodeCount > cpuLimit)
        {
            throw new RealRunException(
                $"The scenario has {nodes}, but a machine with {CountedNoun.Format(CpuCount, "CPU")} can run at most "
                + $"{cpuLimit} as real processes. Use fewer nodes or a larger machine, or simulate the scenario.");
        }

        if (nodeCount > ProcessesInMemory)
        {
            throw new RealRunException(
                $"Running {nodes} needs about {nodeCount * MebibytesPerProcess} MiB of memory, but only "
                + $"{Math.Max(0, FreeMemoryBytes >> 20)} MiB are free. Close other programs, or use fewer nodes.");
        }
    }

    /// <summary>Returns how many processes may wait at the start gate in addition to the running nodes.</summary>
    public int GetStandbyLimit(int nodeCount) => (int)Math.Clamp(ProcessesInMemory - nodeCount, 0, MaxStandbys);
}
