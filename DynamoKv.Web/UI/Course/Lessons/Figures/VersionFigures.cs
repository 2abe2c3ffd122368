using DynamoKv.Engine.Practice;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that show how two versions are ordered.</summary>
internal static class VersionFigures
{
    private static readonly VectorClock[] OtherClocks =
        [.. ((int[][])[[1, 1, 0], [2, 1, 0], [2, 1, 1], [2, 2, 1], [3, 2, 1], [3, 1, 0], [1, 2, 1]]).Select(PaperNotation.Clock)];

    public static IdeaFigure VectorClocks { get; } =
        new([.. OtherClocks.Select(clock => TextTemplate.Format(FigureText.OtherClock, clock))], 5, PaintClocks);

    public static IdeaFigure ClockGrowth { get; } =
        new([FigureText.GrowthStart, FigureText.GrowthFirst, FigureText.GrowthAnn, FigureText.GrowthBob], 3, PaintGrowth);

    public static IdeaFigure ClockSkew { get; } = IdeaFigure.Over([0, 3, 6, 9], FigureText.Skew, 9, PaintSkew);

    private static void PaintClocks(FigureCanvas canvas, int position)
    {
        var (reference, other) = (PaperNotation.Clock([2, 1, 1]), OtherClocks[position]);
        canvas.Clocks = (PracticePicture.Clocks)new CompareClocksQuestion(PaperNotation.Nodes(3), reference, [other]).Picture;
        canvas.Rows.AddRange(canvas.Clocks.Lines.Zip([reference, other], (line, clock) => (line.Label, clock.ToString())));
        canvas.Result = other.CompareTo(reference) switch
        {
            ClockRelation.Before => FigureText.ClockBefore,
            ClockRelation.After => FigureText.ClockAfter,
            ClockRelation.Equal => FigureText.ClockEqual,
            _ => FigureText.ClockConcurrent,
        };
    }

    private static void PaintGrowth(FigureCanvas canvas, int position)
    {
        var (a, c) = (new VersionActor(new NodeId("A"), 1), new VersionActor(new NodeId("C"), 1));
        VectorClock Advance(VectorClock read, VersionActor actor) => read.Including(new Dot(actor, read[actor] + 1));
        var milk = Advance(VectorClock.Empty, a);
        (string? Value, VectorClock Clock, Point Center, int? Parent, string Result)[] versions =
        [
            (null, VectorClock.Empty, new(170, 26), null, FigureText.GrowthStartResult),
            ("milk", milk, new(170, 106), 0, FigureText.GrowthFirstResult),
            ("tea", Advance(milk, a), new(85, 192), 1, FigureText.GrowthAnnResult),
            ("milk, eggs", Advance(milk, c), new(255, 192), 1, FigureText.GrowthBobResult),
        ];
        foreach (var (value, clock, center, parent, _) in versions.Take(position + 1))
        {
            var text = TextTemplate.Format("({0},{1}) ({2},{3})", a.Node, clock[a], c.Node, clock[c]);
            var isSuperseded = versions.Take(position + 1).Any(other => clock.CompareTo(other.Clock) == ClockRelation.Before);
            canvas.Drawing.Rect(Bounds.Around(center, 130, 50), isSuperseded ? "soft" : "hollow", 8);
            if (parent is { } index)
            {
                canvas.Value(center.Offset(0, -10), value!, isSuperseded ? "is-old" : "");
                canvas.Drawing.Arrow(versions[index].Center.Offset(0, 26), center.Offset(0, -27), "ink-quiet");
            }
            else
            {
                canvas.Label(center.X, center.Y - 10, FigureText.NoValue, "ink-quiet");
            }

            canvas.Heading(center.X, center.Y + 13, text);
            canvas.Rows.Add((value ?? FigureText.NoValue, text));
        }

        canvas.Result = versions[position].Result;
    }

    private static void PaintSkew(FigureCanvas canvas, int skew)
    {
        var rules = VersionRules.For(VersionMode.LastWriteWins);
        (string Node, string Value, double Real, double Stamp)[] writes = [("A", "milk", 10, 10), ("B", "eggs", 14.5, 14.5 - skew)];
        var winner = writes.Aggregate(SiblingSet.Empty, (stored, write) => rules.Put(
            stored, null, WriteContent.Text(write.Value), isTombstone: false, new Dot(new(new NodeId(write.Node), 1), 1),
            Instant.After(TimeSpan.FromSeconds(write.Stamp)))).Siblings[0].ValueAsText();
        canvas.Drawing.Arrow(new(4, 68), new(336, 68), "ink-quiet");
        canvas.Drawing.Arrow(new(4, 146), new(336, 146), "ink-quiet");
        canvas.Drawing.Text(new(4, 54), FigureText.RealTime, PictureFont.Bold);
        canvas.Drawing.Text(new(4, 210), FigureText.Timestamp, PictureFont.Bold);
        foreach (var (index, (node, value, real, stamp)) in writes.Index())
        {
            var isKept = value == winner;
            var (from, to) = (ToX(real), ToX(stamp));
            var (outcome, ink) = isKept ? (FigureText.Wins, "ink-good") : (FigureText.Discarded, index == 1 ? "ink-bad" : "ink-quiet");
            canvas.Label(from, 30, TextTemplate.Format(FigureText.WrittenVia, node, real));
            canvas.Value(new(from, 52), value);
            canvas.Drawing.Arrow(new(from, 68), new(to, 145), ink);
            canvas.Value(new(to, 163), value, isKept ? "" : "is-old");
            canvas.Heading(to, 185, TextTemplate.Format(FigureText.StampOutcome, stamp, outcome), ink);
            canvas.Rows.Add((value, TextTemplate.Format(FigureText.Stamped, real, stamp, outcome)));
        }

        canvas.Result = winner == canvas.Rows[^1].Name ? FigureText.SkewHarmless : FigureText.SkewLoses;

        static double ToX(double seconds) => 165 + ((seconds - 10) * 27);
    }
}
