namespace DynamoKv.Engine.Grading;

/// <summary>Converts the points of an assignment to those of a gradebook's column.</summary>
/// <param name="AssignmentPoints">The points that perfect work earns.</param>
/// <param name="ColumnPoints">The grade that perfect work gets in the column.</param>
internal sealed record GradebookScaling(decimal AssignmentPoints, decimal ColumnPoints)
{
    public bool ChangesPoints => AssignmentPoints != ColumnPoints;

    /// <summary>Scales to the maximum of the selected column, which the file or the teacher must state.</summary>
    /// <param name="outOf">The maximum that the teacher gave, if any.</param>
    /// <exception cref="GradingException">The maximum is unclear, or no points can be earned.</exception>
    public static GradebookScaling ForColumn(Gradebook book, decimal assignmentPoints, decimal? outOf) =>
        (book.MaxPoints, outOf) switch
        {
            (null, null) => throw new GradingException(
                $"The file does not state a clear maximum for the column '{book.ColumnName}', so the points cannot be "
                + "scaled. Look up the maximum grade on your platform, and add it with --out-of, as in --out-of 100."),
            ({ } stated, { } given) when stated != given => throw new GradingException(
                $"The column '{book.ColumnName}' has a maximum of {GradeSheet.FormatPoints(stated)}, but --out-of is "
                + $"{GradeSheet.FormatPoints(given)}. Remove the option, or change the maximum on your platform."),
            _ when assignmentPoints == 0 => throw new GradingException(
                $"The assignment has no points to scale to the column '{book.ColumnName}'. Give its items points."),
            var (stated, given) => new(assignmentPoints, stated ?? given.GetValueOrDefault()),
        };

    /// <summary>Returns the grade, rounded to two decimal places.</summary>
    public decimal Apply(decimal points) => AssignmentPoints == 0
        ? 0
        : Math.Round(points / AssignmentPoints * ColumnPoints, 2, MidpointRounding.AwayFromZero);
}
