namespace DynamoKv.Engine.Checking.Histories.Service;

/// <summary>
/// A logical client operation, which consists of one or more attempts ordered by start time. Attempts include retries
/// and the read and write that add an element to a set.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record HistoryIntent(ImmutableArray<HistoryRow> Attempts)
{
    public HistoryKind Kind { get; } = Attempts.FirstOrDefault(row => row.RequestedKind is not null)?.RequestedKind ?? (Attempts.FirstOrDefault(row => row.IsWrite) ?? Attempts[0]).Kind;

    public Instant IntendedAt => Attempts[0].IntendedAt;

    /// <summary>The first successful attempt, or null. When adding to a set, only write attempts count.</summary>
    public HistoryRow? DoneBy => DecidingAttempts.FirstOrDefault(row => row.IsOk);

    /// <summary>Ok if any attempt succeeded, Info (unknown) if any may have taken effect, and Fail otherwise.</summary>
    public HistoryOutcome Outcome =>
        DoneBy is not null ? HistoryOutcome.Ok : DecidingAttempts.Any(row => row.Outcome == HistoryOutcome.Info) ? HistoryOutcome.Info : HistoryOutcome.Fail;

    /// <summary>The time from the scheduled start to success, or null if no success is known.</summary>
    public TimeSpan? Wait => DoneBy?.Returned - IntendedAt;

    private IEnumerable<HistoryRow> DecidingAttempts =>
        Attempts.Any(row => row.RequestedKind != HistoryKind.Add) ? Attempts.Where(row => row.RequestedKind != HistoryKind.Add) : Attempts;

    /// <summary>Groups a history's rows into logical operations, ordered by start time.</summary>
    public static IEnumerable<HistoryIntent> Of(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        return history.Rows.Where(row => !row.IsExpiration)
            .GroupBy(row => row.Intent is { } intent ? (row.Process, intent, 0) : (null, "", row.Number))
            .Select(rows => new HistoryIntent([.. rows]));
    }

    /// <summary>Returns the operations of the given types (all if empty) that were scheduled in a window.</summary>
    internal static IEnumerable<HistoryIntent> Of(History history, ImmutableArray<HistoryKind> kinds, TimeWindow window) =>
        Of(history).Where(intent => window.Contains(intent.IntendedAt) && (kinds.IsDefaultOrEmpty || kinds.Contains(intent.Kind)));
}
