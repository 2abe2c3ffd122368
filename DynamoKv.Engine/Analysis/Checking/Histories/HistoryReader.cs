namespace DynamoKv.Engine.Checking.Histories;

/// <summary>
/// Builds a history from a run's events, supplied in order. An operation without a response stays open. A TTL
/// expiration is recorded as a delete with an unknown outcome, and a preloaded value as an acknowledged write.
/// </summary>
public sealed class HistoryReader(HistoryReaderOptions? options = null)
{
    private readonly HistoryReaderOptions _options = options ?? new HistoryReaderOptions();
    private readonly Dictionary<OperationId, LoggedOperation> _operationsById = [];
    private readonly List<LoggedOperation> _operations = [];
    private readonly HashSet<Dot> _knownDots = [];
    private readonly List<(Key Key, Sibling Version, long Line)> _preloaded = [];
    private readonly UnreadVersionTracker? _unread = options?.Mode == VersionMode.VectorClock ? new() : null;
    // Requests that have not reached their nodes yet.
    private readonly Dictionary<OperationId, (WorldEvent.ClientAsked Asked, LogEntry Entry)> _inFlightRequests = [];
    // Requests that the client gave up on before they reached a node.
    private readonly List<(OperationId Operation, WorldEvent.ClientAsked Asked, LogEntry Begin, LogEntry End)> _abandonedRequests = [];
    private readonly Dictionary<OperationId, (FailureCause Cause, Instant At)> _abandonments = [];
    private readonly Dictionary<NodeId, Instant?> _restartTimes = []; // Null while the node is down.

    public static History Read(IEnumerable<LogEntry> log, HistoryReaderOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(log);
        var reader = new HistoryReader(options);
        foreach (var entry in log)
        {
            reader.Take(entry);
        }

        return reader.ToHistory();
    }

    public void Take(LogEntry entry)
    {
        ArgumentNullException.ThrowIfNull(entry);
        switch (entry.What)
        {
            case WorldEvent.ClientAsked asked:
                _inFlightRequests[asked.Operation] = (asked, entry);
                break;
            case WorldEvent.ClientLeft { Operation: { } id } left:
                RecordAbandonment(id, left.Reason, entry);
                break;
            case WorldEvent.NodeCrashed { Node: var node }:
                _restartTimes[node] = null;
                break;
            case WorldEvent.NodeRestarted { Node: var node }:
                _restartTimes[node] = entry.At;
                break;
            case TraceEvent.RequestEntered { Request: var request } when !_operationsById.ContainsKey(request.Operation):
                AddOperation(request, entry);
                break;
            case WorldEvent.ClientHeard received when _operationsById.TryGetValue(received.Operation, out var known):
                known.RecordResponseReceived(entry.At, entry.Number);
                break;
            case TraceEvent.VersionsStored { Reason: StoreReason.Coordinated, Operation: { } id } stored when _operationsById.TryGetValue(id, out var known):
                RecordNewVersions(known, stored.Versions, entry);
                break;
            case TraceEvent.VersionsStored { Reason: StoreReason.Coordinated, Operation: { } id } stored:
                RecoverWrite(id, stored, entry);
                break;
            case TraceEvent.VersionsStored { Reason: StoreReason.Preloaded, Versions.Siblings: [var version] } stored
                when _knownDots.Add(version.Dot):
                _preloaded.Add((stored.Key, version, entry.Number));
                break;
            case TraceEvent.HintKept { Operation: { } id } hint when _operationsById.TryGetValue(id, out var known):
                RecordNewVersions(known, hint.Versions, entry); // A fallback node that coordinates stores only a hint.
                break;
            case TraceEvent.ClientAnswered { Response: var response } when _operationsById.TryGetValue(response.Operation, out var known):
                known.RecordResponseSent(response, entry.At, entry.Number);
                _unread?.OnResponse(known, response);
                break;
            default:
                break;
        }
    }

    public History ToHistory()
    {
        List<HistoryRow> rows = [.. _operations.Select(operation => operation.ToRow(_options, _abandonments))];
        var asked = rows.Count;
        for (var index = 0; index < asked; index++)
        {
            if (_operations[index].Request is ClientRequest.Put { Content.TimeToLive: { } timeToLive } && rows[index].MayHaveHappened)
            {
                rows.Add(CreateExpirationRow(rows[index], timeToLive, rows.Count + 1));
            }
        }

        var last = rows.Count;
        rows.AddRange(_abandonedRequests.Where(item => !_operationsById.ContainsKey(item.Operation)).Select(item => CreateUndeliveredRow(item.Asked, item.Begin, item.End, ++last)));
        var left = _abandonedRequests.Select(item => item.Operation).ToHashSet();
        rows.AddRange(_inFlightRequests.Where(item => !left.Contains(item.Key)).OrderBy(item => item.Value.Entry.Number)
            .Select(item => CreateUndeliveredRow(item.Value.Asked, item.Value.Entry, null, ++last)));
        rows.AddRange(_preloaded.Select(item => CreatePreloadRow(item.Key, item.Version, item.Line, ++last)));
        return History.Of(SetOperationConverter.ConvertRows(rows, _operations, _options.ElementsOf), _options.Mode != VersionMode.LastWriteWins);
    }

    private LoggedOperation AddOperation(ClientRequest request, LogEntry entry)
    {
        var operation = new LoggedOperation(_operations.Count + 1, request, entry.At, entry.Number)
        {
            Client = FindClient(request.Operation),
        };
        _unread?.OnRequest(operation);
        _operations.Add(operation);
        _operationsById.Add(request.Operation, operation);
        _inFlightRequests.Remove(request.Operation);
        return operation;
    }

    // A node that crashes during a commit logs what it stored, but not the request. The write still took effect.
    private void RecoverWrite(OperationId id, TraceEvent.VersionsStored stored, LogEntry entry)
    {
        var version = stored.Versions.Siblings
            .FirstOrDefault(one => one.Dot.Actor.Node == entry.Node && !_knownDots.Contains(one.Dot));
        if (version is null || entry.Node != id.Entry || !_inFlightRequests.ContainsKey(id))
        {
            return;
        }

        var content = new WriteContent(version.Value, version.ContentType);
        ClientRequest request = version.IsTombstone
            ? new ClientRequest.Delete(id, stored.Key, RequestOptions.None, Context: null)
            : new ClientRequest.Put(id, stored.Key, RequestOptions.None, content, Context: null, OnlyIfAbsent: false);
        RecordNewVersions(AddOperation(request, entry), stored.Versions, entry);
    }

    private void RecordAbandonment(OperationId operation, ClientLoss reason, LogEntry entry)
    {
        var wasNodeDown = false;
        if (_inFlightRequests.TryGetValue(operation, out var lost))
        {
            _abandonedRequests.Add((operation, lost.Asked, lost.Entry, entry));
            wasNodeDown = _restartTimes.TryGetValue(operation.Entry, out var restart)
                && (restart is null || restart > lost.Entry.At);
        }

        _abandonments[operation] = (FailureClassifier.Classify(reason, wasNodeDown), entry.At);
    }

    private HistoryClient? FindClient(OperationId operation) =>
        _inFlightRequests.TryGetValue(operation, out var sent)
            ? new HistoryClient(sent.Asked.Client, sent.Asked.Intended, sent.Entry.At)
            {
                Intent = sent.Asked.Intent,
                SentLine = sent.Entry.Number,
                LogsResponseArrival = true,
            }
            : _options.ClientOf?.Invoke(operation);

    // The new version is the one with an unseen dot from the coordinator. With last-write-wins, that version may
    // already have been overwritten.
    private void RecordNewVersions(LoggedOperation operation, SiblingSet versions, LogEntry entry)
    {
        foreach (var sibling in versions.Siblings)
        {
            if (sibling.Dot.Actor.Node == entry.Node && operation.MayHaveWritten(sibling) && _knownDots.Add(sibling.Dot))
            {
                operation.RecordStoredVersion(sibling);
                _unread?.OnStored(operation, sibling.Dot);
            }
        }
    }

    // A request that reached no node has failed, unless the client is still waiting (end is null).
    private HistoryRow CreateUndeliveredRow(WorldEvent.ClientAsked request, LogEntry begin, LogEntry? end, int number) => new()
    {
        Number = number,
        Process = LoggedOperation.GetProcess(request.Client),
        Operation = request.Operation.ToString(),
        Intent = request.Intent,
        Kind = request.Kind switch { OperationKind.Get => HistoryKind.Read, OperationKind.Delete => HistoryKind.Delete, _ => HistoryKind.Write },
        Key = request.Key,
        Intended = request.Intended,
        Invoked = begin.At,
        Returned = end?.At,
        Outcome = end is null ? HistoryOutcome.Info : HistoryOutcome.Fail,
        FailureCause = _abandonments.TryGetValue(request.Operation, out var left) ? left.Cause : FailureCause.Other,
        BeginLine = begin.Number,
        EndLine = end?.Number ?? 0,
        TieBreak = TieBreak.FromEvents(begin.Number, end?.Number ?? 0),
    };

    private static HistoryRow CreatePreloadRow(Key key, Sibling version, long line, int number) => new()
    {
        Number = number,
        Operation = HistoryRow.PreloadOperation,
        Kind = HistoryKind.Write,
        Key = key,
        Written = new HistoryValue(HistoryValueLabel.Create(version.Value), version.Dot),
        Context = VectorClock.Empty,
        Invoked = Instant.Zero,
        Returned = Instant.Zero,
        Outcome = HistoryOutcome.Ok,
        BeginLine = line,
        EndLine = line,
        TieBreak = TieBreak.FromEvents(line, line),
    };

    private static HistoryRow CreateExpirationRow(HistoryRow row, TimeSpan timeToLive, int number) => row with
    {
        Number = number,
        Process = null,
        Intent = null,
        IsExpiration = true,
        Operation = $"at expiry of {row.Operation}",
        Kind = HistoryKind.Delete,
        Written = new HistoryValue(null),
        OtherDots = [],
        Context = row.Written?.Dot is { } dot ? VectorClock.Empty.Including(dot) : VectorClock.Empty,
        Invoked = row.Invoked + timeToLive,
        Intended = null,
        Returned = null,
        Outcome = HistoryOutcome.Info,
        EndLine = 0,
    };
}
