using DynamoKv.Engine.Projections.Graphs;

namespace DynamoKv.Web.UI.Views.Versions;

/// <summary>Draws as much of a key's version graph as fits: all of it, the recent part, or only the siblings.</summary>
internal sealed class VersionPainter(VersionGraph graph, ViewContext context)
{
    private const int MaxVersionsAtOnce = 12;
    private const double CompactWidth = 138;
    private const double DetailedWidth = 216;
    private const double MinWidthForDetails = 470;
    private const double FootnoteGap = 4;
    private const double OlderRowHeight = 22;
    private const double MaxQuotedWidth = 90;

    private bool IsInLesson => context.Stage is { Subject: not null, IsSlide: false };

    public (Drawing Drawing, Extent Size) Paint(Extent size)
    {
        var footnote = WrapNotes(size);
        var room = size.Height - (footnote.Count * PictureFont.LineHeight) - FootnoteGap;
        var drawing = new Drawing();
        if (GetLayouts(size.Width)
            .FirstOrDefault(one => one.Layout.Height <= room && one.Layout.Frames.IsEmpty) is ({ } layout, { } card))
        {
            PaintGraph(
                drawing.Shift(new Point((size.Width - layout.Width) / 2, (room - layout.Height) / 2)), layout, card);
        }
        else
        {
            size = size with { Height = size.Height + Math.Max(0, PaintRows(drawing, size.Width, room) - room) };
        }

        drawing.Footnote(size, footnote);
        return (drawing, size);
    }

    /// <summary>Draws the whole graph, for a board on which the user pans and zooms.</summary>
    public (Drawing Drawing, Extent Size) PaintAll(double width)
    {
        var card = new VersionCard(
            graph, context, width < MinWidthForDetails ? CompactWidth : DetailedWidth, width >= MinWidthForDetails);
        var (drawing, layout) = (new Drawing(), VersionLayout.Create(VisibleVersionGraph.ShowAll(graph), width, card));
        PaintGraph(drawing, layout, card);
        return (drawing, new Extent(layout.Width, layout.Height));
    }

    private IEnumerable<(VersionLayout Layout, VersionCard Card)> GetLayouts(double width)
    {
        // A lesson's text quotes the values, so its cards use the whole width, and wrap a value if there is room.
        var half = Math.Clamp(Math.Floor((width - VersionLayout.GetWidth(2, 0)) / 2), CompactWidth, DetailedWidth);
        (double Width, bool IsDetailed, bool Wraps)[] plain = IsInLesson
            ? [(DetailedWidth, false, true), (half, false, true), (half, false, false), (CompactWidth, false, false)]
            : [(DetailedWidth, false, false), (CompactWidth, false, false)];
        (double Width, bool IsDetailed, bool Wraps)[] styles = width < MinWidthForDetails
            ? plain
            : [(DetailedWidth, true, true), (CompactWidth + 26, true, true), .. plain];
        VisibleVersionGraph[] parts =
            [VisibleVersionGraph.ShowAll(graph), VisibleVersionGraph.ShowRecent(graph, hasParents: true),
                VisibleVersionGraph.ShowRecent(graph, hasParents: false)];
        return from part in parts
               where part.Graph.Versions.Length <= MaxVersionsAtOnce
               from style in styles
               where VersionLayout.GetWidth(1, style.Width) <= width
               let card = new VersionCard(part.Graph, context, style.Width, style.IsDetailed)
               {
                   WrapsValues = style.Wraps,
               }
               select (VersionLayout.Create(part, width, card), card);
    }

    private void PaintGraph(Drawing drawing, VersionLayout layout, VersionCard card)
    {
        foreach (var frame in layout.Frames)
        {
            var group = drawing.Group("sibling-frame");
            group.Rect(new Bounds(0, frame.Y, layout.Width, frame.Height), "hollow ink-faint", 12);
            group.Text(new Point(VersionLayout.Margin, frame.Y + 14), frame.Label, PictureFont.Small, "ink-quiet");
        }

        foreach (var edge in layout.Edges.Concat(layout.EdgesFromHidden))
        {
            drawing.Path(
                edge.Path, edge.IsBlind ? "version-edge stroke ink-quiet is-dashed" : "version-edge stroke ink-quiet");
        }

        PaintOlder(drawing, layout.HiddenCount,
            new Point(layout.Width / 2, VersionLayout.Margin + (VersionLayout.CollapsedCardHeight / 2)));
        foreach (var placed in layout.Versions)
        {
            card.Paint(drawing, placed.Version, new Point(placed.X, placed.Y));
        }
    }

    /// <summary>Draws one line per sibling, and returns the height of the lines.</summary>
    private double PaintRows(Drawing drawing, double available, double room)
    {
        var current = VisibleVersionGraph.ShowRecent(graph, hasParents: false);
        var card = new VersionCard(
            current.Graph, context, Math.Min(available - 12, MinWidthForDetails), isDetailed: false);
        var head = current.HiddenCount > 0 ? OlderRowHeight : 0;
        var height = head + (current.Graph.Versions.Length * VersionCard.RowHeight);
        var top = Math.Max(0, (room - height) / 2);
        PaintOlder(drawing, current.HiddenCount, new Point(available / 2, top + 10));
        foreach (var (index, version) in current.Graph.Versions.Index())
        {
            var y = top + head + (index * VersionCard.RowHeight);
            card.PaintRow(
                drawing, version, new Bounds((available - card.Width) / 2, y, card.Width, VersionCard.RowHeight));
        }

        return height;
    }

    private void PaintOlder(Drawing drawing, int count, Point center)
    {
        if (count > 0)
        {
            var text = TextTemplate.Format(count == 1 ? VersionsText.OlderOne : VersionsText.Older, count);
            var older = context.IsOnStage
                ? drawing.Group("version-older")
                : drawing.Button("version-older", text, default, isSelected: false);
            var box = Bounds.Around(center, PictureFont.Small.Measure(text) + 20, VersionLayout.CollapsedCardHeight);
            older.Rect(box.Grow(1), "focus-frame", 10);
            older.Rect(box, "soft", 9);
            older.CenteredText(center, text, PictureFont.Small, "ink-quiet");
        }
    }

    /// <summary>Returns the lines of the first note, and of each further note that leaves room for the siblings.</summary>
    private List<string> WrapNotes(Extent size)
    {
        var width = size.Width >= MinWidthForDetails ? size.Width
            : IsInLesson ? size.Width - 24
            : Math.Min(210, size.Width - 24);
        var room = size.Height - FootnoteGap - OlderRowHeight - (graph.Current.Count() * VersionCard.RowHeight);
        List<string> lines = [];
        foreach (var note in Explain().Select(text => PictureFont.Small.Wrap(text, width)))
        {
            if (lines.Count == 0 || (lines.Count + note.Count) * PictureFont.LineHeight <= room)
            {
                lines.AddRange(note);
            }
        }

        return lines;
    }

    // The clocks in the paper have no gaps and start from the client's context, so the differences need a word.
    private List<string> Explain()
    {
        if (ExplainLoss() is { } loss)
        {
            return [loss];
        }

        var current = graph.Current.Where(one => !one.IsOrderedByTimestamp).Select(one => one.Written).ToList();
        List<string> notes = [.. current.Select(ExplainGap).OfType<string>().TakeLast(1)];
        if (current.Exists(version => version is { IsBlind: true, Version.Past.IsEmpty: false }))
        {
            notes.Add(VersionsText.NoteInherited);
        }

        return current.Count == 1 && notes.Count > 0 ? notes : [ExplainOrder(), .. notes];
    }

    private static string Quote(WrittenVersion version) =>
        PictureFont.Small.Fit(VersionLabels.FormatValue(version), MaxQuotedWidth);

    private string? ExplainLoss()
    {
        if (graph.LostLatestWrite is { } lost)
        {
            return TextTemplate.Format(VersionsText.NoteLostLatest, Quote(lost.Written));
        }

        return graph.Current.FirstOrDefault(one => one.IsExpired)?.Written is { Version.ExpiresAt: { } due } expired
            ? TextTemplate.Format(VersionsText.NoteExpired, Quote(expired), TextTemplate.FormatTime(due))
            : null;
    }

    private string? ExplainGap(WrittenVersion version)
    {
        if (graph.Numbering.GetWrites(version.Version, version.Dot.Actor) is not (var seen, { } own))
        {
            return null;
        }

        return graph.Numbering.IsRaw ? VersionsText.NoteSkips : TextTemplate.Format(
            own == seen + 2 ? VersionsText.NoteGap : VersionsText.NoteWideGap,
            Quote(version), own, DrawingMarks.FitName(version.Coordinator.Value), seen + 1, own - 1);
    }

    private string ExplainOrder() => graph.Current.Count() switch
    {
        0 => VersionsText.NoteNone,
        1 when graph.Versions[0].IsOrderedByTimestamp => VersionsText.NoteTimestamp,
        1 => graph.Versions.Length == 1 ? VersionsText.NoteFirst : VersionsText.NoteSupersedes,
        _ when graph.Current.CountBy(one => one.Written.Version.Past).Any(same => same.Value > 1)
            && context.Options.VersionMode == VersionMode.VectorClock => VersionsText.NoteSameClock,
        _ => VersionsText.NoteConcurrent,
    };
}
