using System.Text.Json;
using DynamoKv.Engine.Assignments;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Grading;

/// <summary>
/// The grades of all files, as CSV or JSON. Duplicates are flagged but keep their points: honest students can find the
/// same solution, and a student who uses a classmate's ID must not be able to cancel the classmate's grade.
/// </summary>
internal sealed class GradeSheet
{
    private const string LineEnd = "\r\n";

    private readonly ISubmissionGrader _grader;

    /// <param name="version">The version of DynamoKv that graded the rows.</param>
    public GradeSheet(ISubmissionGrader grader, IReadOnlyList<GradeRow> rows, string version)
    {
        _grader = grader;
        var byContent = rows.Where(row => row.ContentHash is not null).ToLookup(row => row.ContentHash);
        var byStudent = rows.ToLookup(row => StudentIds.Normalize(row.Student));
        var duplicates = rows.Select(row =>
            DescribeOthers(row, byContent[row.ContentHash], "content")
            + DescribeOthers(row, byStudent[StudentIds.Normalize(row.Student)], "student")).ToList();
        var variants = VariantEvidence.Review(rows).ToList();
        Rows = [.. rows.Select((row, index) => row with
        {
            Reason = row.Reason + duplicates[index] + variants[index] + row.Review?.Flag(version)
                + (row.UnknownItems.IsEmpty ? "" : $" Unknown items: {ListItems(row.UnknownItems)}."),
        })];
        Notes = duplicates.Count(note => note.Length > 0) is > 0 and var count
            ? grader.Notes.Add($"Warning: {FormatCount(count, "file", "files")} have the same content or student as "
                + "another file. Each was graded separately. Review the rows marked 'Duplicate'.")
            : grader.Notes;
        if (variants.Count(note => note.Length > 0) is > 0 and var borrowed)
        {
            Notes = Notes.Add($"Warning: the work in {FormatCount(borrowed, "file", "files")} fits another student's "
                + "variant. Review the rows marked 'Other variant'.");
        }

        if (rows.Where(row => !row.UnknownItems.IsEmpty).ToList() is [_, ..] unknown)
        {
            Notes = Notes.Add($"Warning: {FormatCount(unknown.Count, "file answers", "files answer")} items that the "
                + $"assignment does not have: {ListItems(unknown.SelectMany(row => row.UnknownItems))}. "
                + $"Students: {string.Join(", ", unknown.Select(row => row.Student).Distinct())}. "
                + "If you renamed an item, restore its ID. To drop an item, keep it with 'points: 0'.");
        }

        Notes = Notes.AddRange(OriginReview.Summarize(rows, version));
    }

    public ImmutableArray<GradeRow> Rows { get; }

    /// <summary>The notes on the assignment, and warnings about rows to review.</summary>
    public ImmutableArray<string> Notes { get; }

    public static string FormatPoints(decimal points) => NumberText.FormatDecimal(points, 2);

    /// <summary>
    /// Formats the rows. Excel needs a byte order mark to read non-ASCII names, but many CSV libraries treat the mark
    /// as part of the first header, so an ASCII sheet omits it.
    /// </summary>
    public string ToCsv()
    {
        string[] header =
        [
            "file", "student", "solved", "points", "reason", "max_points",
            .. _grader.ItemIds.Select(id => $"points_{id}"), "replay",
        ];
        var rows = Rows.Select(row => (string[])
        [
            row.File, row.Student, row.IsSolved ? "yes" : "no", FormatPoints(row.Points), row.Reason,
            FormatPoints(_grader.MaxPoints), .. GetItemPoints(row).Select(item => FormatPoints(item.Points)),
            row.Replay,
        ]);
        var text = string.Concat(rows.Prepend(header).Select(cells => Csv.Row(LineEnd, cells)));
        return Ascii.IsValid(text) ? text : Csv.ByteOrderMark + text;
    }

    /// <summary>Formats the rows as JSON. The manual documents its fields.</summary>
    public string ToJson(IEnumerable<string> notes)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer, new JsonWriterOptions { Indented = true, NewLine = "\n" }))
        {
            json.WriteStartObject();
            json.WriteNumber("max_points", _grader.MaxPoints);
            json.WriteStartArray("notes");
            foreach (var note in notes)
            {
                json.WriteStringValue(note);
            }

            json.WriteEndArray();
            json.WriteStartArray("grades");
            foreach (var row in Rows)
            {
                WriteJson(json, row);
            }

            json.WriteEndArray();
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.ToArray()) + "\n";
    }

    private static string ListItems(IEnumerable<string> ids) =>
        GradeText.Shorten(string.Concat(string.Join(", ", ids.Distinct()).Where(letter => !char.IsControl(letter))), 200);

    private static string DescribeOthers(GradeRow row, IEnumerable<GradeRow> group, string what) => group.Count() switch
    {
        < 2 => "",
        2 => $" Duplicate: same {what} as {group.First(other => other != row).File}.",
        var count => $" Duplicate: same {what} as {group.First(other => other != row).File} and "
            + $"{FormatCount(count - 2, "other file", "other files")}.",
    };

    private IEnumerable<(string Id, decimal Points)> GetItemPoints(GradeRow row) =>
        _grader.ItemIds.Select((id, index) => (id, row.ItemPoints.ElementAtOrDefault(index)));

    private void WriteJson(Utf8JsonWriter json, GradeRow row)
    {
        json.WriteStartObject();
        json.WriteString("file", row.File);
        json.WriteString("student", row.Student);
        json.WriteBoolean("solved", row.IsSolved);
        json.WriteNumber("points", row.Points);
        json.WriteString("reason", row.Reason);
        json.WriteStartObject("items");
        foreach (var (id, points) in GetItemPoints(row))
        {
            json.WriteNumber(id, points);
        }

        json.WriteEndObject();
        json.WriteString("replay", row.Replay);
        json.WriteEndObject();
    }
}
