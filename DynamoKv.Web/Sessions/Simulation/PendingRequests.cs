using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Tracks client requests that await a response from a simulated run. A crash of the entry node loses the response, so
/// each request has a deadline in simulated time, after which its outcome is reported as unknown. Not thread-safe.
/// </summary>
internal sealed class PendingRequests(IOperationObserver? observer = null)
{
    private readonly Dictionary<OperationId, PendingRequest> _pending = [];

    public int Count => _pending.Count;

    /// <summary>True if no user is watching some pending request's animation, so the run may fast-forward.</summary>
    public bool ShouldFastForward => _pending.Values.Any(pending => !pending.IsWatched);

    public Task<ClientResponse> Add(NodeId entryNode, ClientRequest request, Instant now, TimeSpan timeout, bool isWatched)
    {
        var completion = new TaskCompletionSource<ClientResponse>(TaskCreationOptions.RunContinuationsAsynchronously);
        _pending.Add(request.Operation, new PendingRequest(entryNode, request.Kind, now, now + timeout, isWatched, completion));
        return completion.Task;
    }

    public void Complete(IReadOnlyList<ClientResponse> responses, Instant now)
    {
        foreach (var response in responses)
        {
            if (_pending.Remove(response.Operation, out var pending))
            {
                observer?.Answered(pending.Kind, response, now - pending.StartedAt);
                pending.Completion.TrySetResult(response);
            }
        }
    }

    /// <summary>Completes overdue requests with a timeout response.</summary>
    /// <param name="takeLoss">Returns what a fault dropped for an operation, or null if it dropped nothing.</param>
    public void Expire(Instant now, Func<OperationId, MissingResponse?> takeLoss)
    {
        if (_pending.Count == 0)
        {
            return;
        }

        foreach (var (operation, pending) in _pending.Where(pair => pair.Value.Deadline <= now).ToList())
        {
            _pending.Remove(operation);
            pending.Completion.TrySetResult(new ClientResponse.TimedOut(
                operation, pending.EntryNode, NoParticipants, pending.Kind, now - pending.StartedAt)
            {
                Missing = takeLoss(operation) ?? MissingResponse.Unexplained,
            });
        }
    }

    public void Cancel(OperationId operation, CancellationToken cancellation)
    {
        if (_pending.Remove(operation, out var pending))
        {
            pending.Completion.TrySetCanceled(cancellation);
        }
    }

    /// <summary>Fails all pending requests. Call this when no responses can arrive.</summary>
    public void FailAll(Exception reason)
    {
        foreach (var pending in _pending.Values)
        {
            pending.Completion.TrySetException(reason);
        }

        _pending.Clear();
    }

    private static Participation NoParticipants { get; } = new([], [], [], [], 0);

    private sealed record PendingRequest(
        NodeId EntryNode, OperationKind Kind, Instant StartedAt, Instant Deadline, bool IsWatched, TaskCompletionSource<ClientResponse> Completion);
}
