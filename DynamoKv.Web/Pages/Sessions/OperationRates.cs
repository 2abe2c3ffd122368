namespace DynamoKv.Web.Sessions;

/// <summary>How many operations there were lately.</summary>
/// <param name="Span">The time in which they were counted.</param>
/// <param name="Gets">Reads.</param>
/// <param name="Puts">Writes.</param>
/// <param name="Deletes">Deletes.</param>
/// <param name="Errors">Those that failed, or whose outcome their client can't know.</param>
public sealed record OperationRates(TimeSpan Span, int Gets, int Puts, int Deletes, int Errors)
{
    /// <summary>How far back is counted.</summary>
    public static TimeSpan Window { get; } = TimeSpan.FromSeconds(10);

    /// <summary>A shorter time tells nothing.</summary>
    public static TimeSpan Shortest { get; } = TimeSpan.FromSeconds(1);

    /// <summary>All of them, in a second.</summary>
    public double PerSecond => Of(Gets + Puts + Deletes);

    /// <summary>Counts in the log; null: nothing was heard for long enough, or no member tells.</summary>
    /// <param name="snapshot">The cluster.</param>
    /// <param name="now">What time it is there.</param>
    /// <param name="since">From when on the log is whole.</param>
    public static OperationRates? Count(ClusterSnapshot snapshot, Instant now, Instant since)
    {
        ArgumentNullException.ThrowIfNull(snapshot);
        var from = now.SinceStart > Window ? Instant.After(now.SinceStart - Window) : Instant.Zero;
        from = since > from ? since : from;
        if (snapshot.Operations.Count == ClusterSnapshot.MaxOperations && snapshot.Operations[0].StartedAt > from)
        {
            from = snapshot.Operations[0].StartedAt; // older ones are not kept
        }

        if (now - from < Shortest || !snapshot.Nodes.Values.Any(node => node.IsTraced))
        {
            return null;
        }

        OperationView[] lately = [.. snapshot.Operations.Where(operation => operation.StartedAt >= from && operation.StartedAt <= now)];
        int Kind(OperationKind kind) => lately.Count(operation => operation.Kind == kind);
        return new OperationRates(
            now - from, Kind(OperationKind.Get), Kind(OperationKind.Put), Kind(OperationKind.Delete),
            lately.Count(operation => operation.State is OperationState.Failed or OperationState.Unknown));
    }

    /// <summary>So many in the whole time, in a second.</summary>
    public double Of(int count) => count / Span.TotalSeconds;
}
