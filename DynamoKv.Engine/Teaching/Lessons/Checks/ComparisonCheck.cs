using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that two nodes completed an anti-entropy exchange using fewer bytes than a full copy.</summary>
/// <param name="AtLeast">The minimum number of differing keys.</param>
internal sealed record ComparisonCheck(NodeId Left, NodeId Right, int AtLeast, bool IsDryRun) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words =>
        $"{Left} and {Right} are compared{(IsDryRun ? " in a dry run" : "")} using fewer bytes than a full copy"
        + (AtLeast > 0 ? $" and differ in at least {FormatCount(AtLeast, "key")}" : "");

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) =>
        moment.Entries.FirstOrDefault(IsMatchingExchange) is { } found ? CheckResult.At(found.Number) : CheckResult.Not;

    internal override string Observe(LessonMoment moment) =>
        moment.Entries.LastOrDefault(IsBetweenNodes)?.What is TraceEvent.ExchangeEnded ended
            ? string.Create(CultureInfo.InvariantCulture,
                $"The last {(ended.IsDryRun ? "dry run" : "exchange")} found differences in {ended.Counts.Differing:N0} keys, "
                + $"and sent {ended.Counts.Bytes:N0} bytes. A full copy takes {ended.FullCopyBytes:N0}.")
            : $"{Left} and {Right} finished no exchange.";

    private bool IsBetweenNodes(LogEntry entry) => entry.What is TraceEvent.ExchangeEnded ended
        && ((entry.Node == Left && ended.Peer == Right) || (entry.Node == Right && ended.Peer == Left));

    private bool IsMatchingExchange(LogEntry entry) => entry.What is TraceEvent.ExchangeEnded ended && ended.IsDryRun == IsDryRun && IsBetweenNodes(entry)
        && ended.Counts.Differing >= AtLeast && ended.Counts.Bytes < ended.FullCopyBytes;
}
