using DynamoKv.Engine.Lessons;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>Exports class results as CSV (RFC 4180), with one row per student for each step or prediction.</summary>
public static class ClassResultsCsv
{
    private const string LineEnd = "\r\n";

    // Teachers' spreadsheets refer to columns by position, so add new columns only at the end.
    private const string Header = "nickname,what,state,tries,answer,student_id,lesson,kind,question,first_answer,"
        + "first_try,hints,solution_shown,first_answered_at,last_answered_at,joined_at,"
        + "total_right,total_first_try,total_items";

    public static string Format(ClassState classState)
    {
        var grid = ProgressGrid.FromState(classState);
        return string.Concat(grid.Rows.SelectMany(row => FormatRows(row, grid)).Prepend(Header + LineEnd));
    }

    private static IEnumerable<string> FormatRows(ProgressRow row, ProgressGrid grid)
    {
        var (member, right, firstTry, scored) = (row.Member, row.RightCount, row.FirstTryCount, grid.ScoredCount);
        return row.Cells.Zip(grid.Columns, (cell, column) => Csv.Row(
            LineEnd, member.Nickname, ToPlainText(column, column.Title), FormatCellState(cell.State),
            FormatDigits(cell.Attempts), ToPlainText(column, cell.Answer), member.StudentId,
            FormatDigits(column.LessonNumber), column.IsPrediction ? "prediction" : "step",
            ToPlainText(column, cell.Details.Question), ToPlainText(column, cell.Details.FirstAnswer),
            column.IsScored ? Format(cell.IsRightFirstTry) : "",
            FormatDigits(cell.Details.Hints), Format(cell.Details.IsSolutionShown),
            Format(cell.Details.FirstAt), Format(cell.Details.LastAt), Format(member.JoinedAt),
            FormatDigits(right), FormatDigits(firstTry), FormatDigits(scored)));
    }

    private static string ToPlainText(ProgressColumn column, string? text) =>
        column.HasMarkup ? InlineMarkup.ToPlainText(text ?? "") : text ?? "";

    private static string Format(bool value) => value ? "yes" : "no";

    private static string Format(DateTimeOffset? time) =>
        time?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture) ?? "";

    private static string FormatCellState(ProgressCellState state) => state switch
    {
        ProgressCellState.NotYet => "not-yet",
        ProgressCellState.Missed => "no-answer",
        ProgressCellState.Answered => "answered",
        ProgressCellState.Right => "right",
        ProgressCellState.Wrong => "wrong",
        _ => throw new ArgumentOutOfRangeException(nameof(state), state, "Unknown cell state."),
    };
}
