namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Tracks administrative commands that await a node's response. A crash loses the response, so each command has a
/// deadline in simulated time, after which its outcome is unknown. Not thread-safe.
/// </summary>
internal sealed class PendingCommands
{
    /// <summary>The time that a node has to respond, in simulated time.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromSeconds(20);

    private readonly SortedDictionary<long, PendingCommand> _pending = [];

    public int Count => _pending.Count;

    public Task<CommandAnswer> Add(NodeId node, long number, Instant now)
    {
        var completion = new TaskCompletionSource<CommandAnswer>(TaskCreationOptions.RunContinuationsAsynchronously);
        _pending.Add(number, new PendingCommand(node, now + Timeout, completion));
        return completion.Task;
    }

    public void Complete(IReadOnlyList<CommandAnswer> responses)
    {
        foreach (var response in responses)
        {
            if (_pending.Remove(response.Number, out var pending))
            {
                pending.Completion.TrySetResult(response);
            }
        }
    }

    public void Expire(Instant now)
    {
        foreach (var (number, pending) in _pending.Where(pair => pair.Value.Deadline <= now).ToList())
        {
            _pending.Remove(number);
            pending.Completion.TrySetException(new NodeUnresponsiveException(
                $"Node {pending.Node} did not respond within {Timeout.TotalSeconds:0} s of simulated time. The outcome of the command is unknown."));
        }
    }

    public void Cancel(long number, CancellationToken cancellation)
    {
        if (_pending.Remove(number, out var pending))
        {
            pending.Completion.TrySetCanceled(cancellation);
        }
    }

    /// <summary>Fails all pending commands. Call this when no responses can arrive.</summary>
    public void FailAll(Exception reason)
    {
        foreach (var pending in _pending.Values)
        {
            pending.Completion.TrySetException(reason);
        }

        _pending.Clear();
    }

    private sealed record PendingCommand(NodeId Node, Instant Deadline, TaskCompletionSource<CommandAnswer> Completion);
}
