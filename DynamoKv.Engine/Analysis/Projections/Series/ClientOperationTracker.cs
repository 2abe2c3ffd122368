// Follows the logical operations of named clients while a log grows.
namespace DynamoKv.Engine.Projections.Series;

/// <summary>One attempt of a named client, which is updated as the log continues.</summary>
internal sealed class TrackedAttempt(OperationId operation, OperationKind kind, LogPosition sent)
{
    public OperationId Operation => operation;

    public OperationKind Kind => kind;

    public LogPosition Sent => sent;

    /// <summary>The state at the node, or null if the request has not reached one.</summary>
    public OperationState? AtNode { get; set; }

    /// <summary>When the response reached the client and what it said, or null if none did.</summary>
    public (LogPosition At, ClientOutcome Outcome)? Received { get; set; }

    public bool IsAbandoned { get; set; }

    public OperationState State => Received?.Outcome switch
    {
        ClientOutcome.Done => OperationState.Succeeded,
        ClientOutcome.NotDone => OperationState.Failed,
        null when !IsAbandoned => OperationState.Running,
        null when AtNode is null or OperationState.Failed => OperationState.Failed,
        _ => OperationState.Unknown,
    };
}

/// <summary>Groups attempts into logical operations as a history does, but incrementally. Not thread-safe.</summary>
/// <param name="retained">The number of recent operations that are always retained.</param>
internal sealed class ClientOperationTracker(int retained)
{
    private readonly List<TrackedIntent> _operations = [];
    private readonly Dictionary<string, TrackedIntent> _lastByClient = [];
    private readonly Dictionary<OperationId, TrackedAttempt> _attempts = [];

    /// <summary>The operations, each from its scheduled start until the client received a response.</summary>
    public IEnumerable<OperationFact> Operations => _operations.Select(ToFact);

    public TrackedAttempt? Find(OperationId operation) => _attempts.GetValueOrDefault(operation);

    public void Add(WorldEvent.OfClient clientEvent, LogPosition now)
    {
        switch (clientEvent)
        {
            case WorldEvent.ClientAsked asked:
                var attempts = FindOrStart(asked, asked.Intended).Attempts;
                attempts.Add(_attempts[asked.Operation] = new TrackedAttempt(asked.Operation, asked.Kind, now));
                break;
            case WorldEvent.ClientHeard heard when Find(heard.Operation) is { } attempt:
                attempt.Received = (now, heard.Outcome);
                break;
            case WorldEvent.ClientLeft { Operation: { } operation } when Find(operation) is { } attempt:
                attempt.IsAbandoned = true;
                break;
            case WorldEvent.ClientLeft { Operation: null, Reason: ClientLoss.NobodyUp }:
                FindOrStart(clientEvent, now.Time);
                break;
        }
    }

    private static OperationFact ToFact(TrackedIntent operation)
    {
        if (operation.Attempts is not [.., var last])
        {
            // No node was up. The log does not say which kind of request the client wanted to send.
            return new(default, OperationKind.Get, operation.ScheduledAt) { State = OperationState.Failed };
        }

        // The read that precedes a write decides the outcome only if no write followed it.
        var mayHaveHappened = last.State == OperationState.Failed
            && operation.Attempts.Exists(one => one.Kind == last.Kind && one.State == OperationState.Unknown);
        return new OperationFact(last.Operation, last.Kind, operation.ScheduledAt)
        {
            State = mayHaveHappened ? OperationState.Unknown : last.State,
            AnsweredAt = last.Received?.At.Time,
            AtClient = last,
        };
    }

    private TrackedIntent FindOrStart(WorldEvent.OfClient clientEvent, Instant scheduledAt)
    {
        if (_lastByClient.TryGetValue(clientEvent.Client, out var last) && last.Name == clientEvent.Intent)
        {
            return last;
        }

        if (_operations.Count == 2 * retained)
        {
            foreach (var attempt in _operations.Take(retained).SelectMany(operation => operation.Attempts))
            {
                _attempts.Remove(attempt.Operation);
            }

            _operations.RemoveRange(0, retained);
        }

        _operations.Add(new TrackedIntent(clientEvent.Intent, scheduledAt, []));
        return _lastByClient[clientEvent.Client] = _operations[^1];
    }

    private sealed record TrackedIntent(string Name, Instant ScheduledAt, List<TrackedAttempt> Attempts);
}
