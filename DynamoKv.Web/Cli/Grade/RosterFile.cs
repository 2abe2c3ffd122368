using DynamoKv.Engine.Grading;

namespace DynamoKv.Web.Cli.Grade;

/// <summary>Implements --roster. The file is checked before grading starts, and is never changed.</summary>
internal sealed class RosterFile(Gradebook book, GradebookScaling scaling, List<string> notes)
{
    /// <param name="column">The column that the teacher chose, or null to find or add the assignment's column.</param>
    /// <param name="outOf">The column's maximum, if the teacher gave one.</param>
    public static RosterFile Open(
        string path, string? column, decimal? outOf, ISubmissionGrader grader, string assignmentPath)
    {
        string[] names = grader is HomeworkGrader { Assignment: var assignment }
            ? [assignment.Title, assignment.Id]
            : [Path.GetFileNameWithoutExtension(assignmentPath)];
        try
        {
            List<string> notes = [];
            var book = Gradebook.Parse(Decode(ReadBytes(path), notes));
            if (column is null ? book.TrySelectAssignment(names) : book.TrySelectColumn(column))
            {
                book.RequirePoints();
                return new(book, GradebookScaling.ForColumn(book, grader.MaxPoints, outOf), notes);
            }

            var scaling = new GradebookScaling(grader.MaxPoints, outOf ?? grader.MaxPoints);
            book.AddColumn(
                column is null ? names[0]
                    : throw new GradingException($"No column is named '{column}'. Copy its name from the header."),
                scaling.ColumnPoints);
            notes.Add($"That column is new, and its maximum is {GradeSheet.FormatPoints(scaling.ColumnPoints)}. "
                + "To fill in an existing column instead, name it with --column.");
            return new(book, scaling, notes);
        }
        catch (Exception error) when (error is GradingException or TextEncodingException)
        {
            throw InputFile.CreateError($"{path}: {error.Message}");
        }
    }

    /// <summary>Writes the gradebook with the points, and returns the notes for the teacher.</summary>
    public string[] Write(GradeSheet sheet, GradeFolder output)
    {
        var review = new RosterMatcher(book, scaling).Fill(sheet.Rows);
        var path = output.WriteGradebook(book.ToCsv());
        var scaled = !scaling.ChangesPoints ? "" : ", scaled from a maximum of "
            + $"{GradeSheet.FormatPoints(scaling.AssignmentPoints)} to {GradeSheet.FormatPoints(scaling.ColumnPoints)}";
        var summary = $"Each student's highest score is in the column '{book.ColumnName}' of {path}{scaled}.";
        return [summary, .. notes, .. review];
    }

    // A spreadsheet on Windows saves CSV in Windows-1252. Zero bytes mean UTF-16 or a binary file instead.
    private static string Decode(byte[] bytes, List<string> notes)
    {
        try
        {
            return TextDecoding.Decode(bytes);
        }
        catch (TextEncodingException)
            when (!bytes.AsSpan().StartsWith(Encoding.UTF8.Preamble) && !bytes.Contains((byte)0))
        {
            notes.Add("The roster is not UTF-8, so it was read as Windows-1252. Check the names before you import.");
            return CodePagesEncodingProvider.Instance.GetEncoding(1252)!.GetString(bytes);
        }
    }

    private static byte[] ReadBytes(string path) => !File.Exists(path) ? throw InputFile.CreateMissingError(path)
        : new FileInfo(RealPath.Resolve(path)).Length is > 0 and <= Gradebook.MaxBytes ? File.ReadAllBytes(path)
        : throw new GradingException($"The file is empty or larger than {Gradebook.MaxBytes >> 20} MiB. Export the gradebook as CSV.");
}
