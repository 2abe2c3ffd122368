using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Hosting.Chaos;

/// <summary>Injects slow-disk and full-disk faults into store commits. Thread-safe.</summary>
internal sealed class ChaosDisk : ICommitInterceptor, IDisposable
{
    private readonly ManualResetEventSlim _neverSignaled = new(initialState: false);
    private ImmutableList<ActiveDiskFault> _faults = [];

    private sealed class ActiveDiskFault(Latency? delay)
    {
        public Latency? Delay => delay; // Null means that the disk is full.
    }

    /// <summary>Draws the delays. Only the thread that commits may use it.</summary>
    public DeterministicRandom Random { get; init; } = new(0);

    /// <summary>True if a full disk leaves the node its reserve. Otherwise, a full disk fails every commit.</summary>
    public bool HasReserve { get; init; } = true;

    public bool IsFull => HasReserve && _faults.Exists(static fault => fault.Delay is null);

    /// <summary>Makes the disk appear full. Returns an action that heals the fault.</summary>
    public Action InjectDiskFull() => AddFault(new ActiveDiskFault(null));

    /// <summary>Delays every commit. Returns an action that heals the fault.</summary>
    public Action InjectDelay(Latency delay) => AddFault(new ActiveDiskFault(delay));

    /// <summary>Applies the active faults. Call this method before each commit.</summary>
    /// <exception cref="StoreFullException">The disk is full, and has no reserve.</exception>
    public void BeforeCommit()
    {
        foreach (var fault in _faults)
        {
            if (fault.Delay is { } delay)
            {
                _neverSignaled.Wait(NodeFaultRegistry.DrawDelay(delay, Random));
            }
            else if (!HasReserve)
            {
                throw new StoreFullException(
                    "The disk is full because of an injected fault. Heal the fault or wait for it to expire.");
            }
        }
    }

    public void Commit(IReplicaStore store)
    {
        BeforeCommit();
        store.Commit();
    }

    public void Dispose() => _neverSignaled.Dispose();

    private Action AddFault(ActiveDiskFault fault)
    {
        ImmutableInterlocked.Update(ref _faults, faults => faults.Add(fault));
        return () => ImmutableInterlocked.Update(ref _faults, faults => faults.Remove(fault));
    }
}
