using DynamoKv.Web.UI.Views.Ring.Painting;

namespace DynamoKv.Web.UI.Views.Gossip;

/// <summary>Draws a <see cref="GossipGrid"/>. As cells shrink, words give way to symbols, and then to bars.</summary>
internal sealed class GossipPainter
{
    private const double Margin = 4;
    private const double HeaderHeight = 28;
    private const double WordWidth = 59;
    private const double SymbolWidth = 20;
    private const double TextHeight = 16;
    private const double TwoLineHeight = 40;
    private const double MaxColumnWidth = 110;
    private const double MaxRowHeight = 48;
    private const double LegendLineHeight = 20;
    private const int MaxNamedColumns = 3;

    private readonly Drawing _drawing = new();
    private readonly GossipGrid _grid;
    private readonly List<(GossipState State, Point Start)> _legend;
    private readonly Bounds _cells;
    private readonly double _badgeWidth;
    private readonly double _rowHeight;
    private readonly double _columnWidth;
    private readonly bool _hasWords;
    private readonly bool _hasText;
    private readonly bool _showsSilences;

    /// <summary>The number of leading columns that are widened, so that the unhealthy nodes keep their names.</summary>
    private readonly int _namedColumns;

    private GossipPainter(GossipGrid grid, Extent size)
    {
        _grid = grid;
        var count = grid.Rows.Length;
        _badgeWidth = grid.Rows.Max(row => DrawingMarks.MeasureBadge(row.Node.Value)) + Margin;
        var labelWidth = _badgeWidth + PictureFont.Small.Measure(GossipText.Sees) + (2 * Margin);
        var width = Math.Min(size.Width - labelWidth - (2 * Margin), count * MaxColumnWidth);
        var height = size.Height - HeaderHeight;
        _hasWords = width / count >= WordWidth && height / count >= TextHeight;
        _legend = _hasWords ? [] : ArrangeLegend(grid, size.Width);
        height -= _legend.Count == 0 ? 0 : _legend[^1].Start.Y + LegendLineHeight;
        _rowHeight = Math.Min(height / count, MaxRowHeight);
        _hasText = width / count >= SymbolWidth && _rowHeight >= TextHeight;
        _showsSilences = _hasWords && _rowHeight >= TwoLineHeight;

        var maxNamed = width / count >= SymbolWidth ? 0 : Math.Min(MaxNamedColumns, (int)(width / 2 / _badgeWidth));
        _namedColumns = Enumerable.Range(0, maxNamed).TakeWhile(grid.NeedsAttention).Count();
        _columnWidth = (width - (_namedColumns * _badgeWidth)) / (count - _namedColumns);
        var top = HeaderHeight + ((height - (count * _rowHeight)) / 2);
        _cells = new Bounds((size.Width + labelWidth - width) / 2, top, width, count * _rowHeight);
    }

    private double Gap => _hasText ? Math.Min(4, _rowHeight / 8) : _rowHeight / 6;

    public static (Drawing, Extent) Paint(GossipGrid grid, Extent size) =>
        (grid.Rows.IsEmpty ? new Drawing() : new GossipPainter(grid, size).PaintGrid(), size);

    private static List<(GossipState, Point)> ArrangeLegend(GossipGrid grid, double width)
    {
        List<(GossipState, Point)> entries = [];
        var next = new Point(Margin, Margin);
        foreach (var state in grid.Rows.SelectMany(row => row.Cells).Except([GossipState.Self]).Order())
        {
            var length = SymbolWidth + PictureFont.Small.Measure(GossipLook.For(state).Name) + (4 * Margin);
            var start = next.X + length > width ? new Point(Margin, next.Y + LegendLineHeight) : next;
            entries.Add((state, start));
            next = start.Offset(length, 0);
        }

        return entries;
    }

    private static string FormatSilence(TimeSpan silence) =>
        TextTemplate.Format(GossipText.Silence, silence.TotalSeconds);

    private Drawing PaintGrid()
    {
        PaintColumnNames();
        PaintRowNames();
        foreach (var (index, row) in _grid.Rows.Index())
        {
            PaintRow(_drawing.Group("gossip-row", GossipSummary.DescribeRow(_grid, row)), row, index);
        }

        foreach (var (state, start) in _legend)
        {
            var box = new Bounds(start.X, _cells.Bottom + start.Y, SymbolWidth, TextHeight);
            PaintCell(_drawing, box, state);
            PaintNote(new Point(box.Right + Margin, box.Center.Y), GossipLook.For(state).Name);
        }

        return _drawing;
    }

    private void PaintColumnNames()
    {
        var (count, y) = (_grid.Rows.Length, _cells.Y - (HeaderHeight / 2));
        var named = _columnWidth >= SymbolWidth ? count : _namedColumns;
        for (var column = 0; column < named; column++)
        {
            var center = new Point(GetBox(0, column, column + 1).Center.X, y);
            PaintName(center, _grid.Rows[column], column < _namedColumns || _columnWidth >= _badgeWidth);
        }

        if (named < count)
        {
            var text = TextTemplate.Format(named == 0 ? GossipText.AllColumns : GossipText.OtherColumns, count - named);
            _drawing.CenteredText(new Point(GetBox(0, named, count).Center.X, y), text, PictureFont.Small, "ink-quiet");
        }
    }

    private void PaintRowNames()
    {
        var verbX = _cells.X - PictureFont.Small.Measure(GossipText.Sees) - Margin;
        if (_rowHeight < TextHeight)
        {
            foreach (var (line, word) in GossipText.EachNodeSees.Split(' ').Index())
            {
                PaintNote(new Point(verbX - (2 * Margin), _cells.Center.Y + ((line - 1) * TextHeight)), word);
            }

            return;
        }

        foreach (var (index, row) in _grid.Rows.Index())
        {
            var y = GetBox(index, 0, 1).Center.Y;
            PaintName(new Point(verbX - Margin - (_badgeWidth / 2), y), row, _rowHeight > DrawingMarks.BadgeSize);
            PaintNote(new Point(verbX, y), row.HasView ? GossipText.Sees : "");
        }
    }

    private void PaintName(Point center, GossipRow row, bool fitsBadge)
    {
        if (fitsBadge)
        {
            var start = center.Offset(-DrawingMarks.MeasureBadge(row.Node.Value) / 2, 0);
            _drawing.Badge(start, row.Node.Value, row.Style, row.HasView ? "" : "is-absent");
        }
        else
        {
            _drawing.CenteredText(center, NodeDisc.Abbreviate(row.Node), PictureFont.SmallBold);
        }
    }

    private void PaintRow(Drawing group, GossipRow row, int index)
    {
        if (row.MissingReason is { } reason)
        {
            var box = GetBox(index, 0, _grid.Rows.Length);
            var text = _rowHeight >= TextHeight ? PictureFont.Small.Fit(reason, box.Width) : "";
            group.Rect(box, "gossip-missing");
            group.CenteredText(box.Center, text, PictureFont.Small, "ink-quiet");
            return;
        }

        for (int first = 0, end; first < row.Cells.Length; first = end)
        {
            // Neighboring cells without a mark share one shape, which keeps a large grid cheap to render.
            var state = row.Cells[first];
            var isMerged = _columnWidth < SymbolWidth && state is GossipState.Up or GossipState.Unknown;
            end = first + (isMerged ? row.Cells.Skip(first).TakeWhile(next => next == state).Count() : 1);
            if (state != GossipState.Self)
            {
                PaintCell(group, GetBox(index, first, end), state, row.Silences[first]);
            }
        }
    }

    private void PaintCell(Drawing group, Bounds box, GossipState state, TimeSpan silence = default)
    {
        var (look, isNotable) = (GossipLook.For(state), state > GossipState.Unknown);
        if (_hasText)
        {
            var font = isNotable ? PictureFont.SmallBold : PictureFont.Small;
            group.Rect(box, $"gossip-cell {look.CssClass} {(isNotable ? "is-strong" : null)}");
            var hasSilence = _showsSilences && silence > TimeSpan.Zero;
            var center = box.Center.Offset(0, hasSilence ? -TextHeight / 2 : 0);
            group.CenteredText(center, _hasWords ? look.Word : look.Symbol, font, look.CssClass);
            if (hasSilence)
            {
                var text = PictureFont.Small.Fit(FormatSilence(silence), box.Width);
                group.CenteredText(center.Offset(0, TextHeight), text, PictureFont.Small, look.CssClass);
            }
        }
        else if (look.BarWidth > 0)
        {
            group.Rect(Bounds.Around(box.Center, box.Width * look.BarWidth, box.Height), "solid " + look.CssClass, 0);
        }
        else
        {
            group.Rect(box, "gossip-cell is-strong " + look.CssClass, 0);
        }
    }

    private void PaintNote(Point start, string text) => _drawing.Text(start, text, PictureFont.Small, "ink-quiet");

    /// <summary>Returns the area of a row from its first column up to, but not including, its end column.</summary>
    private Bounds GetBox(int row, int first, int end) =>
        new Bounds(GetLeft(first), _cells.Y + (row * _rowHeight), GetLeft(end) - GetLeft(first), _rowHeight)
            .Grow(-Math.Min(Gap, _columnWidth / 4) / 2);

    private double GetLeft(int column) =>
        _cells.X + (column * _columnWidth) + (Math.Min(column, _namedColumns) * (_badgeWidth - _columnWidth));
}
