using DynamoKv.Engine.Projections.Series;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>Builds a diagram bar for each client operation, spanning from request to response.</summary>
internal sealed class FlowOperationBarBuilder
{
    private readonly RequestTracker _requests = new();
    private readonly OrderedDictionary<RequestAttempt, FlowOperationBar> _bars = [];
    private readonly FlowOperationGroups _groups;

    public FlowOperationBarBuilder(ClusterSnapshot before, FlowOperationGroups groups)
    {
        _groups = groups;
        foreach (var operation in before.Operations.Where(operation => operation.State == OperationState.Running && groups.GetGroupSize(operation.Id) > 0))
        {
            var entered = new TraceEvent.RequestEntered(operation.Request);
            var attempt = _requests.Add(new LogEntry(0, operation.StartedAt, operation.Id.Entry, 0, entered))!;
            _bars[attempt] = StartBar(attempt) with { Coordinator = operation.Coordinator };
        }
    }

    public ImmutableArray<FlowOperationBar> Bars => [.. _bars.Select(pair => EndBar(pair.Value, pair.Key))];

    public void AddEntry(LogEntry entry)
    {
        if (_requests.Add(entry) is { } attempt)
        {
            _bars[attempt] = AddProgress(_bars.GetValueOrDefault(attempt) ?? StartBar(attempt), entry);
        }
    }

    // A bar shows the outcome as soon as a node knows it, even while the client is still waiting.
    private static FlowOperationBar AddProgress(FlowOperationBar bar, LogEntry entry) => entry.What switch
    {
        TraceEvent.RequestForwarded forwarded => bar with { Coordinator = forwarded.Coordinator },
        TraceEvent.Coordinating coordinating => bar with { ContactedReplicas = coordinating.Replicas },
        TraceEvent.AnswerCounted { IsSuccess: true } own
            when own.Replica == entry.Node && own.Reached <= own.Required =>
            bar with { LocalResponse = (entry.Number, TextTemplate.Format("{0}/{1}", own.Reached, own.Required)) },
        TraceEvent.OperationSettled { Response: var outcome } => bar with
        {
            QuorumReplicas = outcome.Replicas.Succeeded,
            State = bar.State == OperationState.Running ? OperationView.StateOf(outcome) : bar.State,
        },
        TraceEvent.ClientAnswered answered => bar with { State = OperationView.StateOf(answered) },
        _ => bar,
    };

    private FlowOperationBar StartBar(RequestAttempt attempt) => new(
        attempt.Operation, attempt.Client, attempt.Kind, attempt.Key, attempt.Start.Number, attempt.Start.LoggedAt,
        ToEvent: 0, To: null)
    {
        GroupSize = _groups.GetGroupSize(attempt.Operation),
        ExtraLatency = attempt.Start.Lag,
    };

    private static FlowOperationBar EndBar(FlowOperationBar bar, RequestAttempt attempt) =>
        attempt.End is not { State: var state, At: var end } ? bar : bar with
        {
            Client = attempt.Client, // Unknown until the end if the request predates the window.
            State = state,
            ToEvent = end.Number,
            To = end.LoggedAt,
            ExtraLatency = bar.ExtraLatency - end.Lag,
        };
}
