namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Reads the measured joins and leaves from pooled results.</summary>
internal static class SlowestChangeExtensions
{
    /// <summary>Returns the changes of the row's slowest run in request order, or none if none were recorded.</summary>
    public static IReadOnlyList<ChangeSpan> GetSlowestChanges(this ImpactRow row) =>
        row.Impact?.SlowestChanges?.Spans ?? [];

    /// <summary>Returns the changes of the slowest run of all rows.</summary>
    public static IReadOnlyList<ChangeSpan> GetSlowestChanges(this ImpactTable table) =>
        RunChanges.FindSlowest(table.Rows.Select(row => row.Impact?.SlowestChanges))?.Spans ?? [];
}
