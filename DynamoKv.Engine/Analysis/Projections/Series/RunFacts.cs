namespace DynamoKv.Engine.Projections.Series;

/// <summary>Collects the data for time-series plots, using only the event log. Not thread-safe.</summary>
internal sealed class RunFacts(VersionMode mode)
{
    /// <summary>The number of recent operations that are always retained.</summary>
    public const int MaxOperations = 20_000;

    private readonly RequestTracker _requests = new();
    private readonly Dictionary<RequestAttempt, (bool? IsStale, TimeSpan? Age, Quorum? Quorum)> _checkedReads = [];
    private readonly Dictionary<Key, int> _lastWriteQuorums = [];
    private readonly StaleReadDetector _staleReadDetector = new(mode);
    private readonly FaultWindowTracker _faultTracker = new();
    private readonly TraceGapTracker _gapTracker = new();
    private readonly List<(Instant At, Quorum Quorum)> _quorumChanges = [];
    private OperationFact[]? _operations;

    /// <summary>The retained operations, in arrival order.</summary>
    public IReadOnlyList<OperationFact> Operations => _operations ??=
        [.. _requests.Attempts.Where(one => one.Entered is not null)
            .OrderBy(one => one.Entered?.Number).Select(ToFact)];

    /// <summary>The operations as metrics count them: once each, including retries and a preceding read.</summary>
    internal IEnumerable<OperationFact> LogicalOperations => _requests.Requests.Select(last => last.ToRequest());

    /// <summary>True if the keys hold sets, whose reads are not checked for staleness.</summary>
    internal bool HasSets { get; init; }

    /// <summary>The number of older operations that were discarded.</summary>
    public long Forgotten { get; private set; }

    /// <summary>The fault windows, ordered by start time.</summary>
    public IReadOnlyList<FaultWindow> Faults => _faultTracker.WindowsByStartTime;

    /// <summary>The intervals in which events from a live node are missing. Empty in a simulation.</summary>
    public IReadOnlyList<TraceGap> Gaps => _gapTracker.Gaps;

    /// <summary>Each change of the cluster's N, R and W, at the time when the first node learned of it.</summary>
    internal IReadOnlyList<(Instant At, Quorum Quorum)> QuorumChanges => _quorumChanges;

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
            DiscardOldOperations();
        }

        _operations = null;
        return this;
    }

    private void Add(LogEntry entry)
    {
        var attempt = _requests.Add(entry);
        switch (entry.What)
        {
            case TraceEvent.RequestEntered when attempt is { Kind: not OperationKind.Get }:
                _staleReadDetector.RecordRequest(attempt.Key, attempt);
                break;
            case TraceEvent.ClientAnswered answered when attempt is not null:
                RecordResponse(attempt, answered.Response, LogPosition.Of(entry));
                break;
            case TraceEvent.VersionsStored { Reason: StoreReason.Coordinated, Operation: { } operation } stored:
                _staleReadDetector.RecordStored(stored.Key, operation, entry.Node, stored.Versions);
                break;
            case TraceEvent.HintKept { Operation: { } operation } hint:
                _staleReadDetector.RecordStored(hint.Key, operation, entry.Node, hint.Versions);
                break;
            case TraceEvent.QuorumChanged { Next: { } next } when _quorumChanges.LastOrDefault().Quorum != next:
                _quorumChanges.Add((entry.HappenedAt, next));
                break;
            case WorldEvent.MessageSent sent:
                Delays.Add(sent, entry.At);
                break;
            case WorldEvent.TraceMissing gap:
                _gapTracker.Add(gap, entry.At);
                HasMissed |= gap.Events > 0;
                break;
            case WorldEvent.OfLive live:
                _gapTracker.Add(live, entry.At);
                break;
            default:
                _faultTracker.Add(entry);
                break;
        }
    }

    private void DiscardOldOperations()
    {
        if (_requests.Attempts.Count <= 2 * MaxOperations)
        {
            return;
        }

        var oldest = _requests.Attempts.Take(MaxOperations).ToHashSet();
        _requests.Forget(oldest.Contains);
        Forgotten += MaxOperations;
        foreach (var attempt in oldest)
        {
            _checkedReads.Remove(attempt);
        }
    }

    private void RecordResponse(RequestAttempt attempt, ClientResponse response, LogPosition now)
    {
        var key = attempt.Key;
        if (attempt.Kind != OperationKind.Get)
        {
            _staleReadDetector.RecordResponse(key, response, now);
        }
        else if (response is ClientResponse.Read read && !HasSets)
        {
            var (isStale, newest) = _staleReadDetector.CheckRead(key, read.Versions, attempt);
            _checkedReads[attempt] = (isStale, attempt.Entered?.Time - newest, GetQuorum(key, read));
        }

        if (response is ClientResponse.NothingToDelete && !HasSets)
        {
            // A delete that found no value counts as an empty read.
            _checkedReads[attempt] = (_staleReadDetector.CheckRead(key, SiblingSet.Empty, attempt).IsStale, null, null);
        }

        if (response is ClientResponse.Stored { NewVersion: not null })
        {
            _lastWriteQuorums[key] = response.Replicas.Required;
        }
    }

    private Quorum? GetQuorum(Key key, ClientResponse.Read read)
    {
        var (r, w) = (read.Replicas.Required, _lastWriteQuorums.GetValueOrDefault(key));
        return r > 0 && w > 0 ? new Quorum(Math.Max(read.Replicas.Asked.Length, Math.Max(r, w)), r, w) : null;
    }

    private OperationFact ToFact(RequestAttempt attempt)
    {
        var (isStale, age, quorum) = _checkedReads.GetValueOrDefault(attempt);
        return new OperationFact(attempt.Operation, attempt.Kind, attempt.Entered!.Value.Time)
        {
            AnsweredAt = attempt.Answered?.Time,
            State = attempt.StateAtNode!.Value,
            Coordinator = attempt.Coordinator,
            IsStale = isStale,
            Age = age,
            Quorum = quorum,
            Attempt = attempt,
        };
    }
}
