using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>Records the attempts and notes of a run, and writes the attempts to the event log.</summary>
internal sealed class WorldJournal(SimulationWorld engine)
{
    private readonly List<ClientAttempt> _attempts = [];
    private readonly List<WorldNote> _notes = [];
    private readonly Dictionary<string, int> _attemptCounts = new(StringComparer.Ordinal);

    /// <summary>False if the requests are actions of the run, for which the engine logs the client's events.</summary>
    public bool WritesLog { get; init; } = true;

    public ImmutableArray<ClientAttempt> Attempts => [.. _attempts];

    public ImmutableArray<WorldNote> Notes => [.. _notes];

    /// <summary>True if the last request has received an error, and no time has passed since.</summary>
    public bool HasJustFailed =>
        _attempts is [.., { Outcome: AttemptOutcome.Failed } last] && last.EndedAt == engine.Now.SinceStart;

    public ClientAttempt this[int index] => _attempts[index];

    public void AddNote(WorldNoteKind kind, string text) =>
        _notes.Add(new WorldNote(engine.Now.SinceStart, kind, text, _attempts.Count));

    /// <summary>Records a conditional write that its read has ended, so that it made no attempt.</summary>
    /// <param name="isLost">True if the client does not receive the response.</param>
    public void AddUnsentWrite(string client, NodeId node, ConditionalWriteSteps steps, bool isLost)
    {
        var now = engine.Now.SinceStart;
        var check = new ClientAttempt(client, node.Value, OperationKind.Get, steps.Write.Key.Text, now)
        {
            Steps = steps,
            Outcome = isLost ? AttemptOutcome.ConnectionLost : AttemptOutcome.Succeeded,
            Loss = isLost ? ClientFaultKind.LoseResponse : null,
        };
        var kind = isLost ? WorldNoteKind.ClientFault : WorldNoteKind.Call;
        _notes.Add(new WorldNote(now, kind, "", _attempts.Count) { Check = check });
    }

    /// <summary>Returns true if a request for a key has failed since a time. A null client matches all.</summary>
    public bool HasFailedSince(TimeSpan start, string? client, string key) => Enumerable.Range(1, _attempts.Count)
        .Select(age => _attempts[^age])
        .TakeWhile(one => one.SentAt >= start)
        .Any(one => one.Key == key && one.Client == (client ?? one.Client)
            && one.Outcome is not (AttemptOutcome.Succeeded or AttemptOutcome.Pending));

    /// <summary>Records that a client sent a request, and returns the index of the attempt.</summary>
    public int Begin(string client, ClientRequest request, ConditionalWriteSteps? steps = null)
    {
        var (operation, now) = (request.Operation, engine.Now);
        _attempts.Add(new ClientAttempt(client, operation.Entry.Value, request.Kind, request.Key.Text, now.SinceStart)
        {
            Number = _attemptCounts[client] = _attemptCounts.GetValueOrDefault(client) + 1,
            Request = request,
            Steps = steps,
        });
        Log(new WorldEvent.ClientAsked(client, operation.ToString(), operation, request.Kind, request.Key, 1, now));
        return _attempts.Count - 1;
    }

    public void RecordRequest(int index, ClientRequest request) =>
        _attempts[index] = _attempts[index] with { Request = request };

    public void RecordResponse(int index, ClientResponse response) =>
        _attempts[index] = _attempts[index] with { Response = response };

    public void RecordLoss(int index, ClientFaultKind loss) => _attempts[index] = _attempts[index] with { Loss = loss };

    public void RecordDelay(int index, TimeSpan delay) => _attempts[index] = _attempts[index] with { Delay = delay };

    public void End(int index, AttemptOutcome outcome)
    {
        var attempt = _attempts[index] = _attempts[index] with { Outcome = outcome, EndedAt = engine.Now.SinceStart };
        var (client, operation) = (attempt.Client, attempt.Request!.Operation);
        ClientLoss? loss = outcome switch
        {
            AttemptOutcome.Refused => ClientLoss.NotTaken,
            AttemptOutcome.ConnectionLost => ClientLoss.ConnectionBroken,
            AttemptOutcome.Abandoned => ClientLoss.WaitedTooLong,
            _ => null,
        };
        Log(loss is { } reason
            ? new WorldEvent.ClientLeft(client, operation.ToString(), operation, reason)
            : new WorldEvent.ClientHeard(
                client, operation.ToString(), operation, ClientOutcomeClassifier.Classify(attempt.Response!)));
    }

    private void Log(WorldEvent worldEvent)
    {
        if (WritesLog)
        {
            engine.Log.Add(engine.Now, null, 0, worldEvent);
        }
    }
}
