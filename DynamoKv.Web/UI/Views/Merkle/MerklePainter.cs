using DynamoKv.Engine.Projections.Merkle;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>
/// Draws two Merkle trees as one. The top levels are complete, and gray where the comparison skipped them. Each deeper
/// subtree is a triangle.
/// </summary>
internal sealed class MerklePainter
{
    private const double Top = 14;
    private const double MinLevelGap = 25;
    private const double MinLeafPitch = 17.5;
    private const double LabelHeight = 48;
    private const double SubtreeHeight = 28;

    private readonly MerkleScene _scene;
    private readonly Extent _size;
    private readonly Dictionary<int, MerkleCell> _compared;
    private readonly List<string> _footnote;
    private readonly Drawing _drawing = new();
    private readonly FreeSpace _space;
    private readonly int _levels;
    private readonly double _gap;

    public MerklePainter(MerkleScene scene, Extent size)
    {
        (_scene, _size, _compared, _space) = (scene, size, scene.FindCompared(), new FreeSpace(size));
        _footnote = PictureFont.Small.Wrap(scene.Footnote, size.Width - 12);
        var height = size.Height - Top - SubtreeHeight - LabelHeight - 12 - (_footnote.Count * PictureFont.LineHeight);
        _levels = Math.Clamp(
            (int)Math.Min(height / MinLevelGap, Math.Log2((size.Width - 16) / MinLeafPitch)), 0, scene.Depth);
        _gap = Math.Min(70, height / Math.Max(1, _levels));
    }

    private bool IsCollapsed => _levels < _scene.Depth;

    /// <param name="describe">Describes the keys that differ in a range, or returns null if they are unknown.</param>
    public (Drawing Drawing, Extent Size) Paint(Func<RingRange, MerkleLeafLabel?> describe)
    {
        var places = Enumerable.Range(1, (2 << _levels) - 1).ToArray();
        var bottom = places[((1 << _levels) - 1)..];
        foreach (var edges in places.Skip(1).GroupBy(GetInk)
            .OrderByDescending(group => group.Key, StringComparer.Ordinal))
        {
            _drawing.Path(
                string.Concat(edges.Select(place => $"M{Locate(place / 2)}L{Locate(place)}")), "stroke " + edges.Key);
        }

        var dots = places.Except(_compared.Keys)
            .Select(place => RingGeometry.BuildCirclePath(Locate(place), 4));
        _drawing.Path(string.Concat(dots), "merkle-skipped solid ink-muted");
        _drawing.Path(string.Concat(bottom.Where(_ => IsCollapsed)
            .Select(place => $"M{Locate(place).Offset(0, 4)}l7 22h-14z")), "solid ink-muted is-pale");
        var ends = _drawing.Group("merkle-ends");
        foreach (var cell in _compared.Values.Where(cell => cell.Level <= _levels))
        {
            PaintCell(cell);
        }

        var keyPlace = _scene.FindKey(_levels);
        foreach (var place in bottom.Where(place => place == keyPlace || Differs(place))
            .OrderBy(place => (!Differs(place), place != keyPlace)))
        {
            var label = Differs(place) && !_scene.IsDescending ? describe(_compared[place].Range) : null;
            PaintEnd(ends, place, label, place == keyPlace);
        }

        _drawing.Footnote(_size, _footnote);
        return (_drawing, _size);
    }

    private static string FormatHash(string hash, int keys) => keys == 0 ? MerkleText.BoxEmpty : hash[..4];

    private bool Differs(int place) => _compared.GetValueOrDefault(place) is { IsEqual: false };

    private string GetInk(int place) =>
        Differs(place) ? "ink-bad is-thick" : _compared.ContainsKey(place) ? "ink-quiet" : "ink-muted is-thin";

    private double GetPitch(int level) => (_size.Width - 16) / (1 << level);

    /// <summary>Returns the center of the tree node with this heap index.</summary>
    public Point Locate(int place)
    {
        var level = int.Log2(place);
        return new Point(8 + ((place - (1 << level) + 0.5) * GetPitch(level)), Top + (level * _gap));
    }

    private void PaintCell(MerkleCell cell)
    {
        var ((left, right), center) = (_scene.Pair, Locate(cell.Place));
        var confirmsRange = cell.Level == 0 && _scene.UnreachableNote is null;
        var (sign, ink) = cell.IsEqual ? ("=", confirmsRange ? "ink-good" : "ink-quiet") : ("≠", "ink-bad");
        var (mine, theirs) = (FormatHash(cell.LeftHash, cell.LeftKeys), FormatHash(cell.RightHash, cell.RightKeys));
        string[] wordings = cell.Level == 0 ? [$"{left} {mine} {sign} {right} {theirs}", $"{mine} {sign} {theirs}"]
            : cell.IsEqual ? ["= " + MerkleLabels.FormatKeyCount(cell.LeftKeys)]
            : [$"{mine} {sign} {theirs}"];
        var group = _drawing.Group(
            cell.IsEqual ? "merkle-box is-equal" : "merkle-box is-different",
            MerkleLabels.FormatTooltip(_scene.Match, cell, _scene.Steps, left, right));
        if (wordings.FirstOrDefault(
            text => PictureFont.SmallBold.Measure(text) + 18 <= GetPitch(cell.Level)) is { } label)
        {
            group.Rect(Bounds.Around(center, PictureFont.SmallBold.Measure(label) + 14, 21),
                $"hollow {ink} {(cell.IsEqual ? "is-thin" : "")}", 5);
            group.CenteredText(center, label, cell.IsEqual ? PictureFont.Small : PictureFont.SmallBold, ink);
        }
        else
        {
            group.Circle(center, 8, cell.IsEqual ? "hollow is-thin " + ink : "solid " + ink);
            group.CenteredText(center, sign, PictureFont.SmallBold, cell.IsEqual ? ink : "ink-stage");
        }
    }

    /// <summary>Marks the shown key or a difference below the tree, and labels it if there is room.</summary>
    private void PaintEnd(Drawing drawing, int place, MerkleLeafLabel? label, bool hasKey)
    {
        var end = Locate(place).Offset(0, SubtreeHeight);
        drawing.Line(Locate(place), end, "stroke is-dashed " + GetInk(place));
        drawing.Circle(end, hasKey ? 5 : 4, hasKey ? "key-core" : "solid ink-bad");
        var own = hasKey ? new MerkleLeafLabel(_scene.Key!.Value, TextTemplate.FormatKey(_scene.Key.Value), []) : null;
        if ((label ?? own) is not { } shown)
        {
            return;
        }

        var width = Math.Min(
            170, shown.Lines.Select(line => line.Text).Append(shown.Title).Max(PictureFont.Bold.Measure)) + 8;
        var left = Math.Max(2, Math.Min(end.X - (width / 2), _size.Width - width - 2));
        if (_space.Take(new[] { left, end.X - 12, end.X + 12 - width }.Select(
            x => new Bounds(x, end.Y + 7, width, LabelHeight))) is not { } box)
        {
            return;
        }

        var button = drawing.Button("merkle-end", shown.Description, new(Key: shown.Key), isSelected: false);
        button.Rect(box, "focus-frame");
        button.CenteredText(
            box.At(width / 2, 8), PictureFont.Bold.Fit(shown.Title, width), PictureFont.Bold, "merkle-key");
        foreach (var (index, line) in shown.Lines.Index())
        {
            var font = line.Node is { } node && node == _scene.SelectedNode ? PictureFont.SmallBold : PictureFont.Small;
            button.CenteredText(
                box.At(width / 2, 24 + (index * PictureFont.LineHeight)), font.Fit(line.Text, width), font);
        }
    }
}
