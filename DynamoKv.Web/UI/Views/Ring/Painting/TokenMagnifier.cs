namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws the tokens that follow the key, for a ring whose ranges are too short to see.</summary>
internal static class TokenMagnifier
{
    private const double MinPitch = 26;
    private const double KeyWidth = 22;
    private const double RowHeight = 42;
    private const int MaxRows = 2;

    /// <param name="asked">A key whose replicas the student must predict. Its tokens are drawn without ranks.</param>
    public static RingInset Create(RingLayout scene, HashRing ring, Key? asked, double width)
    {
        var columns = (int)((width - KeyWidth - 8) / MinPitch);
        var cells = asked is { } key
            ? RingSteps.Of(ring, RingPosition.OfKey(key), ring.Members.Length).Take(columns)
                .Select(step => new Cell(step.Token.Node, ""))
            : Describe(scene.Walk, mergesSkips: scene.Walk.Length > MaxRows * columns);
        var rows = cells.Chunk(columns).Take(MaxRows).ToArray();
        var size = new Extent(width, 24 + (rows.Length * RowHeight));
        return new(size, new Point(1, 0), (drawing, box) => Paint(drawing, box, scene, rows)) { IsMagnifier = true };
    }

    private static IEnumerable<Cell> Describe(ImmutableArray<WalkStep> walk, bool mergesSkips)
    {
        for (var index = 0; index < walk.Length;)
        {
            var (node, rank) = (walk[index].Token.Node, walk[index].Rank);
            var count = mergesSkips && rank is null ? walk.Skip(index).TakeWhile(step => step.Rank is null).Count() : 1;
            yield return count > 1 ? new(null, TextTemplate.Format(RingText.MagnifierSkipMany, count))
                : rank is null ? new(node, RingText.MagnifierSkip)
                : new Cell(node, TextTemplate.Format("#{0}", rank), IsReplica: true);
            index += count;
        }
    }

    private static void Paint(Drawing drawing, Bounds box, RingLayout scene, Cell[][] rows)
    {
        var names = TextTemplate.FormatList(rows.SelectMany(row => row).Select(one => $"{one.Node} {one.Note}".Trim()));
        var card = drawing.Group("magnifier", TextTemplate.Format(RingText.MagnifierLabel, names));
        card.Rect(box, "soft", 8);
        var title = PictureFont.Small.Choose(box.Width - 16, RingText.MagnifierTitle, RingText.MagnifierShort);
        card.Text(box.At(8, 12), title, PictureFont.Small, "ink-quiet");
        var (columns, pitch) = (rows[0].Length, (box.Width - KeyWidth - 8) / rows[0].Length);
        foreach (var (index, cell) in rows.SelectMany(row => row).Index().Reverse())
        {
            var end = box.At(KeyWidth + (((index % columns) + 1) * pitch) - 11, 33 + (index / columns * RowHeight));
            if (cell.Node is { } node)
            {
                var style = scene.GetStyle(node);
                card.Rect(new(end.X - pitch, end.Y - 5, pitch, 10), $"solid ink-hue is-pale {style.HueClass}", 0);
                card.Badge(end.Offset(-11, 0), NodeDisc.Abbreviate(node), style);
            }
            else
            {
                card.CenteredText(end, "…", PictureFont.SmallBold);
            }

            card.CenteredText(end.Offset(0, 21), cell.Note, cell.IsReplica ? PictureFont.SmallBold : PictureFont.Small);
        }

        card.Circle(box.At(14, 33), 5.5, "key-core");
    }

    /// <summary>One token, or several skipped tokens in a row if the node is null.</summary>
    private readonly record struct Cell(NodeId? Node, string Note, bool IsReplica = false);
}
