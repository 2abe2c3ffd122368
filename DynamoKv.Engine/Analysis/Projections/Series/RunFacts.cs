namespace DynamoKv.Engine.Projections.Series;

/// <summary>Collects the data for time-series plots, using only the event log. Not thread-safe.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RunFacts(VersionMode mode)
{
    /// <summary>The number of recent operations that are always retained.</summary>
    public const int MaxOperations = 20_000;

    private readonly List<OperationFact> _operations = [];
    private readonly Dictionary<OperationId, (int Index, Key Key)> _pendingOperations = [];
    private readonly Dictionary<Key, int> _lastWriteQuorums = [];
    private readonly StaleReadDetector _staleReadDetector = new(mode);
    private readonly FaultWindowTracker _faultTracker = new();
    private readonly TraceGapTracker _gapTracker = new();
    private readonly ClientOperationTracker _clients = new(MaxOperations);

    /// <summary>The retained operations, in arrival order.</summary>
    public IReadOnlyList<OperationFact> Operations => _operations;

    /// <summary>The operations as metrics count them: once each, including retries and a preceding read.</summary>
    internal IEnumerable<OperationFact> LogicalOperations =>
        _operations.Where(fact => fact.AtClient is null).Concat(_clients.Operations);

    /// <summary>True if the keys hold sets, whose reads are not checked for staleness.</summary>
    internal bool HasSets { get; init; }

    /// <summary>The number of older operations that were discarded.</summary>
    public long Forgotten { get; private set; }

    /// <summary>The fault windows, ordered by start time.</summary>
    public IReadOnlyList<FaultWindow> Faults => _faultTracker.WindowsByStartTime;

    /// <summary>The intervals in which events from a live node are missing. Empty in a simulation.</summary>
    public IReadOnlyList<TraceGap> Gaps => _gapTracker.Gaps;

    /// <summary>True if events of a live cluster were lost because they arrived too fast to be read.</summary>
    public bool HasMissed { get; private set; }

    public LegDelays Delays { get; } = new();

    /// <summary>The time of the earliest entry, or null if there are no entries.</summary>
    public Instant? Since { get; private set; }

    /// <summary>Initializes the active faults and trace gaps for a log whose older entries were discarded.</summary>
    public RunFacts BeginAfter(ClusterSnapshot before)
    {
        ArgumentNullException.ThrowIfNull(before);
        foreach (var fault in before.Faults.Values)
        {
            _faultTracker.Add(new LogEntry(before.EventNumber, fault.Since, null, 0, new WorldEvent.FaultInjected(fault.Id, fault.Description)));
        }

        foreach (var node in before.Nodes.Values.Where(node => !node.IsTraced))
        {
            _gapTracker.Open(node.Id, before.Now);
        }

        return this;
    }

    public RunFacts Add(IEnumerable<LogEntry> entries)
    {
        foreach (var entry in entries)
        {
            Since = Since < entry.HappenedAt ? Since : entry.HappenedAt;
            Add(entry);
        }

        return this;
    }

    private void Add(LogEntry entry)
    {
        switch (entry.What)
        {
            case TraceEvent.RequestEntered entered:
                RecordRequest(entered.Request, LogPosition.Of(entry));
                break;
            case TraceEvent.Coordinating coordinating:
                UpdateOperation(coordinating.Operation, fact => fact with { Coordinator = entry.Node });
                break;
            case TraceEvent.ClientAnswered answered:
                RecordResponse(answered.Response, LogPosition.Of(entry));
                break;
            case WorldEvent.OfClient clientEvent:
                _clients.Add(clientEvent, LogPosition.Of(entry));
                break;
            case TraceEvent.VersionsStored { Reason: StoreReason.Coordinated, Operation: { } operation } stored:
                _staleReadDetector.RecordStored(stored.Key, operation, entry.Node, stored.Versions);
                break;
            case TraceEvent.HintKept { Operation: { } operation } hint:
                _staleReadDetector.RecordStored(hint.Key, operation, entry.Node, hint.Versions);
                break;
            case WorldEvent.MessageSent sent:
                Delays.Add(sent, entry.At);
                break;
            case WorldEvent.NodeCrashed crashed:
                // The clients connected to a crashed node never get a response.
                MarkPendingAsUnknown(crashed.Node).ForEach(operation => _pendingOperations.Remove(operation));
                _faultTracker.Add(entry);
                break;
            case WorldEvent.TraceMissing gap:
                _gapTracker.Add(gap, entry.At);
                HasMissed |= gap.Events > 0;
                MarkPendingAsUnknown(gap.Node); // A response that arrives later still updates the state.
                break;
            case WorldEvent.OfLive live:
                _gapTracker.Add(live, entry.At);
                break;
            default:
                _faultTracker.Add(entry);
                break;
        }
    }

    private void RecordRequest(ClientRequest request, LogPosition now)
    {
        if (_operations.Count == 2 * MaxOperations)
        {
            DiscardOldestOperations();
        }

        _pendingOperations[request.Operation] = (_operations.Count, request.Key);
        var attempt = _clients.Find(request.Operation);
        attempt?.AtNode = OperationState.Running;
        var fact = new OperationFact(request.Operation, request.Kind, now.Time);
        _operations.Add(fact with { AtClient = attempt, EnteredLine = now.Number });
        if (request.Kind != OperationKind.Get)
        {
            _staleReadDetector.RecordRequest(request.Key, _operations[^1]);
        }
    }

    private void DiscardOldestOperations()
    {
        _operations.RemoveRange(0, MaxOperations);
        Forgotten += MaxOperations;
        foreach (var (operation, (index, key)) in _pendingOperations.ToArray())
        {
            if (index < MaxOperations)
            {
                _pendingOperations.Remove(operation);
            }
            else
            {
                _pendingOperations[operation] = (index - MaxOperations, key);
            }
        }
    }

    private void UpdateOperation(OperationId operation, Func<OperationFact, OperationFact> change)
    {
        if (_pendingOperations.TryGetValue(operation, out var open))
        {
            _operations[open.Index] = change(_operations[open.Index]);
        }
    }

    private void RecordResponse(ClientResponse response, LogPosition now)
    {
        if (!_pendingOperations.Remove(response.Operation, out var open))
        {
            return;
        }

        var fact = _operations[open.Index] with { AnsweredAt = now.Time, State = OperationView.StateOf(response) };
        fact.AtClient?.AtNode = fact.State;
        if (fact.Kind != OperationKind.Get)
        {
            _staleReadDetector.RecordResponse(open.Key, response, now);
        }
        else if (response is ClientResponse.Read read && !HasSets)
        {
            var (isStale, newest) = _staleReadDetector.CheckRead(open.Key, read.Versions, fact);
            fact = fact with { IsStale = isStale, Age = fact.EnteredAt - newest, Quorum = GetQuorum(open.Key, read) };
        }

        if (response is ClientResponse.NothingToDelete && !HasSets)
        {
            // A delete that found no value counts as an empty read.
            fact = fact with { IsStale = _staleReadDetector.CheckRead(open.Key, SiblingSet.Empty, fact).IsStale };
        }

        if (response is ClientResponse.Stored { NewVersion: not null })
        {
            _lastWriteQuorums[open.Key] = response.Replicas.Required;
        }

        _operations[open.Index] = fact;
    }

    private Quorum? GetQuorum(Key key, ClientResponse.Read read)
    {
        var (r, w) = (read.Replicas.Required, _lastWriteQuorums.GetValueOrDefault(key));
        return r > 0 && w > 0 ? new Quorum(Math.Max(read.Replicas.Asked.Length, Math.Max(r, w)), r, w) : null;
    }

    /// <summary>Marks the pending operations that a node accepted as unknown, and returns their IDs.</summary>
    private List<OperationId> MarkPendingAsUnknown(NodeId node)
    {
        List<OperationId> waiting = [.. _pendingOperations.Keys.Where(operation => operation.Entry == node)];
        waiting.ForEach(operation => UpdateOperation(operation, fact => fact with { State = OperationState.Unknown }));
        return waiting;
    }
}
