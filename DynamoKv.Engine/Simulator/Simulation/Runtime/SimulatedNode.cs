using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Engine.Simulation.Runtime;

/// <summary>
/// Hands a node its inputs in batches, commits, and only then releases what the node asks for: the duties of a
/// world. While a commit is under way inputs wait. What waits dies with the process.
/// </summary>
internal sealed partial class SimulatedNode(World world, int position, NodeId id) : IDisposable
{
    private readonly DeterministicRandom _chance = world.Root.Stream($"disk/{id}");
    private readonly Queue<WaitingInput> _waiting = new();
    private readonly Batch _batch = new(world.Log.IsTracing, world.Scenario.Disk.GathersRequests);
    private readonly bool _commitsTakeTime = !world.Scenario.Disk.CommitLatency.IsZero;
    private DynamoNode? _node;
    private SimulatedDisk? _disk;
    private long _life;
    private bool _isCommitting;
    private bool _isCommitDue;
    private bool _hasSentAhead; // a real node would have, of the batch that is not released yet
    private TimeSpan _ahead; // of the world's time, by its clock, when the batch was stepped

    /// <summary>Its name.</summary>
    public NodeId Id => id;

    /// <summary>Whether the process runs (paused or not).</summary>
    public bool IsUp => _node is not null;

    /// <summary>Whether the process is frozen.</summary>
    public bool IsPaused { get; private set; }

    /// <summary>What is wrong with its disk.</summary>
    public DiskFaults DiskFaults { get; } = new();

    /// <summary>Where keys live, as the node knows it; null while it is down or knows no cluster.</summary>
    public Placement? Placement => _node?.Scope.Placement;

    /// <summary>Its clock, which need not show the world's time.</summary>
    public NodeClock Clock { get; } = new();

    private bool IsFree => IsUp && !IsPaused && !_isCommitting;

    /// <summary>What the node says of itself; null while it is down.</summary>
    public NodeSnapshot? Snapshot() => _node?.Snapshot();

    /// <summary>Begins a life.</summary>
    /// <param name="cause">The log entry that led to it; 0: none.</param>
    public void Start(long cause)
    {
        _life++;
        Clock.Restart();
        _disk = new SimulatedDisk(world.Stores.Open(id), DiskFaults);
        var chance = world.Root.Stream(string.Create(CultureInfo.InvariantCulture, $"node/{id}/{_life}"));
        _node = new DynamoNode(id, world.Scenario.Node, world.RingsOf(id), _disk, chance);
        _node.Scope.Scans = world.Scenario.Disk.Scans;
        _node.Scope.SendsDigests = world.Scenario.Disk.SendsDigests;
        Take(NodeInput.Started, cause);
    }

    /// <summary>Ends the life; see <see cref="CrashLoss"/> for what is lost with it.</summary>
    public void Crash(CrashLoss loss, string why, long cause)
    {
        if (loss == CrashLoss.Memory && _isCommitting && TryCommit(out _))
        {
            _batch.ReleaseStored(this);
        }

        List<OutgoingMessage> escaped = _hasSentAhead ? [.. _batch.Requests] : [];
        Stop();
        if (loss == CrashLoss.Disk)
        {
            world.Stores.Erase(id);
            DiskFaults.Replace();
        }

        var crash = Log(cause, new WorldEvent.NodeCrashed(id, loss, why));
        escaped.ForEach(outgoing => Send(outgoing, crash));
    }

    /// <summary>Freezes the process.</summary>
    public void Pause()
    {
        IsPaused = true;
        Log(0, new WorldEvent.NodePaused(id));
    }

    /// <summary>Goes on with all that arrived meanwhile.</summary>
    public void Resume()
    {
        IsPaused = false;
        Log(0, new WorldEvent.NodeResumed(id));
        if (_isCommitDue)
        {
            OnCommitDue(_life);
        }
        else
        {
            TakeBatches();
        }

        _service?.Resume();
    }

    /// <summary>A timer is due; it counts only in the life that asked for it.</summary>
    public void OnTimer(in ScheduledEvent due)
    {
        if (IsUp && due.Number == _life)
        {
            Take(NodeInput.TimerFired(WaitingTimers.TimerOf(due, world.Nodes)), due.Cause);
        }
    }

    /// <summary>A commit's time is over.</summary>
    public void OnCommitDue(long life)
    {
        if (!IsUp || life != _life)
        {
            return;
        }

        _isCommitDue = IsPaused; // a frozen process does not hear from its disk
        if (IsPaused)
        {
            return;
        }

        _isCommitting = false;
        FinishBatch();
        TakeBatches();
    }

    /// <summary>Damages a stored row.</summary>
    public void FlipBit(Key key)
    {
        DiskFaults.Flip(key);
        Log(0, new WorldEvent.BitFlipped(id, key));
    }

    /// <summary>A node's tree over the range that has a position; null: the node is down, or has none.</summary>
    public MerkleNode? MerkleTree(RingPosition position, int levels) => _node?.MerkleTree(position, levels);

    /// <summary>Says what happened here; gives the number of the line, 0 when nobody keeps a log.</summary>
    public long Log(long cause, TraceEvent what)
    {
        var number = world.Log.Add(world.Now, id, cause, what);
        if (what is TraceEvent.PlacementChanged && number > 0 && Placement is { } known)
        {
            world.Membership.Learn(number, known);
        }

        return number;
    }

    /// <summary>Sends a message of the node. One to a member that nobody ever started reaches nobody.</summary>
    public void Send(in OutgoingMessage outgoing, long cause)
    {
        if (world.Nodes.TryFind(outgoing.Receiver, out var receiver))
        {
            world.Network.Send(position, receiver, Leaving(outgoing.Message), world.Now, cause);
        }
    }

    /// <summary>Sets a timer of the node.</summary>
    public void Schedule(in ScheduledTimer timer, long cause) =>
        world.Queue.Add(WaitingTimers.EventOf(timer.Timer, world.Now + timer.Delay, position, _life, cause, world.Nodes));

    /// <summary>Hands an answer to the client.</summary>
    public void Answer(ClientResponse response) => world.Clients.OnAnswer(response);

    /// <summary>Hands an answer to the administrator.</summary>
    public void Answer(CommandAnswer answer) => world.Commands.OnAnswer(id, answer);

    /// <inheritdoc/>
    public void Dispose() => _disk?.Dispose();

    private void TakeBatches()
    {
        while (_waiting.Count > 0 && IsFree)
        {
            TakeBatch(_waiting.Dequeue());
        }
    }

    private void TakeBatch(in WaitingInput first)
    {
        try
        {
            StepBatch(first);
        }
        catch (StoreFailedException failed)
        {
            Crash(CrashLoss.Unsynced, failed.Message, 0); // half a step is in memory: only the disk can be believed
            return;
        }

        var wait = _disk!.HasWrites ? DrawCommitTime() : TimeSpan.Zero;
        if (wait > TimeSpan.Zero)
        {
            _isCommitting = true;
            world.Queue.Add(new ScheduledEvent((world.Now + wait).Microseconds, EventClass.Commit, position, Number: _life));
        }
        else
        {
            FinishBatch();
        }
    }

    private void StepBatch(in WaitingInput first)
    {
        _disk!.KeepsBefore = _commitsTakeTime || DiskFaults.IsSlow;
        _batch.Clear();
        var more = _waiting.Count == 0 ? 0 : Math.Min(_waiting.Count, _chance.NextInt32(world.Scenario.Disk.MaxBatch));
        var (now, fence) = (Clock.Read(world.Now), _node!.Fence);
        _ahead = now - world.Now;
        _batch.Take(_node, Understood(first), now);
        for (; more > 0; more--)
        {
            _batch.Take(_node, Understood(_waiting.Dequeue()), now);
        }

        _batch.StepGathered(_node, now);
        _hasSentAhead = world.Scenario.Disk.SendsAhead && _node.Fence == fence;
    }

    // A forwarded request says when it entered, and the clocks of two nodes may be far apart: on its way it has the
    // world's time. The host of a real node sends its age instead.
    private WaitingInput Understood(in WaitingInput waiting) => _ahead != TimeSpan.Zero && waiting.Input.What is Message.ForwardedRequest forwarded
        ? waiting with { Input = NodeInput.MessageReceived(waiting.Input.Sender, forwarded with { EnteredAt = Clock.Since(forwarded.EnteredAt, world.Now) }) }
        : waiting;

    private Message Leaving(Message message) => _ahead != TimeSpan.Zero && message is Message.ForwardedRequest forwarded
        ? forwarded with { EnteredAt = forwarded.EnteredAt + -_ahead }
        : message;

    private TimeSpan DrawCommitTime() => world.Scenario.Disk.CommitLatency.Draw(_chance) + DiskFaults.DrawDelay(_chance);

    private void FinishBatch()
    {
        if (TryCommit(out var failure))
        {
            _hasSentAhead = false;
            _batch.Release(this);
            return;
        }

        var fault = DiskFaults.CommitFault;
        var cause = fault is null ? 0 : world.Faults.EntryOf(fault);
        Crash(CrashLoss.Unsynced, failure, cause);
        if (fault is not null)
        {
            world.Faults.Heal(fault);
        }
    }

    // A commit that fails ends the process: memory and disk disagree, and only a restart from disk is safe.
    private bool TryCommit(out string failure)
    {
        failure = "";
        if (!_disk!.HasWrites)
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
            world.Log.AddCommitted(world.Now, position, _batch.Count);
        }

        return true;
    }

    private void Stop()
    {
        _disk?.Dispose();
        (_disk, _node) = (null, null);
        _waiting.Clear();
        _service?.Clear();
        _batch.Clear();
        (_isCommitting, _isCommitDue, _hasSentAhead, IsPaused) = (false, false, false, false);
        world.Clients.Forget(id);
    }
}
