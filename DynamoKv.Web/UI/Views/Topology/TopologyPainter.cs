using DynamoKv.Web.UI.Shared.Board;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Draws the items of the topology diagram, each from its own top left corner.</summary>
internal static class TopologyPainter
{
    private const double CardPadding = 6;

    public static Drawing Paint(BoardItem item)
    {
        var (drawing, box) = (new Drawing(), new Bounds(0, 0, item.Width, item.Height));
        switch (item)
        {
            case TopologyNode node:
                PaintNode(drawing, box, node);
                break;
            case TopologyGroup group:
                PaintGroup(drawing.Group("node-group " + group.CssClass), box, group);
                break;
            case TopologyLabel label:
                PaintLabel(drawing.Group("wire-word " + label.Ink), box, label);
                break;
            case TopologyDropZone:
                var zone = drawing.Group("drop-zone ink-quiet");
                zone.Rect(box, "drop-area is-dashed", 12);
                PaintLines(zone, box, PictureFont.Small.Wrap(TopologyText.DragHere, box.Width - 12), PictureFont.Small);
                break;
            case TopologyHealButton:
                var button = drawing.Button("heal-button", TopologyText.HealPartition, default, isSelected: false);
                button.Rect(box, "hollow ink-muted is-thin", 6);
                button.CenteredText(box.Center, TopologyText.HealButton, PictureFont.Bold);
                button.Rect(box, "focus-frame", 6);
                break;
            default:
                throw new InvalidOperationException($"The topology has no painter for {item.GetType().Name}.");
        }

        return drawing;
    }

    /// <summary>Returns the parts of the board that a group's header and footer occupy.</summary>
    public static Bounds[] GetTextAreas(TopologyGroup group)
    {
        var header = group.Box with { Height = TopologyLayout.HeaderHeight - 4 };
        var footer = MeasureFooter(group);
        return footer == 0 ? [header] : [header, group.Box with { Y = group.Box.Bottom - footer - 4, Height = footer }];
    }

    private static double MeasureFooter(TopologyGroup group) => TopologyLayout.FooterRowHeight
        * (Math.Min(TopologyScene.MaxHolderRows, group.Holders.Length) + (group.Verdict?.RowCount ?? 0));

    private static void PaintNode(Drawing drawing, Bounds box, TopologyNode node)
    {
        var label = TextTemplate.Format(TopologyText.Node, node.Node, node.FullStatusText, node.SideText)
            + (node.Values.IsEmpty ? "" : ". " + TextTemplate.Format(RingText.Holds, SiblingListFormatter.FormatStored(node.Values)));
        var cssClass = string.Concat(
            "host ", node.Style.HueClass, node.IsAbsent ? " is-hollow" : "", node.IsNamed ? " is-named" : "");
        var host = drawing.Button(cssClass, label, new PictureTarget(node.Node), node.IsSelected);
        if (node.IsDot)
        {
            var dot = host.Group(node.IsAbsent ? "ink-bad" : node.IsInvolved ? "ink-on-hue" : "ink-quiet");
            var disc = node.IsAbsent ? "hollow is-dashed" : node.IsInvolved ? "badge-disc" : "hollow ink-faint is-thin";
            dot.Rect(box, "host-body " + disc, box.Height / 2);
            dot.CenteredText(
                box.Center, node.ShortName, node.IsInvolved ? PictureFont.SmallBold : PictureFont.Small, "badge-name");
        }
        else
        {
            PaintCard(host, box, node);
        }

        host.Rect(box.Grow(2), "focus-frame", node.IsDot ? 14 : 11);
    }

    private static void PaintCard(Drawing card, Bounds box, TopologyNode node)
    {
        var outline = node.IsAbsent ? "ink-hue is-dashed" : node.IsInvolved ? "ink-hue" : "ink-faint";
        card.Rect(box, "host-body hollow " + outline, 9);
        var head = box.At(CardPadding, 15);
        var left = card.Badge(head, node.Id, node.Style, node.IsAbsent ? "is-absent" : "") + 4;
        var isUp = node.Condition == NodeCondition.Up;
        var role = isUp ? node.Role : node.StatusText;
        card.Text(head with { X = left }, PictureFont.Small.Choose(box.Right - left - 3, role, role.Split(' ')[0]),
            PictureFont.Small, isUp || node.IsUnasked ? "host-word ink-quiet" : "host-word ink-bad");

        var (row, width) = (head.Offset(0, 25), box.Width - (2 * CardPadding));
        if (isUp && node.Suspicion is { } suspicion)
        {
            var text = PictureFont.Small.Choose(width, suspicion, TopologyText.MarkedDownBrief);
            card.Text(row, text, PictureFont.Small, "ink-warning");
        }
        else if (!node.Values.IsEmpty)
        {
            PaintValues(card, row, width, node);
        }
        else if (node.UnlabeledCuts > 0)
        {
            var text = TextTemplate.Format(TopologyText.CutsOfNode, node.UnlabeledCuts);
            card.Text(row, PictureFont.Small.Fit(text, width), PictureFont.Small, "ink-bad");
        }
    }

    private static void PaintValues(Drawing drawing, Point start, double width, TopologyNode node)
    {
        string GetCssClass(StoredValueLabel value) => string.Concat(
            value.IsOutdated ? "is-old " : "", value.IsDeleted ? "is-deleted " : "", node.IsAbsent ? "is-away " : "",
            value.IsInMemory ? "is-in-memory" : "");
        drawing.Values(start, width, [.. node.Values.Select(value => (value.DistinctText, GetCssClass(value)))]);
    }

    private static void PaintGroup(Drawing drawing, Bounds box, TopologyGroup group)
    {
        drawing.Rect(box, "group-area", 12);
        var (head, width) = (box.At(TopologyLayout.Padding, 17), box.Width - (2 * TopologyLayout.Padding));
        var left = drawing.Text(head, PictureFont.Bold.Fit(group.Title, 0.7 * width), PictureFont.Bold, "group-name");
        var count = group.NodeCount == 1 ? TopologyText.OneNode
            : TextTemplate.Format(TopologyText.Count, group.NodeCount);
        var note = PictureFont.Small.Choose(
            head.X + width - left - 8,
            group.DownCount == 0 ? count : TextTemplate.Format(TopologyText.CountWithDown, count, group.DownCount),
            count, "");
        drawing.Text(head.Offset(width - PictureFont.Small.Measure(note), 0), note, PictureFont.Small, "ink-quiet");

        var row = head with { Y = box.Bottom - MeasureFooter(group) + (TopologyLayout.FooterRowHeight / 2) - 5 };
        var listed = group.Holders.Length > TopologyScene.MaxHolderRows
            ? TopologyScene.MaxHolderRows - 1
            : group.Holders.Length;
        foreach (var node in group.Holders.Take(listed))
        {
            var name = DrawingMarks.FitName(node.Id);
            var text = PictureFont.Small.Choose(
                node.Values.IsEmpty ? width : width - 66, node.Role.Length == 0 ? name : $"{name}, {node.Role}", name);
            var end = drawing.Text(row, text, PictureFont.Small, "ink-quiet") + 8;
            PaintValues(drawing, row with { X = end }, row.X + width - end, node);
            row = row.Offset(0, TopologyLayout.FooterRowHeight);
        }

        if (listed < group.Holders.Length)
        {
            var more = TextTemplate.Format(TopologyText.MoreHolders, group.Holders.Length - listed);
            drawing.Text(row, more, PictureFont.Small, "ink-quiet");
            row = row.Offset(0, TopologyLayout.FooterRowHeight);
        }

        if (group.Verdict is { } verdict)
        {
            var text = PictureFont.SmallBold.Choose(width, verdict.Text, verdict.BriefText);
            drawing.Text(row, text, PictureFont.SmallBold, "side-verdict " + verdict.Ink);
            if (verdict.Condition is { } condition)
            {
                drawing.Text(
                    row.Offset(0, TopologyLayout.FooterRowHeight - 6),
                    PictureFont.Small.Choose(width, condition, TopologyText.OnceDetectedBrief), PictureFont.Small,
                    "side-condition " + verdict.Ink);
            }
        }
    }

    private static void PaintLabel(Drawing drawing, Bounds box, TopologyLabel label)
    {
        var anchor = label.Anchor.Offset(-label.X, -label.Y);
        if (box.DistanceTo(anchor) > 0)
        {
            drawing.Line(box.EdgeToward(anchor), anchor, "label-leader stroke is-thin");
        }

        drawing.Rect(box, label.Ink.Length == 0 ? "hollow is-thin ink-faint" : "hollow is-thin", 11);
        PaintLines(drawing, box, LinkLabelPlacer.Wrap(label.Text), PictureFont.SmallBold);
    }

    private static void PaintLines(Drawing drawing, Bounds box, List<string> lines, PictureFont font)
    {
        foreach (var (index, line) in lines.Index())
        {
            var offset = (index - ((lines.Count - 1) / 2.0)) * PictureFont.LineHeight;
            drawing.CenteredText(box.Center.Offset(0, offset), line, font);
        }
    }
}
