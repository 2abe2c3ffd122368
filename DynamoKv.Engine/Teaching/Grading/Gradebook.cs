using System.Text.RegularExpressions;
using DynamoKv.Engine.Tables;

namespace DynamoKv.Engine.Grading;

/// <summary>A gradebook that Canvas or Moodle exported as CSV, with one column selected for the assignment.</summary>
internal sealed partial class Gradebook
{
    public const int MaxBytes = 16 << 20;

    // Moodle writes a hyphen for a missing grade, and must get it back unchanged.
    private const string NoGrade = "-";

    private static readonly string[] IdColumns =
        ["SIS User ID", "SIS Login ID", "ID number", "Username", "Email address", "ID", "Identifier"];

    private readonly List<List<string>> _rows;
    private readonly Dictionary<string, int> _indexes = [];
    private readonly char _separator;
    private int _column;

    private Gradebook(List<List<string>> rows, char separator) => (_rows, _separator) = (rows, separator);

    /// <summary>The students. Canvas also exports rows without an ID, such as "Points Possible".</summary>
    public IEnumerable<RosterStudent> Students =>
        from row in _rows.Index().Skip(1)
        let ids = IdColumns.Select(name => Cell(row.Item, name)).Where(id => id.Length > 0).ToArray()
        let name = string.Join(' ', ((string[])["Student", "Full name", "First name", "Last name", "Surname"])
            .Select(part => Cell(row.Item, part)).Where(part => part.Length > 0))
        where ids.Length > 0 || (!IsCanvas && name.Length > 0)
        select new RosterStudent(
            row.Index, name.Length > 0 ? name : ids[0], ids, Cell(row.Item, IsCanvas ? "ID" : "Identifier").Split(' ')[^1]);

    public bool IsCanvas => IndexOf("ID") >= 0;

    public string ColumnName => _rows[0][_column];

    /// <summary>The points that the platform expects for the whole assignment, if the file says so.</summary>
    public decimal? MaxPoints => ParsePoints(PointsRow?[_column] ?? Cell(_rows[^1], "Maximum Grade"));

    private List<string>? PointsRow => _rows.Take(3).FirstOrDefault(row => row[0].Trim() == "Points Possible");

    /// <exception cref="GradingException">The text is not a gradebook.</exception>
    public static Gradebook Parse(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(TextDecoding.WithLineFeeds(text.TrimStart('\uFEFF')));
        return ",;\t".Select(separator => TryParse(bytes, separator)).FirstOrDefault(book => book?.Students.Any() == true)
            ?? throw new GradingException(
                "The file is not a gradebook with students. Export it from Canvas or Moodle as CSV, in English. "
                + $"Its first row must have one of these columns: {string.Join(", ", IdColumns)}.");
    }

    public static decimal? ParsePoints(string cell) =>
        decimal.TryParse(cell.Replace(',', '.'), CultureInfo.InvariantCulture, out var points) ? points : null;

    /// <summary>Selects the column that has one of the names. Returns false if there is none.</summary>
    /// <exception cref="GradingException">Several columns match.</exception>
    public bool TrySelectColumn(params string[] names)
    {
        var matches = _rows[0].Index().Where(column => names.Any(name => AreSame(name, column.Item)
            || AreSame(name, Decoration().Replace(column.Item.Trim(), "")))).ToList();
        _column = matches.FirstOrDefault().Index;
        return matches.Count <= 1 ? matches.Count == 1 : throw new GradingException(
            $"Several columns match: {string.Join(", ", matches.Select(column => column.Item))}. Choose one with --column.");
    }

    /// <summary>Adds and selects a column. Canvas expects assignments before its read-only totals.</summary>
    public void AddColumn(string name, decimal maxPoints)
    {
        _column = PointsRow?.FindLastIndex(cell => cell != "(read only)") + 1 ?? _rows[0].Count;
        _rows.ForEach(row => row.Insert(_column, ""));
        _indexes.Clear();
        _rows[0][_column] = name;
        PointsRow?[_column] = Format(maxPoints);
    }

    /// <summary>Returns the student's grade, such as "12" or "EX", or null if the student has none.</summary>
    public string? GetGrade(RosterStudent student) =>
        _rows[student.Row][_column].Trim() is not ("" or NoGrade) and var grade ? grade : null;

    public void SetPoints(RosterStudent student, decimal points) => _rows[student.Row][_column] = Format(points);

    public string ToCsv()
    {
        var text = string.Concat(_rows.Select(row => string.Join(_separator, row.Select(Quote)) + "\r\n"));
        return Ascii.IsValid(text) ? text : Csv.ByteOrderMark + text;
    }

    private static Gradebook? TryParse(byte[] text, char separator)
    {
        using var reader = new CsvRowReader(text, 1, separator, trimsSpaces: false);
        List<List<string>> rows = [];
        while (reader.Read())
        {
            if (reader.Problem is null && reader.Cells.All(string.IsNullOrWhiteSpace))
            {
                continue;
            }

            if (rows.Count == 0 && !reader.Cells.Any(cell => IdColumns.Any(name => AreSame(name, cell))))
            {
                return null;
            }

            rows.Add([.. reader.Cells]);
            if (reader.Problem is not null || reader.Cells.Count != rows[0].Count)
            {
                throw new GradingException($"Line {reader.Line}: " + (reader.Problem?.Message
                    ?? $"The row has {reader.Cells.Count} fields, but the header has {rows[0].Count}. Export the file again."));
            }
        }

        return rows.Count == 0 ? null : new(rows, separator);
    }

    private static bool AreSame(string left, string right) => left.Trim().Replace(" ", "", StringComparison.Ordinal)
        .Equals(right.Trim().Replace(" ", "", StringComparison.Ordinal), StringComparison.OrdinalIgnoreCase);

    // Canvas writes "Week 3 (1234)", and Moodle writes "Assignment: Week 3 (Real)".
    [GeneratedRegex(@"^Assignment: | \(([0-9]+|Real)\)$")]
    private static partial Regex Decoration();

    private int IndexOf(string name) => _indexes.TryGetValue(name, out var index)
        ? index
        : _indexes[name] = _rows[0].FindIndex(cell => AreSame(cell, name));

    private string Cell(List<string> row, string name) => row.ElementAtOrDefault(IndexOf(name))?.Trim() ?? "";

    // Canvas reads numbers in the teacher's locale, which its own numbers show.
    private string Format(decimal points) => GradeSheet.FormatPoints(points)
        .Replace('.', PointsRow?.Exists(cell => cell is [.., ',', _, _]) == true ? ',' : '.');

    // Moodle writes a hyphen for a missing grade, and must get it back unchanged.
    private string Quote(string cell) =>
        (cell == "-" ? cell : Csv.Cell(cell)) is var safe && safe.Contains(_separator, StringComparison.Ordinal) && safe[0] != '"' ? $"\"{safe}\""
        : safe;
}
