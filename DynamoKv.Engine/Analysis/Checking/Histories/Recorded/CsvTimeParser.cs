using System.Text.RegularExpressions;
using DynamoKv.Engine.Tables;

namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>
/// Parses the start and end times of operations, which are numbers or ISO 8601 timestamps, as exact nanoseconds since
/// the first time in the file, or since zero if <c>isFromZero</c> is true.
/// </summary>
internal sealed partial class CsvTimeParser
{
    private const decimal MaxNumber = 1e28m;
    private const decimal MaxOffsetNanoseconds = 3e18m; // About 95 years.
    private const string NumberKind = "a number";

    // A recorder whose times are integers cannot leave the end of a timed-out operation empty, so it writes these.
    private const string MaxInt64 = "9223372036854775807";
    private const string MaxUInt64 = "18446744073709551615";

    private readonly CsvTable _table;
    private readonly int _startColumn;
    private readonly int _endColumn;
    private readonly CsvNumberParser _numbers;
    private readonly TimeUnit[] _units;
    private readonly string _unitReport;
    private decimal? _origin;
    private string? _kind;

    public CsvTimeParser(CsvTable table, int startColumn, int endColumn, string? unit, bool isFromZero = false)
    {
        (_table, _startColumn, _endColumn, _origin) = (table, startColumn, endColumn, isFromZero ? 0 : null);
        _numbers = new CsvNumberParser(table, [startColumn, endColumn]);
        (_units, _unitReport) = TimeUnit.Resolve(table, [startColumn, endColumn], unit);
    }

    /// <summary>The unit of the start times, or null if the file uses timestamps.</summary>
    public string? Unit => _kind == NumberKind ? _units[0].Symbol : null;

    public string Describe() => Unit is null ? $"Each time is {_kind}." : _unitReport;

    /// <summary>Parses the times of the current row. The end is null if it is missing or stands for "never".</summary>
    public (decimal Start, decimal? End) Parse()
    {
        var start = Parse(_startColumn, _units[0]);
        if (_table[_endColumn].Trim() is MaxInt64 or MaxUInt64)
        {
            _table.Remark("Operations in which the largest 64-bit integer was read as no end time", _table.Line);
            return (start, null);
        }

        return (start, CsvCell.IsMissing(_table[_endColumn]) ? null : Parse(_endColumn, _units[1]));
    }

    private decimal Parse(int cell, TimeUnit unit)
    {
        var text = _table[cell].Trim();
        var (time, kind) = _numbers.Parse(cell) is { } number && Math.Abs(number) < MaxNumber / unit.Nanoseconds
            ? (number * unit.Nanoseconds, NumberKind)
            : IsoTimestamp.Parse(text) is { } stamp
            ? (stamp.Nanoseconds, $"an ISO 8601 timestamp {(stamp.HasOffset ? "with" : "without")} a UTC offset")
            : throw _table.CreateError(cell, $"{CsvCell.Quote(text)} is not a valid time. "
                + "Use a number such as 12.5 or a timestamp such as 2026-01-31T12:00:00.125Z.");
        if (kind != (_kind ??= kind))
        {
            throw _table.CreateError(cell, $"{CsvCell.Quote(text)} is {kind}, but the first time is {_kind}, "
                + "so the two cannot be compared. Write all times in the same form.");
        }

        if (RoundedBySpreadsheet().IsMatch(text))
        {
            throw _table.CreateError(cell, $"The time '{text}' has lost digits, probably in a spreadsheet, so the "
                + "order of the operations is unknown. Check the original file, or format the column as text.");
        }

        _origin ??= decimal.Floor(time / 1_000) * 1_000;
        var since = time - _origin.Value;
        return Math.Abs(since) < MaxOffsetNanoseconds ? since : throw _table.CreateError(
            cell,
            "This time is more than 95 years from the first time in the file."
            + (kind == NumberKind ? $" Check that --unit ({unit.Symbol}) is correct." : "")
            + (cell == _endColumn ? " If the operation never ended, leave its end empty." : ""));
    }

    // Spreadsheets save numbers of 12 or more digits with only six significant digits.
    [GeneratedRegex(@"^[1-9][.,][0-9]{1,5}E\+1[1-9]$")]
    private static partial Regex RoundedBySpreadsheet();
}
