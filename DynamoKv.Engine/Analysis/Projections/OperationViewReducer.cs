// Applies log entries to the client operations of a snapshot.

namespace DynamoKv.Engine.Projections;

internal static class OperationViewReducer
{
    private const int MaxAbandoned = 256;

    /// <param name="abandoned">The latest operations that their clients abandoned, oldest first.</param>
    public static void Apply(
        ImmutableList<OperationView>.Builder operations, ref ImmutableList<OperationId> abandoned, LogEntry entry)
    {
        switch (entry.What)
        {
            case TraceEvent.RequestEntered entered:
                AddOperation(operations, entered.Request, entry.HappenedAt, abandoned);
                break;
            case TraceEvent.RequestForwarded forwarded:
                UpdateOperation(operations, forwarded.Operation, view => view with { Coordinator = forwarded.Coordinator });
                break;
            case TraceEvent.Coordinating coordinating:
                UpdateOperation(operations, coordinating.Operation, view => ApplyCoordination(view, coordinating, entry.Node));
                break;
            case TraceEvent.VersionsStored { Reason: StoreReason.Coordinated, Operation: { } written }:
                UpdateOperation(operations, written, view => view with { IsWriting = true });
                break;
            case TraceEvent.AnswerCounted counted:
                UpdateOperation(operations, counted.Operation, view => view with { Reached = counted.Reached });
                break;
            case TraceEvent.OperationSettled settled:
                UpdateOperation(operations, settled.Response.Operation, view => view.State == OperationState.Running ? Complete(view, settled.Response, entry.HappenedAt) : view);
                break;
            case TraceEvent.ClientAnswered answered:
                UpdateOperation(operations, answered.Response.Operation, view => Complete(
                    answered.IsDropped ? Abandon(view) : view, answered.Response, entry.HappenedAt) with
                {
                    IsHeard = true,
                });
                break;
            case WorldEvent.ClientLeft { Reason: not ClientLoss.NotTaken, Operation: { } lost }:
                abandoned = (abandoned.Count < MaxAbandoned ? abandoned : abandoned.RemoveAt(0)).Add(lost);
                UpdateOperation(operations, lost, Abandon);
                break;
            case WorldEvent.NodeCrashed crashed:
                AbandonAfterCrash(operations, crashed.Node, entry.At);
                break;
            case WorldEvent.TraceMissing gap:
                MarkUnknownAfterTraceGap(operations, gap.Node);
                break;
        }
    }

    private static void AddOperation(
        ImmutableList<OperationView>.Builder operations, ClientRequest request, Instant now,
        ImmutableList<OperationId> abandoned)
    {
        operations.Add(new OperationView(
            request.Operation, request.Kind, request.Key, request, null, [], 0, 0, OperationState.Running,
            now, null, null)
        {
            IsAbandoned = abandoned.Contains(request.Operation),
        });
        if (operations.Count > ClusterSnapshot.MaxOperations)
        {
            operations.RemoveAt(0);
        }
    }

    private static OperationView ApplyCoordination(OperationView view, TraceEvent.Coordinating coordinating, NodeId? coordinator) =>
        view with { Coordinator = coordinator, Replicas = coordinating.Replicas, Required = coordinating.Required, Reached = 0 };

    private static OperationView Complete(OperationView view, ClientResponse response, Instant now) => view with
    {
        State = view.IsAbandoned ? OperationState.Unknown : OperationView.StateOf(response),
        EndedAt = now,
        Response = response,
    };

    // The nodes keep working on a request after its client has left.
    private static OperationView Abandon(OperationView view) => view with
    {
        IsAbandoned = true,
        State = view.State == OperationState.Running ? view.State : OperationState.Unknown,
    };

    /// <summary>Marks the outcome as unknown for pending operations that a crashed node had accepted.</summary>
    private static void AbandonAfterCrash(ImmutableList<OperationView>.Builder operations, NodeId crashed, Instant now)
    {
        for (var index = 0; index < operations.Count; index++)
        {
            var view = operations[index];
            if (!view.IsHeard && view.State != OperationState.Unknown && view.Id.Entry == crashed)
            {
                operations[index] = view with { State = OperationState.Unknown, EndedAt = now };
            }
        }
    }

    /// <summary>Marks a node's pending operations as unknown, because the log may lack their responses.</summary>
    private static void MarkUnknownAfterTraceGap(ImmutableList<OperationView>.Builder operations, NodeId entryNode)
    {
        for (var index = 0; index < operations.Count; index++)
        {
            if (operations[index] is { IsHeard: false } view && view.Id.Entry == entryNode)
            {
                operations[index] = view with { State = OperationState.Unknown };
            }
        }
    }

    private static void UpdateOperation(
        ImmutableList<OperationView>.Builder operations, OperationId operation, Func<OperationView, OperationView> change)
    {
        // Search from the end, because nearly every event concerns a recent operation.
        for (var index = operations.Count - 1; index >= 0; index--)
        {
            if (operations[index].Id == operation)
            {
                operations[index] = change(operations[index]);
                return;
            }
        }
    }
}
