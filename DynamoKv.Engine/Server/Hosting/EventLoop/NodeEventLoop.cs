using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Engine.Hosting.Members;
using DynamoKv.Engine.Hosting.Requests;
using DynamoKv.Engine.Hosting.Supervision;
using DynamoKv.Engine.Hosting.Traces;

namespace DynamoKv.Engine.Hosting.EventLoop;

/// <summary>
/// The event loop of a real node. The loop passes a batch of inputs to the node, commits once, and only then releases
/// the outputs. It runs on the node's own thread. Between batches, it reads the links into the input queue, so no
/// response is stepped between an early send and its commit.
/// </summary>
internal sealed class NodeEventLoop
{
    private readonly EventLoopContext _context;
    private readonly HostClock _clock;
    private readonly NodeInbox _inbox;
    private readonly EventLoopAlarm _alarm;
    private readonly NodeTraceRecorder _traceRecorder;
    private readonly MembershipPublisher _membershipPublisher;
    private readonly ReplicaRecoveryMonitor _recoveryMonitor;
    private readonly NodeInputDispatcher _inputDispatcher;
    private readonly NodeOutputDispatcher _outputDispatcher;
    private readonly OperationNumberAllocator _operationNumbers = new();
    private TimeSpan _lastMaintenanceAt;
    private long _batchCount, _inputCount, _commitTicks, _startCount;
    private int _timerCount;

    public NodeEventLoop(
        EventLoopContext context, EventLoopAlarm alarm, NodeTraceRecorder trace, MembershipPublisher membership)
    {
        (_context, _clock, _inbox) = (context, context.Clock, context.Inbox);
        (_alarm, _traceRecorder, _membershipPublisher) = (alarm, trace, membership);
        _recoveryMonitor = new ReplicaRecoveryMonitor(context.Options.SetAsideFolder, _clock, context.Options.Recovery);
        _inputDispatcher = new NodeInputDispatcher(context, _operationNumbers);
        _outputDispatcher = new NodeOutputDispatcher(context, trace);
    }

    /// <summary>The event loop's metrics. Safe to read on any thread.</summary>
    public HostMetrics Metrics => new()
    {
        Batches = Volatile.Read(ref _batchCount),
        Inputs = Volatile.Read(ref _inputCount),
        CommitTime = TimeSpan.FromTicks(Volatile.Read(ref _commitTicks)),
        Timers = Volatile.Read(ref _timerCount),
        Lives = Volatile.Read(ref _startCount),
    };

    /// <summary>Runs a node until the host stops. Any exception from the node or its store ends the run.</summary>
    /// <param name="onReady">Called once the node accepts inputs.</param>
    public void Run(HostedIncarnation incarnation, Action onReady)
    {
        Volatile.Write(ref _startCount, _startCount + 1);
        _operationNumbers.Initialize(incarnation.Store, _clock.Now);
        var outbox = BeginBatch(incarnation);
        incarnation.Node.Step(NodeInput.Started, _clock.Now, _clock.WallTime, outbox);
        CommitAndRelease(incarnation, outbox, inputCount: 1, queueDelay: TimeSpan.Zero);
        _inbox.Queue.Open();
        onReady();
        ProcessUntilDrained(incarnation);
    }

    /// <inheritdoc cref="NodeInputDispatcher.Abort"/>
    public void Abort(string message) => _inputDispatcher.Abort(message);

    private void ProcessUntilDrained(HostedIncarnation incarnation)
    {
        ShutdownDrain? drain = null;
        while (true)
        {
            if (_inbox.IsStopping)
            {
                _clock.Read();
                drain ??= new ShutdownDrain(_clock.Elapsed, _context.Options.StopWithin, _context.Transport.AnnounceStop());
                var oldestInputAt = _inputDispatcher.OldestInputAt;
                var isBusy = _inbox.Pending.OpenRequests > 0 || incarnation.Node.IsCoordinating;
                if (drain.IsComplete(_clock.Elapsed, oldestInputAt, isBusy))
                {
                    return;
                }
            }

            _context.Options.ClaimFence?.ThrowIfClaimed();
            _context.Options.MoveFence?.Enforce(incarnation.Store);
            var hadInputs = TryProcessBatch(incarnation);
            MaintainStoreIfDue(incarnation.Store);
            if (hadInputs && drain is not null)
            {
                _alarm.ServeLinks(); // The batch may have completed the drain.
            }
            else
            {
                var (nextTimer, nextDrainCheck) = (incarnation.Timers.NextDueAt, drain?.NextCheckAt);
                _alarm.SleepUntil(nextDrainCheck < nextTimer ? nextDrainCheck : nextTimer ?? nextDrainCheck);
            }
        }
    }

    private bool TryProcessBatch(HostedIncarnation incarnation)
    {
        var (outbox, fence) = (BeginBatch(incarnation), incarnation.Node.CommitFence);
        var (count, queueDelay) = _inputDispatcher.StepBatch(incarnation, outbox);
        if (_inputDispatcher.HasRequests && outbox.Responses.Count > 0 && incarnation.Store.IsCommitFree)
        {
            _outputDispatcher.Release(outbox, incarnation.Timers); // Completed responses need not wait for the next commit.
            outbox.Clear();
        }

        _inputDispatcher.StepRequests(incarnation, outbox);
        if (count == 0)
        {
            return false;
        }

        Volatile.Write(ref _inputCount, _inputCount + count);
        if (incarnation.Store is { WaitsForDisk: true, IsCommitFree: false } && incarnation.Node.CommitFence == fence
            && _context.Options.Profile.Has(ProtocolFeatures.SendBeforeCommit))
        {
            _outputDispatcher.SendRequestsEarly(outbox);
        }

        CommitAndRelease(incarnation, outbox, count, queueDelay);
        return true;
    }

    private Outbox BeginBatch(HostedIncarnation incarnation)
    {
        _clock.Read();
        incarnation.Meter.BeginBatch();
        Volatile.Write(ref _timerCount, incarnation.Timers.Count);
        return _traceRecorder.NextOutbox();
    }

    private void CommitAndRelease(HostedIncarnation incarnation, Outbox outbox, int inputCount, TimeSpan queueDelay)
    {
        _operationNumbers.ReserveAhead(incarnation.Store);
        var start = _context.Time.GetTimestamp();
        incarnation.Store.Commit();
        var duration = _context.Time.GetElapsedTime(start);
        incarnation.Meter.RecordCommit(duration);
        Volatile.Write(ref _commitTicks, _commitTicks + duration.Ticks);
        Volatile.Write(ref _batchCount, _batchCount + 1);
        _context.Observer?.Committed(inputCount, duration, queueDelay);
        _membershipPublisher.Publish(incarnation);
        _outputDispatcher.Release(outbox, incarnation.Timers);
        _recoveryMonitor.Update(incarnation);
        _inputDispatcher.RunInspections(incarnation.Node);
    }

    private void MaintainStoreIfDue(IReplicaStore store)
    {
        if (_clock.Elapsed - _lastMaintenanceAt >= _context.Options.IdleAfter)
        {
            _lastMaintenanceAt = _clock.Elapsed;
            store.Tidy();
        }
    }
}
