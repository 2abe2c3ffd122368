using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Sessions;

/// <summary>
/// A simulated run as pages and endpoints see it. One lock guards the run; it is held for at most half a tick, or for a
/// fork's replay. Virtual time passes while a viewer holds the run awake or a client awaits an answer; otherwise no
/// timer runs.
/// </summary>
public sealed partial class SimulationSession : IOwnRun
{
    private readonly Lock _gate = new();
    private readonly SimulationRun _run;
    private readonly ScenarioRunner _runner;
    private readonly SimulationOptions _options;
    private readonly IRunFactory _runs;
    private readonly TimeProvider _time;
    private readonly ILogger _log;
    private readonly RunProjection _projection;
    private readonly PendingRequests _pending;
    private readonly RunPacer _pacer;
    private readonly TickBroadcast _broadcast;
    private readonly ITimer _timer;
    private long _sequence;
    private int _holds;
    private int _keepers;
    private int _turn;
    private bool _isPaused;
    private bool _isTicking;
    private bool _isDisposed;
    private string? _stoppedBecause;
    private volatile NodeOptions _behaviour;
    private long _lastUsed;

    /// <summary>Begins a run: this session owns and disposes it.</summary>
    internal SimulationSession(
        string name, RunPlan plan, SimulationRun run, string? folder, SimulationOptions options, IRunFactory runs, TimeProvider time, ILogger log, IOperationWatch? watch = null)
    {
        _runner = new ScenarioRunner(plan.Scenario, run);
        Scenario = plan.Scenario;
        (BegunBecause, _parent, _forkEvent, _isPassing) = (plan.BegunBecause, plan.Parent, plan.ForkEvent, plan.IsPassing);
        _begunAt = plan.Stored?.BegunAt ?? time.GetUtcNow();
        _pending = new PendingRequests(watch);
        Name = name;
        DataFolder = folder;
        _run = run;
        _options = options;
        _runs = runs;
        _time = time;
        _log = log;
        _projection = plan.Past is { } past
            ? new RunProjection(past, run.Log, _faults.Take)
            : new RunProjection(run.PlacementAt(0).Current.Members.Select(member => member.Id));
        _behaviour = run.Scenario.Node with { Quorum = run.PlacementAt(long.MaxValue).Quorum };
        FoldLog();
        run.TakeResponses(); // whoever asked in that past was answered there
        run.TakeCommandAnswers();
        TakeOver(plan.Stored);
        _pacer = new RunPacer(run, options, time) { End = End };
        StopAtEnd();
        HashAhead(); // of a long past once, here, and not by whoever asks first
        _broadcast = new TickBroadcast(MakeTick([]), ReadLog, options.TickInterval, time);
        _timer = time.CreateTimer(_ => Tick(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _lastUsed = time.GetTimestamp();
    }

    /// <inheritdoc/>
    public string Name { get; }

    /// <inheritdoc/>
    public SessionMode Mode => SessionMode.Simulation;

    /// <inheritdoc/>
    public string Title => _run.Scenario.Name;

    /// <inheritdoc/>
    public ulong? Seed => _run.Scenario.Seed;

    /// <inheritdoc/>
    public HashRing Ring => PlacementAt(long.MaxValue).Current;

    /// <inheritdoc/>
    public Placement PlacementAt(long eventNumber)
    {
        lock (_gate)
        {
            return _run.PlacementAt(eventNumber);
        }
    }

    /// <inheritdoc/>
    public NodeOptions Options => _behaviour;

    /// <inheritdoc/>
    public string? DataFolder { get; }

    /// <inheritdoc/>
    public string? BegunBecause { get; }

    /// <inheritdoc/>
    public IRunControls? Controls => this;

    /// <inheritdoc/>
    public SessionLimits Limits => SessionLimits.None;

    /// <inheritdoc/>
    public long FirstEvent => 1;

    /// <inheritdoc/>
    public IClusterRows Rows => new PictureRows(Current.Head);

    /// <inheritdoc/>
    public long KeyCount => Current.Head.Nodes.Values.SelectMany(node => node.Rows.Keys).Distinct().LongCount();

    /// <inheritdoc/>
    public string AddressOf(NodeId node) => $"sim:{node}";

    /// <inheritdoc/>
    public BuildInfo? BuildOf(NodeId node) => BuildInfo.Own;

    /// <inheritdoc/>
    public SessionTick Current => _broadcast.Current;

    /// <inheritdoc/>
    public IAsyncEnumerable<SessionTick> WatchAsync(CancellationToken cancellation) =>
        _broadcast.WatchAsync(cancellation);

    /// <inheritdoc/>
    public NodeActivity ActivityOf(NodeId node)
    {
        lock (_gate)
        {
            return _projection.ActivityOf(node);
        }
    }

    /// <inheritdoc/>
    public IReadOnlyList<LogEntry> ReadLog(long first, int count)
    {
        lock (_gate)
        {
            var log = _run.Log;
            var start = Math.Max(first, 1);
            var end = Math.Min(log.Count, first - 1 + count);
            var entries = new List<LogEntry>((int)Math.Max(0, end - start + 1));
            for (var number = start; number <= end; number++)
            {
                entries.Add(log[(int)number - 1]);
            }

            return entries;
        }
    }

    /// <inheritdoc/>
    public ClusterSnapshot SnapshotAt(long eventNumber)
    {
        ClusterSnapshot snapshot;
        lock (_gate)
        {
            var wanted = Math.Clamp(eventNumber, 0, _projection.Head.EventNumber);
            if (wanted == _projection.Head.EventNumber)
            {
                return _projection.Head;
            }

            snapshot = _projection.CheckpointBefore(wanted);
            eventNumber = wanted;
        }

        // Folding needs no lock: entries and snapshots are immutable.
        return snapshot.Apply([.. ReadLog(snapshot.EventNumber + 1, (int)(eventNumber - snapshot.EventNumber))]);
    }

    /// <inheritdoc/>
    public long EventAt(Instant time)
    {
        lock (_gate)
        {
            var log = _run.Log;
            int low = 0, high = log.Count;
            while (low < high)
            {
                var middle = low + ((high - low) / 2);
                (low, high) = log[middle].At <= time ? (middle + 1, high) : (low, middle);
            }

            return low;
        }
    }

    /// <summary>Folds what is new in the log.</summary>
    private void FoldLog()
    {
        if (_projection.CatchUp(_run.Log, _faults.Take))
        {
            var quorum = _run.PlacementAt(long.MaxValue).Quorum;
            _behaviour = quorum == _behaviour.Quorum ? _behaviour : _behaviour with { Quorum = quorum };
        }
    }

    /// <inheritdoc/>
    public TimeSpan IdleTime
    {
        get
        {
            lock (_gate)
            {
                if (_holds > 0 || _keepers > 0 || _pending.Count > 0 || _commands.Count > 0 || _broadcast.WatcherCount > 0)
                {
                    _lastUsed = _time.GetTimestamp();
                }

                return _time.GetElapsedTime(_lastUsed);
            }
        }
    }

    /// <summary>Ends the run: watchers end, clients that wait are told.</summary>
    public void Dispose()
    {
        _runs.Keep(this);
        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            _isDisposed = true;
            _timer.Dispose();
            FailAll(new RunStoppedException(ClosedSentence));
            _broadcast.Close();
            _run.Dispose();
        }

        _runs.Release(this);
    }

    /// <summary>All share it, and another run follows it when it can't go on.</summary>
    private bool IsShared => Name == RunRegistry.MainName;

    private string ClosedSentence => IsShared
        ? "This run has ended and was replaced by a new run. Reload the page to see the new run."
        : $"Run '{Name}' was closed. Start a new run, or use the shared run 'main'.";
}
