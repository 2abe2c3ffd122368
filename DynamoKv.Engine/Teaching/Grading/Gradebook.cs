using System.Text.RegularExpressions;
using DynamoKv.Engine.Tables;

namespace DynamoKv.Engine.Grading;

/// <summary>A gradebook that Canvas or Moodle exported as CSV, with one column selected for the assignment.</summary>
internal sealed partial class Gradebook
{
    public const int MaxBytes = 16 << 20;

    private const int MaxTitleRows = 20;

    // Moodle writes a hyphen for a missing grade, and must get it back unchanged.
    private const string NoGrade = "-";

    private const string ReadOnly = "(read only)";

    private static readonly string[] IdColumns =
        ["SIS User ID", "SIS Login ID", "ID number", "Username", "Email address", "ID", "Identifier"];

    private static readonly string[] NameColumns = ["Student", "Full name", "First name", "Last name", "Surname"];

    private static readonly string[] OtherColumns =
        ["Section", "Notes", "Group", "Institution", "Department", "Status", "Maximum Grade", "Feedback comments"];

    private readonly List<List<string>> _rows;
    private readonly Dictionary<string, int> _indexes = [];
    private readonly char _separator;
    private int _column;

    private Gradebook(List<List<string>> rows, char separator) => (_rows, _separator) = (rows, separator);

    /// <summary>The students. Canvas also exports rows without an ID, such as "Points Possible".</summary>
    public IEnumerable<RosterStudent> Students =>
        from row in _rows.Index().Skip(1)
        let ids = IdColumns.Select(name => Cell(row.Item, name)).Where(id => id.Length > 0).ToArray()
        let name = string.Join(' ', NameColumns.Select(part => Cell(row.Item, part)).Where(part => part.Length > 0))
        where ids.Length > 0 || (!IsCanvas && name.Length > 0)
        select new RosterStudent(
            row.Index, name.Length > 0 ? name : ids[0], ids, Cell(row.Item, IsCanvas ? "ID" : "Identifier").Split(' ')[^1]);

    public bool IsCanvas => IndexOf("ID") >= 0;

    /// <summary>True for a Moodle grading worksheet, which belongs to one assignment.</summary>
    public bool IsWorksheet => !IsCanvas && IndexOf("Identifier") >= 0;

    public string ColumnName => _rows[0][_column];

    /// <summary>
    /// The selected column's maximum, or null if the file has none. Canvas writes 0 for extra credit, and "1,000"
    /// could be 1 or 1000, so neither counts.
    /// </summary>
    public decimal? MaxPoints =>
        MaxPointsCell is not [_, '.' or ',', _, _, _] && ParsePoints(MaxPointsCell) is > 0 and var max ? max : null;

    private string MaxPointsCell => PointsRow?[_column].Trim()
        ?? (IsWorksheetGrade ? Cell(_rows[Students.First().Row], "Maximum Grade") : "");

    private bool IsWorksheetGrade => IsWorksheet && _column == IndexOf("Grade");

    private List<string>? PointsRow =>
        _rows.Take(3).FirstOrDefault(row => row.Exists(cell => AreSame(cell, "Points Possible")));

    /// <exception cref="GradingException">The text is not a gradebook.</exception>
    public static Gradebook Parse(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(TextDecoding.WithLineFeeds(text.TrimStart('\uFEFF')));
        return ",;\t:".Select(separator => TryParse(bytes, separator)).FirstOrDefault(book => book?.Students.Any() == true)
            ?? throw new GradingException(
                "The file is not a gradebook with students. Export it from Canvas or Moodle as CSV, in English. "
                + $"Its header must have one of these columns: {string.Join(", ", IdColumns)}.");
    }

    /// <summary>Reads "12.5" or "12,5". If a number has both signs, as in "1,000.00", the first groups digits.</summary>
    public static decimal? ParsePoints(string cell)
    {
        var grouping = cell.LastIndexOf(',') > cell.LastIndexOf('.') ? "." : ",";
        var number = cell.Replace(grouping, "", StringComparison.Ordinal).Replace(',', '.');
        return decimal.TryParse(number, CultureInfo.InvariantCulture, out var points) ? points : null;
    }

    public static bool IsExcused(string grade) => AreSame(grade, "EX") || AreSame(grade, "Excused");

    /// <summary>Also true for "N/A", which Canvas writes if the student cannot be graded for the assignment.</summary>
    public static bool IsExemption(string grade) => IsExcused(grade) || AreSame(grade, "N/A");

    /// <summary>Selects the column that has the assignment's name or ID. Returns false if there is none.</summary>
    /// <exception cref="GradingException">Several columns match.</exception>
    public bool TrySelectAssignment(string[] names)
    {
        string[] reserved = [.. IdColumns, .. NameColumns, .. OtherColumns];
        return IsWorksheet && IndexOf("Grade") >= 0 ? TrySelectColumn("Grade")
            : TrySelect(names, column => !reserved.Any(name => AreSame(name, column)));
    }

    /// <summary>Selects the column that has a name. Returns false if there is none.</summary>
    /// <exception cref="GradingException">Several columns match.</exception>
    public bool TrySelectColumn(string name) => TrySelect([name], _ => true);

    /// <summary>Checks that the platform would import the selected column as points.</summary>
    /// <exception cref="GradingException">The column holds something else, such as a scale or letters.</exception>
    public void RequirePoints()
    {
        if (FindColumnProblem() is { } problem)
        {
            throw new GradingException($"The column '{ColumnName}' cannot take points, because {problem}. Grade the "
                + "assignment in points on your platform and export it again, or choose another column with --column.");
        }
    }

    /// <summary>Adds and selects a column. Canvas expects assignments before its read-only totals.</summary>
    public void AddColumn(string name, decimal maxPoints)
    {
        _column = PointsRow?.FindLastIndex(cell => cell != ReadOnly) + 1 ?? _rows[0].Count;
        _rows.ForEach(row => row.Insert(_column, ""));
        _indexes.Clear();
        _rows[0][_column] = name;
        PointsRow?[_column] = Format(maxPoints);
    }

    /// <summary>Returns the student's grade, such as "12" or "EX", or null if the student has none.</summary>
    public string? GetGrade(RosterStudent student) =>
        _rows[student.Row][_column].Trim() is not ("" or NoGrade) and var grade ? grade : null;

    public void SetPoints(RosterStudent student, decimal points) => _rows[student.Row][_column] = Format(points);

    /// <summary>
    /// The platform imports the teacher's cells, so they stay unchanged. It does not import the cells that students can
    /// write, so a formula in one of those gets an apostrophe, in case the teacher opens the file in a spreadsheet.
    /// </summary>
    public string ToCsv()
    {
        bool[] isTeachers = [.. _rows[0].Select((name, column) => column == _column || IsTeachersColumn(name))];
        var text = string.Concat(_rows.Select((row, index) => string.Join(
            _separator, row.Select((cell, column) => Quote(index == 0 || isTeachers[column] ? cell : Escape(cell)))) + "\r\n"));
        return Ascii.IsValid(text) ? text : Csv.ByteOrderMark + text;
    }

    private static Gradebook? TryParse(byte[] text, char separator)
    {
        using var reader = new CsvRowReader(text, 1, separator, trimsSpaces: false);
        List<List<string>> rows = [];
        var titleRows = 0;
        while (reader.Read())
        {
            if (reader.Problem is null && reader.Cells.All(string.IsNullOrWhiteSpace))
            {
                continue;
            }

            if (rows.Count == 0 && !reader.Cells.Any(cell => IdColumns.Any(name => AreSame(name, cell))))
            {
                if (++titleRows > MaxTitleRows)
                {
                    return null;
                }

                reader.SkipLine();
                continue;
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
    [GeneratedRegex(@"^Assignment: | \(([0-9]+|Real|Percentage|Letter)\)$", RegexOptions.IgnoreCase)]
    private static partial Regex Decoration();

    // Moodle exports a grade once for each selected display type, and only "Real" is in points.
    [GeneratedRegex(@" \((Percentage|Letter|Feedback)\)$", RegexOptions.IgnoreCase)]
    private static partial Regex OtherDisplayType();

    [GeneratedRegex(@"^(Grade|Feedback comments)$| \((Real|Percentage|Letter|Feedback)\)$", RegexOptions.IgnoreCase)]
    private static partial Regex MoodleGradeColumn();

    private static string Escape(string cell) => cell != NoGrade && Csv.IsFormula(cell) ? "'" + cell : cell;

    // A Moodle export can have any profile field, and online text. A Canvas export has only names and logins.
    private bool IsTeachersColumn(string name) => IsCanvas
        ? !NameColumns.Concat(IdColumns).Any(other => AreSame(other, name))
        : MoodleGradeColumn().IsMatch(name.Trim());

    private string? FindColumnProblem() =>
        IdColumns.Concat(NameColumns).Any(name => AreSame(name, ColumnName)) ? "it identifies the students"
        : MaxPointsCell == ReadOnly ? "it is read-only"
        : OtherDisplayType().IsMatch(ColumnName.Trim()) ? "its display type is not Real"
        : IsWorksheetGrade && IndexOf("Scale") >= 0 ? "the assignment is graded on a scale"
        : Students.FirstOrDefault(HasOtherGrade) is { } student
            ? $"{student.Name} has the grade '{GetGrade(student)}', which is not a number"
        : null;

    private bool HasOtherGrade(RosterStudent student) =>
        GetGrade(student) is { } grade && !IsExemption(grade) && ParsePoints(grade) is null;

    private bool TrySelect(string[] names, Func<string, bool> isAllowed)
    {
        var matches = _rows[0].Index().Where(column => isAllowed(column.Item) && names.Any(name =>
            AreSame(name, column.Item) || AreSame(name, Decoration().Replace(column.Item.Trim(), "")))).ToList();
        if (matches.FindAll(column => !OtherDisplayType().IsMatch(column.Item.Trim())) is [_, ..] inPoints)
        {
            matches = inPoints;
        }

        _column = matches.FirstOrDefault().Index;
        return matches.Count <= 1 ? matches.Count == 1 : throw new GradingException(
            $"Several columns match: {string.Join(", ", matches.Select(column => column.Item))}. Choose one with --column.");
    }

    private int IndexOf(string name) => _indexes.TryGetValue(name, out var index)
        ? index
        : _indexes[name] = _rows[0].FindIndex(cell => AreSame(cell, name));

    private string Cell(List<string> row, string name) => row.ElementAtOrDefault(IndexOf(name))?.Trim() ?? "";

    // Canvas reads numbers in the teacher's locale, which its own numbers show.
    private string Format(decimal points) => GradeSheet.FormatPoints(points)
        .Replace('.', PointsRow?.Exists(cell => cell is [.., ',', _, _]) == true ? ',' : '.');

    private string Quote(string cell) => cell.AsSpan().ContainsAny([_separator, ',', '"', '\r', '\n'])
        ? $"\"{cell.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
        : cell;
}
