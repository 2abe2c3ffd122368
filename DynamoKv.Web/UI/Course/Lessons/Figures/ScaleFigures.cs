namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that show why failures are normal in a large system.</summary>
internal static class ScaleFigures
{
    private static readonly int[] ServerCounts = [1, 10, 100, 1_000, 10_000];

    /// <summary>The share of the time that one server is down, for each position of the slider.</summary>
    private static readonly double[] Downtimes = [0.01, 0.001, 0.0001];

    public static IdeaFigure Outages { get; } = new(
        [.. Downtimes.Select(downtime => TextTemplate.Format(FigureText.Uptime, 100 * (1 - downtime)))],
        InitialPosition: 1, (canvas, position) => PaintOutages(canvas, Downtimes[position]));

    private static void PaintOutages(FigureCanvas canvas, double downtime)
    {
        canvas.Heading(FigureCanvas.Width / 2.0, 14, FigureText.OutageTime);
        foreach (var (row, servers) in ServerCounts.Index())
        {
            var share = 1 - Math.Pow(1 - downtime, servers);
            var name = servers == 1 ? FigureText.OneServer : TextTemplate.Format(FigureText.Servers, servers);
            var percent = share > 0.999 ? FigureText.NearlyAlways : TextTemplate.Format("{0:G2}%", 100 * share);
            canvas.Bar(50 + (row * 36), name, share, percent, "ink-bad");
        }

        canvas.Result = TextTemplate.Format(FigureText.OutagesResult, ServerCounts[^1], ServerCounts[^1] * downtime);
    }
}
