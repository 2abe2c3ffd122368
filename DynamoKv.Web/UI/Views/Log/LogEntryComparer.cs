namespace DynamoKv.Web.UI.Views.Log;

/// <summary>Identifies the rows of a virtualized log, so that new entries do not move the visible ones.</summary>
internal static class LogEntryComparer
{
    public static IEqualityComparer<LogEntry> ByNumber { get; } =
        EqualityComparer<LogEntry>.Create((left, right) => left?.Number == right?.Number, it => it.Number.GetHashCode());
}
