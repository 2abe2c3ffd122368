namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws each member's share of the ring as a bar. A long list keeps the largest shares.</summary>
internal static class ShareList
{
    private const double Pitch = 28;
    private const int MaxRows = 16;

    public static RingInset Create(RingLayout scene, double width, double maxHeight)
    {
        var members = scene.Nodes.Where(node => node.TokenCount > 0).ToArray();
        var capacity = Math.Min(MaxRows, (int)(maxHeight / Pitch) - 2);
        var shown = members.Length <= capacity
            ? members
            : [.. members.OrderByDescending(node => node.Share).Take(capacity)];
        return new RingInset(new Extent(width, Pitch * (shown.Length + 1)), default, (drawing, box) =>
        {
            var list = drawing.Group("ring-shares");
            var title = shown == members ? RingText.SharesTitle : RingText.SharesLargest;
            list.Text(box.At(6, 12), title, PictureFont.Small, "ink-quiet");
            foreach (var (index, node) in shown.Index())
            {
                var at = box.At(6, 12 + ((index + 1) * Pitch));
                var left = list.Badge(at, node.View.Id.Value, node.Style, node.IsAbsent ? "is-absent" : "") + 6;
                var (room, percent) = (box.Right - left, TextTemplate.Format(RingText.SharePercent, node.Share * 100));
                var text = PictureFont.Small.Choose(
                    room, $"{percent} · {NodeConditionFormatter.FormatKeyCount(node.View)}", percent);
                list.Text(new Point(left, at.Y - 4), text, PictureFont.Small);
                var length = room * node.Share / shown.Max(other => other.Share);
                list.Rect(new Bounds(left, at.Y + 5, length, 5), $"solid ink-hue is-pale {node.Style.HueClass}", 2);
            }
        });
    }
}
