using DynamoKv.Engine.Practice;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that show how two versions are ordered.</summary>
internal static class VersionFigures
{
    private const double EntryPitch = 66;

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
        VersionActor[] actors = [.. reference.Entries.Select(entry => entry.Actor).Order()];
        PaintVersion(new(170, 48), FigureText.ReferenceName, reference, other);
        PaintVersion(new(170, 172), FigureText.OtherName, other, reference);
        foreach (var (index, actor) in actors.Index())
        {
            var leader = reference[actor] > other[actor] ? FigureText.ReferenceName : FigureText.OtherName;
            var isEqual = reference[actor] == other[actor];
            var relation = isEqual ? FigureText.EntryEqual : TextTemplate.Format(FigureText.EntryAhead, leader);
            canvas.Label(170 + GetEntryOffset(index, actors.Length), 110, relation, isEqual ? "ink-quiet" : "");
        }

        canvas.Result = other.CompareTo(reference) switch
        {
            ClockRelation.Before => FigureText.ClockBefore,
            ClockRelation.After => FigureText.ClockAfter,
            ClockRelation.Equal => FigureText.ClockEqual,
            _ => FigureText.ClockConcurrent,
        };

        void PaintVersion(Point center, string name, VectorClock clock, VectorClock rival)
        {
            var isSuperseded = clock.CompareTo(rival) == ClockRelation.Before;
            canvas.Drawing.Rect(Bounds.Around(center, 216, 64), isSuperseded ? "soft" : "hollow", 8);
            canvas.Value(center.Offset(0, -14), name, isSuperseded ? "is-old" : "");
            PaintClock(canvas, center.Offset(0, 14), clock, actors, actor => clock[actor] > rival[actor]);
            canvas.Rows.Add((name, clock.ToString()));
        }
    }

    /// <summary>Draws a clock as the Versions view does.</summary>
    private static void PaintClock(
        FigureCanvas canvas, Point center, VectorClock clock, VersionActor[] actors, Func<VersionActor, bool> isAhead)
    {
        foreach (var (index, actor) in actors.Index())
        {
            var box = Bounds.Around(center.Offset(GetEntryOffset(index, actors.Length), 0), EntryPitch - 3, 21);
            canvas.Drawing.ClockEntry(box, FormatEntry(clock, actor), FigureCanvas.StyleOf(actor.Node), isAhead(actor));
        }
    }

    private static double GetEntryOffset(int index, int count) => (index - ((count - 1) / 2.0)) * EntryPitch;

    private static string FormatEntry(VectorClock clock, VersionActor actor) =>
        TextTemplate.Format("({0},{1})", actor.Node, clock[actor]);

    private static void PaintGrowth(FigureCanvas canvas, int position)
    {
        var (a, c) = (new VersionActor(new NodeId("A"), 1), new VersionActor(new NodeId("C"), 1));
        VectorClock Advance(VectorClock read, VersionActor actor) => read.Including(new Dot(actor, read[actor] + 1));
        var milk = Advance(VectorClock.Empty, a);
        (string? Value, VectorClock Clock, Point Center, int? Parent, string Result)[] versions =
        [
            (null, VectorClock.Empty, new(170, 28), null, FigureText.GrowthStartResult),
            ("milk", milk, new(170, 108), 0, FigureText.GrowthFirstResult),
            ("tea", Advance(milk, a), new(85, 191), 1, FigureText.GrowthAnnResult),
            ("milk, eggs", Advance(milk, c), new(255, 191), 1, FigureText.GrowthBobResult),
        ];
        foreach (var (value, clock, center, parent, _) in versions.Take(position + 1))
        {
            var isSuperseded = versions.Take(position + 1).Any(other => clock.CompareTo(other.Clock) == ClockRelation.Before);
            canvas.Drawing.Rect(Bounds.Around(center, 146, 54), isSuperseded ? "soft" : "hollow", 8);
            if (parent is { } index)
            {
                canvas.Value(center.Offset(0, -12), value!, isSuperseded ? "is-old" : "");
                canvas.Drawing.Arrow(versions[index].Center.Offset(0, 28), center.Offset(0, -29), "ink-quiet");
            }
            else
            {
                canvas.Label(center.X, center.Y - 10, FigureText.NoValue, "ink-quiet");
            }

            var read = versions[parent ?? 0].Clock;
            PaintClock(canvas, center.Offset(0, 12), clock, [a, c],
                actor => !isSuperseded && clock[actor] > read[actor]);
            canvas.Rows.Add((value ?? FigureText.NoValue, $"{FormatEntry(clock, a)} {FormatEntry(clock, c)}"));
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
