using DynamoKv.Engine.Node.FailureDetection;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that show how a node decides that a peer has failed.</summary>
internal static class DetectorFigures
{
    // Time is in seconds since the last heartbeat.
    private const double FirstSecond = -5;
    private const double LastSecond = 18;
    private const double MaxPhi = 9.5;
    private const int MaxSteps = 6_000;

    private static readonly Bounds Chart = new(24, 22, 312, 152);
    private static readonly TimeSpan Resolution = TimeSpan.FromMilliseconds(10);

    public static IdeaFigure Phi { get; } = IdeaFigure.Over([300, 600, 900], FigureText.HeartbeatEvery, 600, PaintPhi);

    private static void PaintPhi(FigureCanvas canvas, int milliseconds)
    {
        var (interval, threshold) = (TimeSpan.FromMilliseconds(milliseconds), new GossipOptions().PhiThreshold);
        var detector = new PhiAccrual(interval, interval);
        List<Point> curve = [];
        void Plot(double second) => curve.Add(Locate(second, detector.Phi(ToInstant(second))));

        for (var beat = (int)(FirstSecond / interval.TotalSeconds); beat <= 0; beat++)
        {
            var second = beat * interval.TotalSeconds;
            Plot(second);
            detector.Heard(ToInstant(second));
            Plot(second);
            canvas.Drawing.Circle(Locate(second, 0).Offset(0, 8), 1.8, "solid ink-good");
        }

        PaintAxes(canvas);
        var suspected = PaintThreshold(
            canvas, detector, threshold * FailureDetector.SuspectThresholdRatio, FigureText.Suspected, "ink-warning");
        var down = PaintThreshold(canvas, detector, threshold, FigureText.MarkedDown, "ink-bad");
        Plot(Math.Min(LastSecond, FindSilence(detector, MaxPhi)));
        canvas.Drawing.Path("M" + string.Join('L', curve), "stroke");
        canvas.Result = TextTemplate.Format(FigureText.PhiResult, suspected, down);
    }

    private static void PaintAxes(FigureCanvas canvas)
    {
        canvas.Drawing.Path(
            $"M{Chart.At(0, 0)}L{Locate(FirstSecond, 0)}L{Locate(LastSecond, 0)}", "stroke ink-quiet is-thin");
        canvas.Heading(Chart.X, 10, FigureText.Phi);
        canvas.Label(Locate(FirstSecond / 2, 0).X, 196, FigureText.Heartbeats, "ink-good");
        canvas.Drawing.Arrow(Locate(0, 0) with { Y = 202 }, new(Chart.Right, 202), "ink-quiet");
        canvas.Label(Locate(LastSecond / 2, 0).X, 212, FigureText.Silence, "ink-quiet");
    }

    /// <summary>Marks where phi reaches a threshold, and returns that silence in seconds.</summary>
    private static double PaintThreshold(FigureCanvas canvas, PhiAccrual detector, double phi, string name, string ink)
    {
        var silence = FindSilence(detector, phi);
        var (start, crossing) = (Locate(FirstSecond, phi), Locate(silence, phi));
        var duration = TextTemplate.Format(FigureText.Seconds, silence);
        canvas.Drawing.Path($"M{start}L{crossing}L{Locate(silence, 0)}", "stroke is-dashed " + ink);
        canvas.Drawing.Circle(crossing, 4, "solid " + ink);
        canvas.Heading(Chart.X - 10, start.Y, TextTemplate.Format("{0}", phi), ink);
        canvas.Drawing.Text(start.Offset(6, -10), name, PictureFont.Bold, ink);
        canvas.Heading(crossing.X, Chart.Bottom + 12, duration, ink);
        canvas.Rows.Add((TextTemplate.Format(FigureText.AtPhi, name, phi), duration));
        return silence;
    }

    private static double FindSilence(PhiAccrual detector, double phi) => Enumerable.Range(0, MaxSteps)
        .Select(step => (step * Resolution).TotalSeconds).First(second => detector.Phi(ToInstant(second)) >= phi);

    private static Instant ToInstant(double second) => Instant.After(TimeSpan.FromSeconds(second - FirstSecond));

    private static Point Locate(double second, double phi) =>
        Chart.At(Chart.Width * (second - FirstSecond) / (LastSecond - FirstSecond), Chart.Height * (1 - (phi / MaxPhi)));
}
