using DynamoKv.Engine.Practice;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Shows how a vector clock that drops its oldest entry turns an old version into a false sibling.</summary>
internal static class TruncatedClockFigure
{
    private const int MaxEntries = 3;
    private const string OldValue = "milk";

    private static readonly VersionActor[] Actors = [.. PaperNotation.Nodes(4).Select(node => new VersionActor(node, 1))];

    public static IdeaFigure Figure { get; } = IdeaFigure.Still(Paint);

    private static void Paint(FigureCanvas canvas)
    {
        var rules = VersionRules.PlainClocks(truncateAt: MaxEntries + 1);
        var older = Actors[..^1].Aggregate(SiblingSet.Empty, (stored, actor) => Put(stored, OldValue, actor));
        var newer = Put(older, "milk, tea", Actors[^1]);

        PaintVersion(canvas, 46, FigureText.OldVersion, older, [FigureText.OnStaleReplica], previous: older);
        PaintVersion(canvas, 110, FigureText.NewVersion, newer, [FigureText.WrittenThroughD, FigureText.AfterReading], older);
        PaintComparison(canvas, older.Context, newer.Context);
        PaintRead(canvas, rules.Merge(older, newer));
        canvas.Result = FigureText.TruncationResult;

        SiblingSet Put(SiblingSet stored, string value, VersionActor actor) => rules.Put(
            stored, stored.Context, WriteContent.Text(value), isTombstone: false, new Dot(actor, 1),
            Instant.After(TimeSpan.FromSeconds(1 + Array.IndexOf(Actors, actor))));
    }

    private static double GetColumnX(int index) => 145 + (54 * index);

    private static void PaintVersion(
        FigureCanvas canvas, double y, string name, SiblingSet version, string[] notes, SiblingSet previous)
    {
        var (drawing, value, clock) = (canvas.Drawing, version.Siblings[0].ValueAsText(), version.Context);
        drawing.Text(new(2, y - 10), name, PictureFont.Bold);
        PaintValue(drawing, new(34, y - 10), value);
        foreach (var (index, note) in notes.Index())
        {
            drawing.Text(new(2, y + 10 + (14 * index)), note, PictureFont.Small, "ink-quiet");
        }

        foreach (var (index, actor) in Actors.Index())
        {
            var box = Bounds.Around(new(GetColumnX(index), y), 44, 26);
            if (clock[actor] > 0)
            {
                drawing.Rect(box, "soft", 6);
                canvas.Heading(box.Center.X, y, TextTemplate.Format("{0}", clock[actor]));
                continue;
            }

            var isDropped = previous.Context[actor] > 0;
            drawing.Rect(box, "hollow is-dashed " + (isDropped ? "ink-bad" : "ink-muted"), 6);
            canvas.Label(box.Center.X, y, FigureText.NoEntry, isDropped ? "ink-bad" : "ink-quiet");
            if (isDropped)
            {
                drawing.Arrow(box.Center.Offset(0, 40), box.Center.Offset(0, 16), "ink-bad");
                canvas.Label(FigureCanvas.Width / 2, y + 49, FigureText.EntryDropped, "ink-bad");
            }
        }

        canvas.Rows.Add((name, TextTemplate.Format(FigureText.ValueWithClock, value, clock)));
    }

    private static void PaintComparison(FigureCanvas canvas, VectorClock older, VectorClock newer)
    {
        foreach (var (index, actor) in Actors.Index())
        {
            var (relation, ink) = older[actor].CompareTo(newer[actor]) switch
            {
                > 0 => (TextTemplate.Format(FigureText.EntryAhead, FigureText.OldVersion), "ink-bad"),
                < 0 => (TextTemplate.Format(FigureText.EntryAhead, FigureText.NewVersion), ""),
                _ => (FigureText.EntryEqual, "ink-quiet"),
            };
            canvas.Badge(new(GetColumnX(index), 13), actor.Node);
            canvas.Label(GetColumnX(index), 78, relation, ink);
        }
    }

    private static void PaintRead(FigureCanvas canvas, SiblingSet read)
    {
        canvas.Drawing.Rect(new Bounds(2, 172, 336, 46), "soft", 6);
        canvas.Drawing.Text(new(10, 184), FigureText.NeitherDescends, PictureFont.SmallBold);
        var end = canvas.Drawing.Text(new(10, 204), FigureText.ReadReturns, PictureFont.SmallBold);
        foreach (var (index, sibling) in read.Siblings.Index())
        {
            end = PaintValue(canvas.Drawing, new(end + 5, 204), sibling.ValueAsText());
            canvas.Rows.Add((TextTemplate.Format(FigureText.ReturnedSibling, index + 1), sibling.ValueAsText()));
        }
    }

    private static double PaintValue(Drawing drawing, Point start, string value) =>
        drawing.Value(start, value, FigureCanvas.Width, value == OldValue ? "is-old" : "");
}
