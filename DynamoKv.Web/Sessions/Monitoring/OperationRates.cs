namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The number of client operations in a recent time window.</summary>
/// <param name="Errors">The operations that failed or whose outcome is unknown to the client.</param>
public sealed record OperationRates(TimeSpan Span, int Gets, int Puts, int Deletes, int Errors)
{
    public static TimeSpan Window { get; } = TimeSpan.FromSeconds(10);

    /// <summary>The shortest window that gives a meaningful rate.</summary>
    public static TimeSpan MinWindow { get; } = TimeSpan.FromSeconds(1);

    public double TotalPerSecond => ToPerSecond(Gets + Puts + Deletes);

    /// <summary>
    /// Counts recent operations. Returns null if the window is too short or no member is being traced.
    /// </summary>
    /// <param name="since">The time after which the event log has no gaps.</param>
    public static OperationRates? FromSnapshot(ClusterSnapshot snapshot, Instant now, Instant since)
    {
        var from = now.SinceStart > Window ? Instant.After(now.SinceStart - Window) : Instant.Zero;
        from = since > from ? since : from;
        if (snapshot.Operations.Count == ClusterSnapshot.MaxOperations && snapshot.Operations[0].StartedAt > from)
        {
            from = snapshot.Operations[0].StartedAt; // The snapshot does not retain older operations.
        }

        if (now - from < MinWindow || !snapshot.Nodes.Values.Any(node => node.IsTraced))
        {
            return null;
        }

        OperationView[] recent = [.. snapshot.Operations.Where(operation => operation.StartedAt >= from && operation.StartedAt <= now)];
        int CountOfKind(OperationKind kind) => recent.Count(operation => operation.Kind == kind);
        return new OperationRates(
            now - from, CountOfKind(OperationKind.Get), CountOfKind(OperationKind.Put), CountOfKind(OperationKind.Delete),
            recent.Count(operation => operation.State is OperationState.Failed or OperationState.Unknown));
    }

    public double ToPerSecond(int count) => count / Span.TotalSeconds;
}
