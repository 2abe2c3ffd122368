namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that summarize the course.</summary>
internal static class SummaryFigures
{
    private const double HeaderHeight = 20;
    private const double RowHeight = 40;
    private const double ProblemX = 8;
    private const double TechniqueX = 192;
    private const double ColumnWidth = 142;

    private static readonly (string Problem, string Technique, string Benefit)[] Solutions =
    [
        (FigureText.PlacementProblem, FigureText.PlacementTechnique, FigureText.PlacementBenefit),
        (FigureText.ConflictProblem, FigureText.ConflictTechnique, FigureText.ConflictBenefit),
        (FigureText.OutageProblem, FigureText.OutageTechnique, FigureText.OutageBenefit),
        (FigureText.LossProblem, FigureText.LossTechnique, FigureText.LossBenefit),
        (FigureText.MembershipProblem, FigureText.MembershipTechnique, FigureText.MembershipBenefit),
    ];

    /// <summary>The first position shows all techniques alike. Each later position highlights one of them.</summary>
    public static IdeaFigure Techniques { get; } = new(
        [FigureText.AllTechniques, .. Solutions.Select(solution => solution.Technique)], 0, PaintTechniques);

    private static void PaintTechniques(FigureCanvas canvas, int position)
    {
        var drawing = canvas.Drawing;
        drawing.Text(new(ProblemX, HeaderHeight / 2), FigureText.Problem, PictureFont.SmallBold, "ink-quiet");
        drawing.Text(new(TechniqueX, HeaderHeight / 2), FigureText.Technique, PictureFont.SmallBold, "ink-quiet");
        foreach (var (index, (problem, technique, _)) in Solutions.Index())
        {
            var row = new Bounds(1, HeaderHeight + (index * RowHeight), FigureCanvas.Width - 2, RowHeight - 3);
            var y = row.Center.Y;
            drawing.Rect(row, index == position - 1 ? "hollow is-thick" : "soft", 6);
            PaintLines(drawing, new(ProblemX, y), problem, PictureFont.Small);
            drawing.Arrow(new(ProblemX + ColumnWidth + 6, y), new(TechniqueX - 10, y), "ink-quiet");
            PaintLines(drawing, new(TechniqueX, y), technique, PictureFont.SmallBold);
            canvas.Rows.Add((problem, technique));
        }

        canvas.Result = position == 0 ? FigureText.TechniquesResult : Solutions[position - 1].Benefit;
    }

    private static void PaintLines(Drawing drawing, Point start, string text, PictureFont font)
    {
        var lines = font.Wrap(text, ColumnWidth);
        foreach (var (index, line) in lines.Index())
        {
            drawing.Text(start.Offset(0, (index - ((lines.Count - 1) / 2.0)) * PictureFont.LineHeight), line, font);
        }
    }
}
