namespace DynamoKv.Engine.Node.Background;

/// <summary>Acknowledges hints and orphaned rows, after the wait that clients or the rate limit need.</summary>
/// <remarks>
/// The rows are already stored. Their senders wait for the responses, so the wait slows them down (docs/adr/0076).
/// </remarks>
internal sealed class RecoveryResponder(NodeScope scope)
{
    // A response holds only keys and digests.
    private const int MaxWaitingResponses = 8_192;

    private readonly List<(NodeId Sender, Message Response)> _waiting = [];

    /// <summary>Returns how long a node waits before it acknowledges rows that it has just stored.</summary>
    /// <param name="timeout">The sender's timeout. The rate limit can exceed it, and the sender then backs off.</param>
    public static TimeSpan GetDelay(IRecoveryPolicy policy, TimeSpan timeout) =>
        TimeSpan.FromTicks(Math.Max(policy.GetRest(timeout).Ticks, policy.RateLimitDelay.Ticks));

    public void Respond(NodeId sender, Message response)
    {
        _waiting.Add((sender, response));
        var isFirst = _waiting.Count == 1;
        var delay = isFirst ? GetDelay(scope.RecoveryPolicy, scope.Options.RequestTimeout) : TimeSpan.Zero;
        if (delay > TimeSpan.Zero)
        {
            scope.Outbox.Schedule(delay, new NodeTimer.RecoveryResponsesDue());
        }
        else if (isFirst || _waiting.Count >= MaxWaitingResponses)
        {
            SendWaiting();
        }
    }

    public void SendWaiting()
    {
        foreach (var (sender, response) in _waiting)
        {
            scope.Outbox.Send(sender, response);
        }

        _waiting.Clear();
    }
}
