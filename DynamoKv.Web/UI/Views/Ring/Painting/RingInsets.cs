namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Chooses the boxes that appear beside the ring.</summary>
internal sealed class RingInsets(RingLayout scene, HashRing ring, Selection selection)
{
    private const int MaxCards = 8;
    private const int MaxTokensWithoutMagnifier = 60;
    private const double NarrowWidth = 420;
    private const double MinHeightForMagnifier = 340;
    private const double ExtraWidthForShares = 480;

    private static readonly Point TopRight = new(1, 0);

    public IEnumerable<RingInset> Create(Extent size, bool isDetailed, bool hasCards)
    {
        var isNarrow = size.Width < NarrowWidth;
        var width = isDetailed ? 180 : isNarrow && !hasCards ? NodeCard.Small.Width : NodeCard.Regular.Width;
        var hasSpareWidth = size.Width >= size.Height + ExtraWidthForShares && !scene.IsSimplified;
        if (scene.HasRing && (selection.ShowsOwnership || (hasSpareWidth && !hasCards && scene.Subject is null)))
        {
            yield return ShareList.Create(scene, width, size.Height);
        }

        var asked = scene.HasRing && selection.IsKeyHiddenForPrediction ? selection.Key : null;
        if (ring.Tokens.Length > MaxTokensWithoutMagnifier
            && (asked is not null || (!scene.Walk.IsEmpty && size.Height >= MinHeightForMagnifier)))
        {
            yield return TokenMagnifier.Create(
                scene, ring, asked, hasSpareWidth ? 280 : Math.Max(width, NodeCard.Regular.Width));
        }

        // A phone has no room for both lists, and a lesson step that lists the shares is about them.
        var listsReplicas = !(isNarrow && selection.ShowsOwnership && scene.Subject is not null);
        var involved = scene.Nodes.Where(node => !hasCards && ((listsReplicas && node.IsInvolved) || !node.TagLines.IsEmpty
            || !node.Faults.IsEmpty || node.MemberStatus is RingMemberStatus.Joining or RingMemberStatus.Leaving));
        foreach (var node in involved.OrderBy(node => (!node.IsInvolved, node.PreferenceRank ?? int.MaxValue))
            .Take(MaxCards))
        {
            var card = NodeCard.NeedsNoteRow(node, scene) ? NodeCard.WithNote
                : isNarrow ? NodeCard.Small
                : NodeCard.Regular;
            yield return new RingInset(
                card with { Width = width }, size.Width < size.Height ? default : TopRight,
                (drawing, box) => PaintCard(drawing, box, node))
            {
                IsListed = true,
            };
        }

        // A single client sits in the corner that is nearest to the node that it contacted.
        var entry = scene.Requests.Clients.FirstOrDefault(client => client.IsLatest)?.Entry;
        var turn = (double)scene.Nodes.TakeWhile(node => node.View.Id != entry)
            .Count() / Math.Max(1, scene.Nodes.Length) % 1;
        var corner = isDetailed || scene.IsSimplified ? TopRight
            : new Point(turn <= 0.5 ? 1 : 0, turn is > 0.25 and < 0.75 ? 1 : 0);
        var hasContexts = scene.Subject?.HasContexts ?? !scene.IsSimplified;
        foreach (var client in ClientCard.ListShown(scene, isDetailed))
        {
            yield return ClientCard.Create(client, width, isDetailed, hasContexts) with { Corner = corner };
        }

        if (scene.Requests.Quorum is { } meter && !scene.IsSimplified)
        {
            var free = isDetailed ? TopRight : new(corner == new Point(0, 1) ? 1 : 0, 1);
            yield return QuorumCard.Create(meter, scene, width, isDetailed) with { Corner = free };
        }

        if (!scene.Network.IsConnected)
        {
            yield return SidePainter.CreateLegend(scene.Network, Math.Max(width, NodeCard.Regular.Width));
        }
    }

    private void PaintCard(Drawing drawing, Bounds box, NodeMark node)
    {
        // A badge on the corner would be covered by the next card, so this badge is inside its card.
        var (card, side) = (drawing.Group("node-details"), scene.Network.GetSide(node.View.Id));
        NodeCard.Paint(card, box, node, scene, selection, side is null ? 0 : SidePainter.BadgeSize);
        if (side is { } number)
        {
            var badge = Bounds.Around(box.At(box.Width - 10, 10), SidePainter.BadgeSize, SidePainter.BadgeSize);
            SidePainter.PaintBadge(card, badge, number);
        }
    }
}
