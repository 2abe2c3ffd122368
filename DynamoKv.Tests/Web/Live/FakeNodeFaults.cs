namespace DynamoKv.Tests.Live;

/// <summary>A thread-safe fake that records injected faults without applying them.</summary>
internal sealed class FakeNodeFaults : INodeFaultInjector
{
    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, InjectedFault> _activeFaults = new(StringComparer.Ordinal);

    /// <summary>The callers that injected faults, in order.</summary>
    public List<string> Callers { get; } = [];

    public IReadOnlyList<InjectedFault> ActiveFaults
    {
        get
        {
            lock (_gate)
            {
                return [.. _activeFaults.Values];
            }
        }
    }

    public InjectedFault Inject(FaultAction fault, TimeSpan? duration, string caller, bool isShared)
    {
        lock (_gate)
        {
            Callers.Add(caller);
            var active = new InjectedFault(fault.Fault, fault.Description, DateTimeOffset.UtcNow + duration) { Barriers = fault.Barriers };
            return _activeFaults.TryAdd(fault.Fault, active) ? active : throw new FaultRejectedException($"{fault.Fault} is already active.");
        }
    }

    public bool Heal(string id, string caller)
    {
        lock (_gate)
        {
            return _activeFaults.Remove(id);
        }
    }
}
