using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Api.Faults;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Nodes;
using DynamoKv.Web.Hosting.ScenarioNodes;
using DynamoKv.Web.Hosting.Security;

namespace DynamoKv.Web.Hosting.Chaos;

/// <summary>
/// Injects faults into the local real node and expires them automatically. The start and end of each fault are written
/// to the security log. Faults are held in memory, so a restart heals them all.
/// </summary>
internal sealed class NodeFaultRegistry(
    NodeSettings settings, Lazy<PeerTransport> transport, ChaosDisk disk, ChaosTimeProvider clock, TimeProvider time,
    KnownMembers members, ILoggerFactory logs, ScenarioLinks? scenarioLinks = null)
    : IFaultRegistry, INodeFaultInjector, IDisposable
{
    public const int MaxActiveFaults = 50;

    private const string UnknownNodeAdvice = "The fault was injected, because an unknown node may join later. "
        + "If a name is wrong, heal the fault and inject it again with the correct name.";

    public static readonly TimeSpan DefaultDuration = TimeSpan.FromSeconds(60);

    public static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(10);

    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, Entry> _entries = new(StringComparer.Ordinal);
    private readonly ILogger _log = logs.CreateLogger(SecurityLogMessages.Category);

    private sealed record Entry(InjectedFault Fault, Action Undo, ITimer Expiry);

    public InjectedFault Inject(FaultAction fault, TimeSpan? duration, string caller, bool isShared)
    {
        var length = duration ?? DefaultDuration;
        if (length <= TimeSpan.Zero || length > MaxDuration)
        {
            throw new FaultRejectedException(
                $"'for' must be greater than 0s and at most {MaxDuration.TotalMinutes:0}m, "
                + "because faults on a real node must expire automatically.");
        }

        var unknownNodes = UnknownNodeCheck.Describe(fault, settings.Id, members.Members);
        InjectedFault injected;
        lock (_gate)
        {
            EnsureCanAddFault(fault.Fault);
            injected = new InjectedFault(fault.Fault, fault.Description, time.GetUtcNow() + length) { Barriers = fault.Barriers };
            Action undo;
            try
            {
                undo = ApplyFault(fault, length, isShared);
            }
            catch (FaultRejectedException rejection) when (unknownNodes is not null)
            {
                // The caller may have misspelled the name of this node.
                throw new FaultRejectedException($"{unknownNodes} {rejection.Message}");
            }

            _entries.Add(fault.Fault, new Entry(injected, undo, time.CreateTimer(Expire, fault.Fault, length, Timeout.InfiniteTimeSpan)));
        }

        SecurityLogMessages.FaultBegins(_log, injected.Id, injected.Description, length, caller);
        return unknownNodes is null ? injected : injected with { Warning = $"{unknownNodes} {UnknownNodeAdvice}" };
    }

    IReadOnlyList<InjectedFault> INodeFaultInjector.ActiveFaults
    {
        get
        {
            lock (_gate)
            {
                return [.. _entries.Values.Select(entry => entry.Fault)];
            }
        }
    }

    public IReadOnlyList<InjectedFault> GetActiveFaults(IClusterRun session) => ((INodeFaultInjector)this).ActiveFaults;

    public bool Heal(IClusterRun session, string id, string caller) => Heal(id, caller);

    public bool Heal(string id, string caller)
    {
        if (!TryRemoveFault(id))
        {
            return false;
        }

        SecurityLogMessages.FaultHealed(_log, id, caller);
        return true;
    }

    public void Dispose()
    {
        lock (_gate)
        {
            foreach (var entry in _entries.Values)
            {
                entry.Expiry.Dispose();
            }

            _entries.Clear();
        }
    }

    /// <summary>Draws the delay of a link or disk fault, capped at the longest delay that the API accepts.</summary>
    public static TimeSpan DrawDelay(Latency delay, DeterministicRandom random) =>
        TimeSpan.FromTicks(Math.Min(delay.Draw(random).Ticks, FaultFieldReader.MaxDelay.Ticks));

    private void EnsureCanAddFault(string id)
    {
        if (_entries.ContainsKey(id))
        {
            throw new FaultRejectedException(
                $"A fault with the ID '{id}' is already active. Heal it first, or choose a different ID.");
        }

        if (_entries.Count >= MaxActiveFaults)
        {
            throw new FaultRejectedException(
                $"The limit of {MaxActiveFaults} active faults has been reached. Heal a fault before injecting another.");
        }
    }

    // Returns an action that heals the fault.
    private Action ApplyFault(FaultAction fault, TimeSpan duration, bool isShared) => fault switch
    {
        ClockAction skew when EnsureLocalNode(skew.Node, fault) => clock.AddSkew(skew.Offset, skew.DriftPpm),
        FullDiskAction full when EnsureLocalNode(full.Node, fault) => disk.InjectDiskFull(),
        SlowDiskAction slow when EnsureLocalNode(slow.Node, fault) => disk.InjectDelay(slow.Delay),
        LinkAction link when link.Sender == settings.Id && scenarioLinks is not null => scenarioLinks.AddFault(link),
        _ => ApplyLinkFaults(fault, duration, isShared),
    };

    private bool EnsureLocalNode(NodeId node, FaultAction fault) => node == settings.Id
        ? true
        : throw new FaultRejectedException(
            $"Node {settings.Id} cannot inject this fault ({fault.Description}) "
            + $"into another node. Send the request directly to {node}.");

    private Action ApplyLinkFaults(FaultAction fault, TimeSpan duration, bool isShared)
    {
        var links = transport.Value.Faults;
        var linkFaultIds = LinkFaultTranslator.Translate(settings.Id, fault, isShared).Select(one => links.Add(one, duration)).ToList();
        return () => linkFaultIds.ForEach(number => links.Remove(number));
    }

    private void Expire(object? id)
    {
        if (TryRemoveFault((string)id!))
        {
            SecurityLogMessages.FaultExpired(_log, (string)id!);
        }
    }

    private bool TryRemoveFault(string id)
    {
        lock (_gate)
        {
            if (!_entries.Remove(id, out var entry))
            {
                return false;
            }

            entry.Expiry.Dispose();
            entry.Undo();
            return true;
        }
    }
}
