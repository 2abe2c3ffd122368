using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Projections.Series;

/// <summary>
/// Follows client requests while a log grows, and decides what a crash, a trace gap or a retry means for them. The
/// checkers build their history independently. The owner bounds memory with <see cref="Forget"/>. Not thread-safe.
/// </summary>
internal sealed class RequestTracker
{
    private readonly List<RequestAttempt> _attempts = [];
    private readonly Dictionary<OperationId, RequestAttempt> _byOperation = [];
    private readonly Dictionary<string, (string Intent, RequestAttempt Attempt)> _lastByClient = [];

    /// <summary>The attempts whose start is in the log, in that order.</summary>
    public IReadOnlyList<RequestAttempt> Attempts => _attempts;

    /// <summary>The last attempt of each request, so that retries and a preceding read do not count again.</summary>
    public IEnumerable<RequestAttempt> Requests => _attempts.Where(attempt => attempt.IsLast);

    /// <summary>Returns what the metric catalog needs to measure the requests that ended in one window.</summary>
    public static RunSlice ToSlice(IEnumerable<RequestAttempt> ended, TimeSpan length) =>
        TimelineRecorder.RecordEnded(ended.Select(request => request.ToRequest().ToMeasured()), length);

    /// <summary>Returns the requests that ended after a time, except those whose end a trace gap hides.</summary>
    public RequestAttempt[] FindEnded(Instant after) =>
        [.. Requests.Where(request => request.End?.At.LoggedAt > after && !request.IsUntraced)];

    public void Forget(Func<RequestAttempt, bool> isOld)
    {
        _attempts.RemoveAll(attempt => isOld(attempt));
        foreach (var (operation, _) in _byOperation.Where(known => isOld(known.Value)))
        {
            _byOperation.Remove(operation);
        }
    }

    /// <summary>Applies the next entry, and returns the attempt to which it belongs, if any.</summary>
    public RequestAttempt? Add(LogEntry entry)
    {
        var now = LogPosition.Of(entry);
        var attempt = EventSubject.OperationOf(entry.What) is { } id ? _byOperation.GetValueOrDefault(id) : null;
        switch (entry.What)
        {
            case WorldEvent.ClientAsked asked:
                return StartAtClient(asked, now);
            case TraceEvent.RequestEntered { Request: var request }:
                attempt = attempt is { Entered: null }
                    ? attempt
                    : Start(new RequestAttempt(request.Operation, request.Kind, request.Key, now));
                (attempt.Entered, attempt.StateAtNode) = (now, OperationState.Running);
                break;
            case TraceEvent.Coordinating when attempt is { Answered: null }:
                attempt.Coordinator = entry.Node;
                break;
            case TraceEvent.ClientAnswered answered when attempt is { Answered: null }:
                (attempt.Answered, attempt.IsUntraced) = (now, false);
                EndAtNode(attempt, OperationView.StateOf(answered), now);
                attempt.StateAtNode = OperationView.StateOf(answered.Response); // The node does not notice a cut.
                break;
            case WorldEvent.OfClient ended when attempt is not null:
                (attempt.Client, attempt.End) = (ended.Client, (GetState(ended), now));
                attempt.IsAbandoned = ended is WorldEvent.ClientLeft;
                break;
            case WorldEvent.ClientLeft { Reason: ClientLoss.NobodyUp } left when FindPrevious(left) is null:
                // The log does not say which kind of request the client wanted to send.
                _attempts.Add(new(default, OperationKind.Get, default, now) { End = (OperationState.Failed, now) });
                break;
            case WorldEvent.NodeCrashed crashed:
                LoseResponses(crashed.Node, now, isUntraced: false);
                break;
            case WorldEvent.TraceMissing gap:
                LoseResponses(gap.Node, now, isUntraced: true);
                break;
        }

        return attempt;
    }

    private static OperationState GetState(WorldEvent.OfClient ended) => ended switch
    {
        WorldEvent.ClientHeard { Outcome: ClientOutcome.Done } => OperationState.Succeeded,
        WorldEvent.ClientHeard { Outcome: ClientOutcome.NotDone } => OperationState.Failed,
        _ => OperationState.Unknown,
    };

    private static void EndAtNode(RequestAttempt attempt, OperationState state, LogPosition now)
    {
        attempt.StateAtNode = state;
        if (attempt.Client is null)
        {
            attempt.End = (state, now);
        }
    }

    private RequestAttempt StartAtClient(WorldEvent.ClientAsked asked, LogPosition now)
    {
        var attempt = new RequestAttempt(asked.Operation, asked.Kind, asked.Key, now)
        {
            Client = asked.Client,
            ScheduledAt = asked.Intended,
            Previous = FindPrevious(asked),
        };
        attempt.Previous?.IsLast = false;
        _lastByClient[asked.Client] = (asked.Intent, attempt);
        return Start(attempt);
    }

    private RequestAttempt Start(RequestAttempt attempt)
    {
        _attempts.Add(attempt);
        return _byOperation[attempt.Operation] = attempt;
    }

    private RequestAttempt? FindPrevious(WorldEvent.OfClient next) =>
        _lastByClient.TryGetValue(next.Client, out var last) && last.Intent == next.Intent ? last.Attempt : null;

    private void LoseResponses(NodeId node, LogPosition now, bool isUntraced)
    {
        var waiting = _attempts.Where(one => one.StateAtNode == OperationState.Running && one.Operation.Entry == node);
        foreach (var attempt in waiting)
        {
            attempt.IsUntraced = isUntraced;
            EndAtNode(attempt, OperationState.Unknown, now);
        }
    }
}
