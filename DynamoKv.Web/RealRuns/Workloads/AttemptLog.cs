using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>Records the attempts of all clients, in the order in which the attempts started.</summary>
internal sealed class AttemptLog
{
    private readonly List<ObservedAttempt> _attempts = [];

    public IReadOnlyList<ObservedAttempt> Attempts => _attempts;

    /// <summary>The operation number of the next attempt. An attempt's number is its one-based position.</summary>
    public long NextNumber => _attempts.Count + 1;

    public ObservedAttempt this[OperationId operation]
    {
        get => _attempts[(int)operation.Number - 1];
        set => _attempts[(int)operation.Number - 1] = value;
    }

    /// <summary>Adds an attempt. The reason is null unless the client could not send the request.</summary>
    public void Add(
        string client, LogicalOperation operation, int attempt, ClientRequest request, Instant now, ClientLoss? reason)
    {
        var isSent = reason is null;
        _attempts.Add(new ObservedAttempt
        {
            Client = client,
            Intent = operation.Name,
            Attempt = attempt,
            Request = isSent ? request : request with { Operation = default },
            Entry = isSent ? request.Operation.Entry : null,
            Element = (operation.Definition as ScriptOperation.Add)?.Element,
            Intended = operation.IntendedStart,
            Invoked = now,
            Loss = reason,
            Abandoned = isSent ? null : now,
            Outcome = isSent ? ClientOutcome.Unknown : ClientOutcome.NotDone,
        });
    }

    public bool IsAwaited(OperationId operation) => this[operation] is { Returned: null, Loss: null };

    public void RecordReturn(OperationId operation, ClientOutcome outcome, Instant now) =>
        this[operation] = this[operation] with { Returned = now, Outcome = outcome };

    public void RecordLoss(OperationId operation, ClientLoss reason, Instant now) =>
        this[operation] = this[operation] with
        {
            Loss = reason,
            Abandoned = now,
            Outcome = ClientOutcomeClassifier.ClassifyLoss(this[operation].Request.Kind, reason),
        };
}
