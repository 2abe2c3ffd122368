using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Web.Sessions.Recordings;

/// <summary>A history row in a recording file, with the internal properties that the serializer would skip.</summary>
internal sealed record RecordingOperation(HistoryRow Row, bool IsExpiration, TieBreak Order = default, Dot[]? Unread = null)
{
    public static RecordingOperation FromRow(HistoryRow row) => new(row, row.IsExpiration, row.TieBreak, [.. row.Unread]);

    public HistoryRow ToRow() => Row with { IsExpiration = IsExpiration, TieBreak = Order, Unread = [.. Unread ?? []] };
}
