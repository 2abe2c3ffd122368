using DynamoKv.Engine.Tables;

namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>
/// Parses the history.csv file of a run. With the "dots" and "context" columns, the result is the original history and
/// gets the same verdicts. Older files lack these columns, so checks fall back to operation times.
/// </summary>
internal sealed class RunHistoryCsvParser(string text)
{
    /// <summary>The name of the operation that reads the final disk state at the end of a run.</summary>
    public const string FinalReadOperationName = VerdictFormatter.FinalReadOperationName;

    public const string FinalReadKind = "rest";

    /// <summary>The cell text for an empty vector clock. A blank cell means that the clock is unknown.</summary>
    public const string EmptyClockText = "nothing";

    public const string TombstoneText = "(tombstone)";

    private const string SiblingSeparator = " | ";
    private const int HeaderSearchLength = 1 << 16;

    private static readonly string[] RequiredColumns = ["operation", "kind", "key", "written", "seen", "invoked_ms", "returned_ms", "outcome"];

    private static readonly CsvColumnDefinition[] Columns =
    [
        .. RequiredColumns.Select(name => new CsvColumnDefinition(name) { IsRequired = true }),
        new("process"), new("dots"), new("context"), new("begin_line"), new("end_line"), new("sent_line"),
        new("unread"),
    ];

    private readonly List<HistoryRow> _rows = [];

    public static bool HasRunHeader(ReadOnlySpan<char> text) =>
        CsvHeader.Find(Encoding.UTF8.GetBytes(text[..Math.Min(text.Length, HeaderSearchLength)].ToArray()), Columns)
            is { } header
        && Columns.All(column => !column.IsRequired || header.Has(column));

    public RecordedHistory Parse()
    {
        using var table = new CsvTable(
            text,
            Columns,
            (line, column, problem) => new RecordedHistoryException(RecordedFormat.Run, line, column, problem),
            keepsSpaces: true);
        var times = new CsvTimeParser(
            table, table.Columns["invoked_ms"], table.Columns["returned_ms"], null, isFromZero: true);
        while (table.ReadRow())
        {
            _rows.Add(ParseRow(table, times));
        }

        ClearMissingReadResults(table);
        var hasContexts = table.Columns["context"] >= 0;
        var tellsCausality = hasContexts && _rows.Exists(row => row is { IsWrite: false, IsOk: true, Context: not null });
        var finalRead = _rows.Find(row => row.Operation == FinalReadOperationName);
        return new RecordedHistory(History.Of(_rows, tellsCausality), RecordedFormat.Run, [])
        {
            HasCausalContexts = hasContexts,
            SettledFrom = finalRead?.Invoked,
            ReadingReport = [.. table.Describe(), times.Describe()],
        };
    }

    // A database that the file passed through writes NULL for an empty read result.
    private void ClearMissingReadResults(CsvTable table)
    {
        var written = _rows.Where(row => row.Written?.Text is { } value && CsvCell.IsMissing(value))
            .Select(row => (row.Key, row.Written?.Text)).ToHashSet();
        for (var index = 0; index < _rows.Count; index++)
        {
            if (_rows[index] is { Seen: [{ Text: { } value, Dot: null }] } row
                && CsvCell.IsMissing(value) && !written.Contains((row.Key, value)))
            {
                table.Remark($"Cells in which {CsvCell.Quote(value)} was read as no value", (int)row.BeginLine);
                _rows[index] = row with { Seen = [] };
            }
        }
    }

    private HistoryRow ParseRow(CsvTable table, CsvTimeParser times)
    {
        var kind = Cell("kind").ToLowerInvariant() switch
        {
            "get" or FinalReadKind => HistoryKind.Read,
            "put" => HistoryKind.Write,
            "delete" => HistoryKind.Delete,
            "add" => HistoryKind.Add,
            var other => throw CreateError(
                table, "kind", $"Unknown operation kind {CsvCell.Quote(other)}. Use get, put, delete, add or rest."),
        };
        var outcome = Cell("outcome").ToLowerInvariant() switch
        {
            "ok" => HistoryOutcome.Ok,
            "fail" => HistoryOutcome.Fail,
            "info" => HistoryOutcome.Info,
            var other => throw CreateError(
                table, "outcome", $"Unknown outcome {CsvCell.Quote(other)}. Use ok, fail or info."),
        };
        var dots = ParseDots(table, "dots");
        var (start, end) = times.Parse();
        if (end < start || (end is null && outcome == HistoryOutcome.Ok))
        {
            throw CreateError(table, "returned_ms", "The end time of this operation is missing or precedes its "
                + "start time. The file may have been edited.");
        }

        var row = new HistoryRow
        {
            Number = _rows.Count + 1,
            Process = CsvCell.IsMissing(Cell("process")) ? null : Cell("process"),
            Operation = Cell("operation"),
            Kind = kind,
            Key = Key.TryCreate(UnescapeFormula(Cell("key")), out var key, out var error)
                ? key
                : throw CreateError(table, "key", error),
            Context = ParseContext(table),
            Invoked = ToInstant(table, "invoked_ms", start),
            Returned = end is { } known ? ToInstant(table, "returned_ms", known) : null,
            Outcome = outcome,
            BeginLine = table.Line,
            EndLine = table.Line,
            IsFromFile = true,
            TieBreak = ParseEventOrder(table),
            Unread = [.. ParseDots(table, "unread")],
        };
        return kind == HistoryKind.Read ? row with { Seen = ParseReadResult(Cell("seen"), dots) }
            : kind == HistoryKind.Write && Cell("written").Length == 0 && dots.Length == 0 ? row
            : row with
            {
                Written = new HistoryValue(ParseValue(Cell("written")), dots.Length > 0 ? dots[0] : null),
                OtherDots = [.. dots.Skip(1)],
            };

        string Cell(string column) => table[table.Columns[column]];
    }

    // If dots are present, values are only displayed, so a separator inside a value is harmless.
    private static ImmutableArray<HistoryValue> ParseReadResult(string seenText, Dot[] dots)
    {
        string[] parts = seenText.Length == 0 && dots.Length == 0 ? [] : dots.Length == 1 ? [seenText] : seenText.Split(SiblingSeparator);
        return dots.Length == 0
            ? [.. parts.Select(part => new HistoryValue(ParseValue(part)))]
            : [.. dots.Select((dot, index) => new HistoryValue(ParseValue(parts[Math.Min(index, parts.Length - 1)]), dot))];
    }

    private static VectorClock? ParseContext(CsvTable table) => table[table.Columns["context"]] switch
    {
        EmptyClockText => VectorClock.Empty,
        var cell when CsvCell.IsMissing(cell) => null,
        _ => VectorClock.Of(ParseDots(table, "context").Select(dot => new ClockEntry(dot.Actor, dot.Counter, default))),
    };

    // Older files have only the event at which the request reached its node.
    private static TieBreak ParseEventOrder(CsvTable table)
    {
        return TieBreak.FromEvents(Parse("sent_line") ?? Parse("begin_line") ?? 0, Parse("end_line") ?? -1);

        long? Parse(string column) => long.TryParse(
            table[table.Columns[column]], NumberStyles.Number, CultureInfo.InvariantCulture, out var line) ? line : null;
    }

    private static Dot[] ParseDots(CsvTable table, string column)
    {
        var cell = table[table.Columns[column]];
        return CsvCell.IsMissing(cell) ? [] : Array.ConvertAll(
            cell.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            part => Dot.TryParse(part, out var dot) ? dot : throw CreateError(
                table,
                column,
                $"{CsvCell.Quote(part)} is not a valid dot (write identifier). The file may have been edited."));
    }

    // A run's clock counts microseconds. A difference below a nanosecond is a spreadsheet's floating-point error.
    private static Instant ToInstant(CsvTable table, string column, decimal nanoseconds) =>
        decimal.Round(nanoseconds) is var whole && whole % 1_000 == 0
            ? new Instant((long)(whole / 1_000))
            : throw CreateError(table, column, "This time has more than three decimal places, unlike those of a run. "
                + "To check times from another clock, use the columns that 'dynamokv check --help' lists.");

    // Removes the apostrophe that stops a spreadsheet from evaluating the cell as a formula.
    private static string UnescapeFormula(string cell) =>
        cell is ['\'', '=' or '+' or '-' or '@' or '\t' or '\r', ..] ? cell[1..] : cell;

    private static string? ParseValue(string cell) => cell == TombstoneText ? null : UnescapeFormula(cell);

    private static Exception CreateError(CsvTable table, string column, string problem) =>
        table.CreateError(table.Columns[column], problem);
}
