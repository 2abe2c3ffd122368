namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Tracks the active faults on one simulated disk.</summary>
internal sealed class DiskFaults
{
    private readonly List<Latency> _delays = [];
    private readonly HashSet<Key> _corruptKeys = [];
    private readonly List<ReserveLevel> _fullDiskLevels = [];

    public bool IsFull => _fullDiskLevels.Count > 0;

    /// <summary>The highest level among the active disk-full faults.</summary>
    public ReserveLevel ReserveLevel => IsFull ? _fullDiskLevels.Max() : ReserveLevel.Unused;

    public bool IsSlow => _delays.Count > 0;

    /// <summary>The name of the fault that makes the next commit fail, or null if there is none.</summary>
    public string? CommitFaultName { get; set; }

    /// <summary>The metadata as of the last commit, for snapshots.</summary>
    public DiskMetadata Metadata { get; set; } = DiskMetadata.Empty;

    public bool HasCorruptRows => _corruptKeys.Count > 0;

    /// <summary>Corrupts a row until the row is rewritten and committed, or the disk is replaced.</summary>
    public void CorruptRow(Key key) => _corruptKeys.Add(key);

    public bool IsRowCorrupt(Key key) => _corruptKeys.Contains(key);

    public void ClearCorruption(Key key) => _corruptKeys.Remove(key);

    public void ClearAllCorruption() => _corruptKeys.Clear();

    /// <summary>Adds one disk-full fault. The disk is full while any such fault is active.</summary>
    public void AddFullDisk(ReserveLevel level) => _fullDiskLevels.Add(level);

    public void RemoveFullDisk(ReserveLevel level) => _fullDiskLevels.Remove(level);

    public void AddDelay(Latency delay) => _delays.Add(delay);

    public void RemoveDelay(Latency delay) => _delays.RemoveAt(_delays.FindIndex(known => ReferenceEquals(known, delay)));

    public TimeSpan SampleExtraDelay(DeterministicRandom random)
    {
        var sum = TimeSpan.Zero;
        foreach (var delay in _delays)
        {
            sum += delay.Draw(random);
        }

        return sum;
    }
}
