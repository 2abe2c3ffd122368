using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.WallClocks;
using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>
/// Hosts a node in the simulator. Inputs are processed in batches, and outputs are released only after the commit.
/// Inputs that arrive during a commit are queued, and are lost in a crash.
/// </summary>
internal sealed partial class SimulatedNode(SimulationWorld world, int position, NodeId id) : IDisposable
{
    private readonly DeterministicRandom _diskRandom = world.RootRandom.Stream($"disk/{id}");
    private readonly Queue<QueuedNodeInput> _inputQueue = new();
    private readonly NodeInputBatch _batch = new(world.Log.IsTracing, world.Scenario.Profile);
    private readonly NodeRequestCounter _requests = new(id);
    private readonly bool _hasCommitLatency = !world.Scenario.Disk.CommitLatency.IsZero;
    private DynamoNode? _node;
    private SimulatedDisk? _disk;
    private long _incarnation;
    private bool _isCommitting;
    private bool _isCommitDue;
    private bool _isHandlingCommand;
    private bool _hasSentBeforeCommit; // True if a real node would already have sent this batch's requests.
    private TimeSpan _clockOffset; // The local clock's offset from simulated time when the batch was processed.

    public NodeId Id => id;

    /// <summary>True while the node is running, even if it is paused.</summary>
    public bool IsUp => _node is not null;

    public bool IsPaused { get; private set; }

    /// <summary>True if the node will start on an empty disk that may have replaced another.</summary>
    public bool IsDiskErased { get; set; }

    /// <summary>The planned fault that has crashed or paused the node, if any.</summary>
    public Faults.FaultActivity? Outage { get; set; }

    public RebuildTimes Rebuilds { get; } = new();

    public bool IsAuditing => _node?.Scope.Recovery.IsAuditing == true;

    public DiskFaults DiskFaults { get; } = new();

    /// <summary>The node's view of key placement, or null if the node is down or not in a cluster.</summary>
    public Placement? Placement => _node?.Scope.Placement;

    /// <summary>The placement that the node would tell a client now. A paused node tells none.</summary>
    public Placement? ReportedPlacement => IsPaused ? null : Placement;

    public NodeClock Clock { get; } = new();

    private ProtocolProfile Profile => world.Scenario.Profile;

    private bool MeasuresWork => world.Scenario.Service is not null || world.Scenario.AssumedInputTime > TimeSpan.Zero;

    private bool IsIdle => IsUp && !IsPaused && !_isCommitting;

    /// <summary>Returns the node's state, or null if the node is down.</summary>
    // Without a disk reserve, the node itself learns of a full disk only when a write fails.
    public NodeSnapshot? GetSnapshot() =>
        _node?.Snapshot() is { } snapshot ? snapshot with { IsDiskFull = DiskFaults.IsFull } : null;

    /// <summary>Starts a new incarnation. The cause is the triggering log event's number, or 0 for none.</summary>
    public void Start(long cause)
    {
        (_incarnation, Outage) = (_incarnation + 1, null);
        Clock.Reset();
        var store = OpenStore();
        if (IsDiskErased && Profile.Has(ProtocolFeatures.ReplicaRebuild))
        {
            ReplicaRebuild.Mark(store);
            store.Commit();
            Rebuilds.Begin(world.Now);
            DiskFaults.Metadata = DiskMetadata.Empty.WithNote(ReplicaRebuild.MarkerName, [1]);
        }

        var auditsScans = Profile.Has(ProtocolFeatures.EncodedRows);
        var hasReserve = Profile.Has(ProtocolFeatures.DiskReserve);
        (_disk, IsDiskErased) = (new SimulatedDisk(store, DiskFaults, auditsScans, hasReserve), false);
        var nodeRandom = world.RootRandom.Stream(string.Create(CultureInfo.InvariantCulture, $"node/{id}/{_incarnation}"));
        var environment = new NodeEnvironment(Profile, IsPeerDisconnected)
        {
            GetWireVersion = peer => GetWireVersion(peer),
            GetLinkDelay = peer => world.Links?.GetDelay(position, peer),
            GetWorkTimes = MeasuresWork ? ServiceQueue.MeasureWorkTimes : null,
            IsWronglyPresumedLost = world.Scenario.WrongPresumptions.IsEmpty ? null : IsWronglyPresumedLost,
        };
        _node = new DynamoNode(id, world.Scenario.Node, world.GetInitialRings(id), _disk, nodeRandom, environment);
        Receive(NodeInput.Started, cause);
    }

    /// <summary>Crashes the node. <see cref="CrashLoss"/> determines which data is lost.</summary>
    public void Crash(CrashLoss loss, string reason, long cause, bool isRollback = false)
    {
        if (loss == CrashLoss.Memory && _isCommitting && TryCommit(out _))
        {
            _batch.LogStorageEvents(this);
        }

        List<OutgoingMessage> sentRequests = _hasSentBeforeCommit ? [.. _batch.OutgoingRequests] : [];
        Stop();
        if (loss == CrashLoss.Disk)
        {
            world.Stores.Erase(id);
            (IsDiskErased, DiskFaults.Metadata) = (!isRollback, DiskMetadata.Empty);
            DiskFaults.ClearAllCorruption();
        }

        var crash = Log(cause, new WorldEvent.NodeCrashed(id, loss, reason) { IsRollback = isRollback });
        sentRequests.ForEach(outgoing => Send(outgoing, crash));
        world.Links?.OnCrashed(position);
    }

    public DiskSnapshot TakeSnapshot() => new(Disk.ReadRows(), Disk.ReadHints(), DiskFaults.Metadata);

    /// <summary>Stops the node and replaces its disk. A node that was running starts again.</summary>
    public void Restore(DiskSnapshot snapshot)
    {
        var wasUp = IsUp;
        Crash(CrashLoss.Disk, "its disk was replaced by a snapshot", 0, isRollback: true);
        using (var store = OpenStore())
        {
            snapshot.CopyTo(store).ForEach(restored => Log(0, restored));
        }

        // A snapshot from before the first commit is an empty disk.
        (DiskFaults.Metadata, IsDiskErased) = (snapshot.Metadata, snapshot.Metadata.Incarnation == 0);
        if (wasUp)
        {
            Start(Log(0, new WorldEvent.NodeRestarted(id)));
        }
    }

    public void Pause()
    {
        IsPaused = true;
        WorkCheckpoints.Add((world.Now.Microseconds, MeasureWork()));
        Log(0, new WorldEvent.NodePaused(id));
    }

    public void Resume()
    {
        (IsPaused, Outage) = (false, null);
        WorkCheckpoints.Add((world.Now.Microseconds, MeasureWork()));
        Log(0, new WorldEvent.NodeResumed(id));
        if (_isCommitDue)
        {
            OnCommitDue(_incarnation);
        }
        else
        {
            ProcessQueuedInputs();
        }

        _serviceQueue?.Resume();
    }

    /// <summary>Fires a timer, unless it was set before the node's last restart.</summary>
    public void OnTimer(in ScheduledEvent due)
    {
        if (IsUp && due.Number == _incarnation)
        {
            Receive(NodeInput.TimerFired(TimerEventConverter.ToTimer(due, world.Nodes)), due.Cause);
        }
    }

    public void OnCommitDue(long incarnation)
    {
        if (!IsUp || incarnation != _incarnation)
        {
            return;
        }

        _isCommitDue = IsPaused; // A paused node handles the commit when it resumes.
        if (IsPaused)
        {
            return;
        }

        _isCommitting = false;
        FinishBatch();
        ProcessQueuedInputs();
    }

    /// <summary>Makes the node treat a peer as if a request to it had just timed out.</summary>
    public void Suspect(NodeId peer) => _node?.Scope.PeerReachability.Missed(peer, Clock.Read(world.Now));

    public void FlipBit(Key key)
    {
        DiskFaults.CorruptRow(key);
        Log(0, new WorldEvent.BitFlipped(id, key));
    }

    /// <summary>Returns the Merkle tree covering a ring position, or null if the node is down or has none.</summary>
    public MerkleNode? GetMerkleTree(RingPosition position, int levels) => _node?.MerkleTree(position, levels);

    /// <summary>Logs an event for this node and returns its number, or 0 if the run has no log.</summary>
    public long Log(long cause, TraceEvent traceEvent)
    {
        // The client notices such a loss much later, and an unnamed client logs nothing.
        if (traceEvent is TraceEvent.ClientAnswered sent && world.Clients.Cuts.DropsResponse(sent.Response.Operation))
        {
            traceEvent = sent with { IsDropped = true };
        }

        _requests.CountEvent(traceEvent, world.Now);
        world.ReplicaRequests?.OnEvent(traceEvent);
        var number = world.Log.Add(world.Now, id, cause, traceEvent);
        if (traceEvent is TraceEvent.PlacementChanged && number > 0 && Placement is { } known
            && !world.Membership.HasOtherFounders(id))
        {
            world.Membership.RecordPlacement(number, known);
        }

        return number;
    }

    /// <summary>Sends a message. Messages to a member that was never started are discarded.</summary>
    public void Send(in OutgoingMessage outgoing, long cause)
    {
        CoreInvariant.Assert(
            world.Scenario.NodesWithOldestWireVersion.IsEmpty
                || WireVersion.RequiredFor(outgoing.Message) <= GetWireVersion(outgoing.Receiver),
            "a peer must be sent only what its wire version can read", outgoing.Message);
        if (world.Nodes.TryFind(outgoing.Receiver, out var receiver))
        {
            var message = Profile.Has(ProtocolFeatures.ClockChecks)
                ? ClockMonitor.AddWallTime(outgoing.Message, world.Now + _clockOffset)
                : outgoing.Message;
            if (IsUp)
            {
                world.ReplicaRequests?.OnSent(position, receiver, message);
            }

            world.Send(position, receiver, ConvertToSimulatedTime(message), cause);
        }
    }

    public void ScheduleTimer(in ScheduledTimer timer, long cause) =>
        world.Queue.Enqueue(TimerEventConverter.ToEvent(timer.Timer, world.Now + timer.Delay, position, _incarnation, cause, world.Nodes));

    public void SendResponse(ClientResponse response) => world.Clients.SendResponse(response);

    public void SendResponse(CommandAnswer answer) => world.Commands.OnResponse(id, answer);

    /// <inheritdoc/>
    public void Dispose() => _disk?.Dispose();

    private bool EncodesRows => Profile.Has(ProtocolFeatures.EncodedRows) && !world.Options.SkipsRowEncoding;

    public IReplicaStore OpenStore() =>
        world.Stores is MemoryStoreFactory memory && EncodesRows
            ? memory.Open(id, keepsBytes: true)
            : world.Stores.Open(id);

    private int GetWireVersion(NodeId peer) =>
        world.Scenario.NodesWithOldestWireVersion is var old && (old.Contains(id) || old.Contains(peer))
            ? WireVersion.Oldest
            : WireVersion.Current;

    // A crash closes the peer's connections, which this node notices unless the link is cut.
    private bool IsPeerDisconnected(NodeId peer) =>
        world.Nodes.TryFind(peer, out var other) && !world.Processes[other].IsUp
        && !world.Network.IsCut(other, position);

    // An operator who gives up a member has checked that it is really silent, so a command sees no wrong presumption.
    private bool IsWronglyPresumedLost(NodeId peer) =>
        !_isHandlingCommand && world.Scenario.WrongPresumptions.Any(wrong => wrong.AppliesTo(id, peer, world.Now));

    private void ProcessQueuedInputs()
    {
        while (_inputQueue.Count > 0 && IsIdle)
        {
            ProcessBatch(_inputQueue.Dequeue());
        }
    }

    private void ProcessBatch(in QueuedNodeInput first)
    {
        try
        {
            StepBatch(first);
        }
        catch (StoreFailedException failed)
        {
            // In-memory state may be partially updated, so recover from disk.
            Crash(CrashLoss.Unsynced, failed.Message, 0);
            return;
        }

        var wait = _disk!.HasUncommittedWrites ? SampleCommitLatency() : TimeSpan.Zero;
        if (wait > TimeSpan.Zero)
        {
            _isCommitting = true;
            world.Queue.Enqueue(new ScheduledEvent((world.Now + wait).Microseconds, EventClass.Commit, position, Number: _incarnation));
        }
        else
        {
            FinishBatch();
        }
    }

    private void StepBatch(in QueuedNodeInput first)
    {
        _disk!.RetainsCommittedValues = _hasCommitLatency || DiskFaults.IsSlow;
        _batch.Clear();
        var extraInputs = _inputQueue.Count == 0 ? 0 : Math.Min(_inputQueue.Count, _diskRandom.NextInt32(world.Scenario.Disk.MaxBatch));
        var (now, fence) = (Clock.Read(world.Now), _node!.CommitFence);
        _clockOffset = now - world.Now;
        AddToBatch(first, now);
        for (; extraInputs > 0; extraInputs--)
        {
            AddToBatch(_inputQueue.Dequeue(), now);
        }

        _batch.StepDeferredRequests(_node, now);
        _hasSentBeforeCommit = Profile.Has(ProtocolFeatures.SendBeforeCommit) && _node.CommitFence == fence;
    }

    private void AddToBatch(in QueuedNodeInput queued, Instant now)
    {
        if (world.Scenario.AssumedInputTime > TimeSpan.Zero)
        {
            ServiceQueue.AssumeWork(queued.Input.What, world.Scenario.AssumedInputTime);
        }

        _requests.CountInput(queued.Input.What, world.Now);
        _isHandlingCommand = queued.Input.What is NodeCommand;
        var earlierAnswer = _isHandlingCommand ? _batch.LastAnswer : null;
        _batch.AddInput(_node!, ConvertToLocalTime(queued), now);
        if (queued.Input.What is NodeCommand command && !ReferenceEquals(_batch.LastAnswer, earlierAnswer))
        {
            world.Commands.OnHandled(command, _batch.LastAnswer, _node!.Scope);
            if (world.PlannedChanges.OnHandled(command, _batch.LastAnswer, _node) is { } next)
            {
                _batch.AddInput(_node, new QueuedNodeInput(NodeInput.CommandReceived(next), 0), now);
            }
        }

        _isHandlingCommand = false;
    }

    // Node clocks can differ, so a forwarded request carries its arrival time in simulated time, and each node converts
    // to its own clock. A real host sends the request's age instead.
    private QueuedNodeInput ConvertToLocalTime(in QueuedNodeInput waiting) => _clockOffset != TimeSpan.Zero && waiting.Input.What is Message.OfForwarding forwarded
        ? waiting with { Input = NodeInput.MessageReceived(waiting.Input.Sender, forwarded with { EnteredAt = Clock.ToLocalTime(forwarded.EnteredAt, world.Now) }) }
        : waiting;

    private Message ConvertToSimulatedTime(Message message) => _clockOffset != TimeSpan.Zero && message is Message.OfForwarding forwarded
        ? forwarded with { EnteredAt = forwarded.EnteredAt + -_clockOffset }
        : message;

    private TimeSpan SampleCommitLatency() => world.Scenario.Disk.CommitLatency.Draw(_diskRandom) + DiskFaults.SampleExtraDelay(_diskRandom);

    private void FinishBatch()
    {
        if (TryCommit(out var failure))
        {
            _hasSentBeforeCommit = false;
            world.PlannedChanges.OnCommitted(_node!);
            Rebuilds.OnCommitted(_node!, world.Now);
            _batch.ReleaseOutputs(this);
            return;
        }

        var fault = DiskFaults.CommitFaultName;
        var cause = fault is null ? 0 : world.Faults.GetInjectionEventNumber(fault);
        Crash(CrashLoss.Unsynced, failure, cause);
        if (fault is not null)
        {
            world.Faults.Heal(fault);
        }
    }

    // A failed commit crashes the node, because memory and disk disagree and only a restart from disk is safe.
    private bool TryCommit(out string failure)
    {
        failure = "";
        if (!_disk!.HasUncommittedWrites)
        {
            return true;
        }

        try
        {
            _disk.Commit();
        }
        catch (Exception exception) when (exception is CommitFailedException or StoreFullException or StoreFailedException)
        {
            failure = exception.Message;
            return false;
        }

        if (world.Log.IsTracing)
        {
            world.Log.AddBatchCommitted(world.Now, position, _batch.StepCount);
        }

        return true;
    }

    private void Stop()
    {
        _disk?.Dispose();
        (_disk, _node) = (null, null);
        _inputQueue.Clear();
        _serviceQueue?.Clear();
        _batch.Clear();
        (_isCommitting, _isCommitDue, _hasSentBeforeCommit, IsPaused) = (false, false, false, false);
        world.ReplicaRequests?.OnStopped(position);
        world.Clients.OnNodeCrashed(id);
        world.PlannedChanges.OnCrashed(id);
    }
}
