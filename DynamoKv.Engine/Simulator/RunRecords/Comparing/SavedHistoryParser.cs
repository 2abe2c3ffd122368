using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Tables;

namespace DynamoKv.Engine.RunRecords.Comparing;

/// <summary>Parses a run's history.csv, including the scheduled start times from which latency is measured.</summary>
internal static class SavedHistoryParser
{
    private const string IntendedColumn = "intended_ms";

    /// <exception cref="RecordedHistoryException">The text is not the history of a run.</exception>
    public static History Parse(string csv)
    {
        var history = new RunHistoryCsvParser(csv).Parse().History;
        using var table = new CsvTable(
            csv,
            [new CsvColumnDefinition(IntendedColumn) { IsRequired = true }],
            (line, column, problem) => new RecordedHistoryException(RecordedFormat.Run, line, column, problem));
        var (column, intended) = (table.Columns[IntendedColumn], new Dictionary<long, Instant>());
        while (table.ReadRow())
        {
            intended[table.Line] = decimal.TryParse(
                table[column], NumberStyles.Float, CultureInfo.InvariantCulture, out var milliseconds)
                && Math.Abs(milliseconds) < long.MaxValue / TimeSpan.TicksPerMillisecond
                ? new Instant((long)(milliseconds * 1_000))
                : throw table.CreateError(column, "This is not a time in milliseconds. The file may have been edited.");
        }

        return History.Of(
            history.Rows.Select(row => row with { Intended = intended.GetValueOrDefault(row.BeginLine, row.Invoked) }),
            history.HasCausalContexts);
    }
}
