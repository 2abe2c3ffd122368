namespace DynamoKv.Web.Classrooms;

/// <summary>What came of a class as CSV (RFC 4180): one line a member and step or bet.</summary>
public static class ResultsTable
{
    private const string LineEnd = "\r\n";
    private const string Head = "nickname,what,state,tries,answer";

    /// <summary>The text, each line ended.</summary>
    public static string Write(ClassState room)
    {
        var grid = ProgressGrid.Of(room);
        var rows = grid.Rows.SelectMany(row => row.Cells.Select((cell, column) => Csv.Row(
            LineEnd, row.Member.Nickname, grid.Columns[column], WordOf(cell.State), cell.Tries.ToString(CultureInfo.InvariantCulture), cell.Answer ?? string.Empty)));
        return string.Concat(rows.Prepend(Head + LineEnd));
    }

    private static string WordOf(CellState state) => state switch
    {
        CellState.NotYet => "not-yet",
        CellState.Missed => "no-answer",
        CellState.Answered => "answered",
        CellState.Right => "right",
        CellState.Wrong => "wrong",
        _ => throw new ArgumentOutOfRangeException(nameof(state), state, "Unknown cell state."),
    };
}
