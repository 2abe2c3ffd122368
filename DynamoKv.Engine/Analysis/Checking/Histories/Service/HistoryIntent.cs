namespace DynamoKv.Engine.Checking.Histories.Service;

/// <summary>
/// A logical client operation, which consists of one or more attempts ordered by start time. Attempts include retries
/// and the read and write that add an element to a set.
/// </summary>
internal sealed record HistoryIntent(ImmutableArray<HistoryRow> Attempts)
{
    public HistoryKind Kind { get; } = GetKind(Attempts);

    public Instant IntendedAt { get; } = Attempts[0].IntendedAt;

    /// <summary>The first successful attempt, or null. If a write follows a read, only the write counts.</summary>
    public HistoryRow? AnsweredBy { get; } = FindDecidingAttempt(Attempts, HistoryOutcome.Ok);

    /// <summary>True if only the end of the run answered the operation, which therefore counts as failed.</summary>
    public bool IsHeld => AnsweredBy is { IsHeld: true };

    /// <summary>The attempt that completed the operation, or null if the operation did not succeed.</summary>
    public HistoryRow? DoneBy => IsHeld ? null : AnsweredBy;

    /// <summary>Ok if any attempt succeeded, Info (unknown) if any may have taken effect, and Fail otherwise.</summary>
    public HistoryOutcome Outcome => IsHeld ? HistoryOutcome.Fail
        : AnsweredBy is not null ? HistoryOutcome.Ok
        : FindDecidingAttempt(Attempts, HistoryOutcome.Info)?.Outcome ?? HistoryOutcome.Fail;

    /// <summary>The time from the scheduled start to success, or null if no success is known.</summary>
    public TimeSpan? Wait => DoneBy?.Returned - IntendedAt;

    /// <summary>Groups a history's rows into logical operations, ordered by start time.</summary>
    public static IEnumerable<HistoryIntent> Of(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        return history.Operations;
    }

    /// <summary>Returns the operations of the given types (all if empty) that were scheduled in a window.</summary>
    internal static IEnumerable<HistoryIntent> Of(History history, ImmutableArray<HistoryKind> kinds, TimeWindow window) =>
        history.Operations.Where(
            intent => window.Contains(intent.IntendedAt) && (kinds.IsDefaultOrEmpty || kinds.Contains(intent.Kind)));

    internal static ImmutableArray<HistoryIntent> Group(ImmutableArray<HistoryRow> rows)
    {
        var indexes = new Dictionary<(string? Process, string Intent), int>(rows.Length);
        var attempts = new List<ImmutableArray<HistoryRow>>(rows.Length);
        var retried = new Dictionary<int, List<HistoryRow>>(); // Most operations have a single attempt.
        foreach (var row in rows.Where(row => row.IsRequest))
        {
            if (row.Intent is not { } intent || indexes.TryAdd((row.Process, intent), attempts.Count))
            {
                attempts.Add([row]);
            }
            else if (indexes[(row.Process, intent)] is var index && !retried.TryAdd(index, [attempts[index][0], row]))
            {
                retried[index].Add(row);
            }
        }

        return [.. attempts.Select((first, index) => new HistoryIntent(retried.TryGetValue(index, out var all) ? [.. all] : first))];
    }

    private static HistoryKind GetKind(ImmutableArray<HistoryRow> attempts) =>
        attempts.FirstOrDefault(row => row.RequestedKind is not null)?.RequestedKind
        ?? (attempts.FirstOrDefault(row => row.IsWrite) ?? attempts[0]).Kind;

    // The read that precedes a write decides the outcome only if no write followed it.
    private static HistoryRow? FindDecidingAttempt(ImmutableArray<HistoryRow> attempts, HistoryOutcome outcome)
    {
        foreach (var row in attempts)
        {
            if (row.Outcome == outcome && (!IsOnlyRead(row) || attempts.All(IsOnlyRead)))
            {
                return row;
            }
        }

        return null;
    }

    private static bool IsOnlyRead(HistoryRow row) => !row.IsWrite && row.RequestedKind != HistoryKind.Delete;
}
