using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Observes node state for time-dependent assertions, without modifying the run.</summary>
/// <param name="measuresConvergence">True to track convergence even if no assertion needs it.</param>
internal sealed class AssertionMonitor(ScenarioFile file, IObservedCluster run, bool measuresConvergence = false)
    : IInstantWatch
{
    /// <summary>How often the state that an "eventually" assertion expects is checked.</summary>
    public static TimeSpan SampleInterval { get; } = TimeSpan.FromMilliseconds(100);

    private static readonly long SampleIntervalMicroseconds = SampleInterval.Ticks / TimeSpan.TicksPerMicrosecond;

    private readonly ImmutableArray<Instant> _faultEndTimes =
            [.. file.Faults.Where(fault => fault.Start is FaultStart.At)
        .Select(fault => GetFaultEndTime(fault, Instant.After(file.Until)))
        .Distinct()
        .Order()];
    private readonly bool _checksConvergence =
        measuresConvergence || file.Assertions.Any(assertion => assertion is Assertion.Converged);
    // A workload without a stop time runs until the scenario ends.
    private readonly Instant _workloadEndTime = Instant.After(file.Workload is { Clients: > 0 } workload ? workload.Stop ?? file.Until : TimeSpan.Zero);

    // The time of the last planned action. Event-triggered actions can occur until the scenario ends.
    private readonly Instant _lastPlannedActionTime = file.Faults.Select(fault => GetFaultEndTime(fault, Instant.After(file.Until)))
        .Concat(file.Workload?.Script.Select(step => step.Start is ScriptStart.At at ? at.Time : Instant.After(file.Until)) ?? [])
        .Concat(file.ManualActions.Select(hand => hand.Action is PlanFaultAction plan ? GetFaultEndTime(plan.Fault, Instant.After(file.Until), hand.At) : hand.At))
        .DefaultIfEmpty(Instant.Zero).Max();

    private LastActivityTracker _activity = new([.. file.Assertions.OfType<Assertion.Eventually>().Select(eventually => eventually.State.Key).Distinct()]);
    private Dictionary<string, Instant?> _stateReachedTimes = []; // By assertion ID. Null if checked and not met.
    private Dictionary<string, (int Count, Divergence? First)> _hintsAtDeadline = [];
    private ReplicationBacklog? _backlog;
    private Instant _lastSampleTime;

    /// <summary>True while no fault is active and every node is up.</summary>
    public bool IsFaultFree { get; private set; }

    /// <summary>The latest time at which the file schedules a fault, script step or client request.</summary>
    public Instant PlannedUntil => _workloadEndTime > _lastPlannedActionTime ? _workloadEndTime : _lastPlannedActionTime;

    public Instant? LastFaultTime => _activity.LastFaultTime;

    public Instant? LastWriteTime => _activity.LastWriteTime;

    /// <summary>The time when the replicas caught up on all writes made before the last fault ended, or null.</summary>
    public Instant? CaughtUpAt { get; private set; }

    /// <summary>In a snapshot, a write from before the last fault ended that a replica lacks, or null.</summary>
    public Divergence? MissingWrite { get; private set; }

    /// <summary>In a snapshot, when the replicas became identical with no hints, or null if they are not.</summary>
    public Instant? ConvergedSince { get; private set; }

    /// <summary>In a snapshot, a difference between the replicas, or null if there is none.</summary>
    public Divergence? LastDivergence { get; private set; }

    public Instant? GetLastWriteTime(Assertion.Eventually assertion) => _activity.GetLastWriteTime(assertion.State.Key);

    /// <summary>Returns when the asserted state was reached, or null if it does not hold.</summary>
    public Instant? GetStateReachedTime(Assertion.Eventually assertion) =>
        _stateReachedTimes.GetValueOrDefault(assertion.Id);

    /// <summary>Returns the hints that were pending at the deadline, or null if the deadline has not passed.</summary>
    public (int Count, Divergence? First)? GetHintsAtDeadline(Assertion.HintsDrained assertion) =>
        _hintsAtDeadline.TryGetValue(assertion.Id, out var hints) ? hints : null;

    /// <summary>Observes the run now, and returns a copy that does not change when the run continues.</summary>
    public AssertionMonitor TakeSnapshot()
    {
        Look();
        var copy = (AssertionMonitor)MemberwiseClone();
        (copy._stateReachedTimes, copy._hintsAtDeadline) = (new(_stateReachedTimes), new(_hintsAtDeadline));
        copy._activity = _activity.Clone();
        if (_checksConvergence && IsFaultFree && run.Now >= PlannedUntil)
        {
            copy.MissingWrite = _backlog?.DescribeFirst(run);
            copy.LastDivergence = StoreInspector.FindDivergence(run);
            copy.ConvergedSince = copy.LastDivergence is null ? FindLastRepairTime() : null;
        }

        return copy;
    }

    /// <inheritdoc/>
    public Instant NextAfter(Instant time)
    {
        var next = new Instant(((time.Microseconds / SampleIntervalMicroseconds) + 1) * SampleIntervalMicroseconds);
        foreach (var end in _faultEndTimes)
        {
            next = end > time && end < next ? end : next;
        }

        foreach (var drained in file.Assertions.OfType<Assertion.HintsDrained>())
        {
            if (Instant.After(drained.By) is var by && by > time && by < next)
            {
                next = by;
            }
        }

        return next;
    }

    /// <inheritdoc/>
    public void Look()
    {
        foreach (var drained in file.Assertions.OfType<Assertion.HintsDrained>().Where(drained => Instant.After(drained.By) == run.Now))
        {
            var disks = StoreInspector.CaptureDisks(run);
            var count = disks.Nodes.Sum(node => node.Hints.Count);
            _hintsAtDeadline[drained.Id] = (count, StoreInspector.FindUndeliveredHint(disks));
        }

        ReadNewEvents(isSample: true);
        if (IsFaultFree)
        {
            CheckExpectedStates();
        }

        _lastSampleTime = run.Now;
    }

    /// <inheritdoc/>
    public void OnInstantEnd()
    {
        if (_checksConvergence)
        {
            ReadNewEvents(isSample: false);
        }
    }

    private void ReadNewEvents(bool isSample)
    {
        var faultEventCount = _activity.FaultEventCount;
        _activity.ProcessNewEvents(run, _backlog);
        var haveFaultsChanged = _activity.FaultEventCount != faultEventCount;
        if (haveFaultsChanged || isSample)
        {
            IsFaultFree = run.IsFaultFree;
        }

        if (haveFaultsChanged || !IsFaultFree)
        {
            (CaughtUpAt, _backlog) = (null, null);
            _stateReachedTimes.Clear();
        }

        if (_checksConvergence && IsFaultFree && LastFaultTime is not null && CaughtUpAt is null)
        {
            _backlog ??= ReplicationBacklog.Capture(run);
            if (_backlog.Drain(run))
            {
                (CaughtUpAt, _backlog) = (run.Now, null);
            }
        }
    }

    // Replicas that are identical now have been identical since the last write to a primary replica or the last
    // removal of a hint. Reaping a tombstone does not count, because it requires that all replicas already agree.
    private Instant FindLastRepairTime()
    {
        var since = GetLatest(CaughtUpAt, LastFaultTime, LastWriteTime);
        return StorageEvents.FindLast(run, since, entry =>
            StorageEvents.GetRemovedHint(entry) is not null
            || StorageEvents.GetWrittenKeys(entry).Any(key => IsOnPrimaryReplica(entry, key))) ?? since;
    }

    private bool IsOnPrimaryReplica(LogEntry entry, Key key)
    {
        var placement = run.PlacementAt(entry.Number);
        return placement.Current.PreferenceListOf(key, placement.Quorum.N).Any(node => node == entry.Node);
    }

    private void CheckExpectedStates()
    {
        foreach (var eventually in file.Assertions.OfType<Assertion.Eventually>())
        {
            var (id, state) = (eventually.Id, eventually.State);
            if (GetLastWriteTime(eventually) > _lastSampleTime)
            {
                _stateReachedTimes.Remove(id);
            }

            if (GetStateReachedTime(eventually) is null)
            {
                var isMet = StoreInspector.HasLiveValue(run, state.Node, state.Key) == state.Has;
                _stateReachedTimes[id] = isMet ? FindStateChangeTime(state, _stateReachedTimes.ContainsKey(id)) : null;
            }
        }
    }

    // Without a storage event, the state either held already or was reached by expiration, which is not logged.
    private Instant FindStateChangeTime(NodeState state, bool wasUnmet) =>
        StorageEvents.FindLast(
            run, _lastSampleTime,
            entry => entry.Node == state.Node && StorageEvents.GetChangedKeys(entry).Contains(state.Key))
        ?? (wasUnmet ? run.Now : _lastSampleTime);

    private static Instant GetLatest(params Instant?[] times) => times.Max() ?? Instant.Zero;

    // The end of the scenario heals every active fault, and faults planned for later never start.
    private static Instant GetFaultEndTime(PlannedFault fault, Instant until, Instant now = default)
    {
        var end = fault.Start switch
        {
            _ when fault.InTurn is not null => until, // The number of affected nodes is unknown until the fault starts.
            FaultStart.Now => now + (fault.For ?? TimeSpan.Zero),
            FaultStart.At at => at.Time + (fault.For ?? TimeSpan.Zero),
            FaultStart.Every every => every.To + (fault.For ?? TimeSpan.Zero),
            _ => until,
        };
        return end < until ? end : until;
    }
}
