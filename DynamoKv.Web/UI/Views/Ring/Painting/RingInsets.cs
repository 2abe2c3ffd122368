namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Chooses the boxes that appear beside the ring.</summary>
internal sealed class RingInsets(RingLayout scene, HashRing ring, Selection selection)
{
    public const double DetailWidth = 180;

    private const int MaxCards = 8;
    private const int MaxTokensWithoutMagnifier = 60;
    private const double NarrowWidth = 420;
    private const double MinHeightForMagnifier = 340;
    private const double ExtraWidthForShares = 480;

    private static readonly Point TopRight = new(1, 0);

    private readonly SideGroups _groups = new(scene);

    /// <summary>Returns the width at which no detailed card beside the ring shortens a value.</summary>
    public double MeasureWidth(bool hasCards) => ClientCard.ListShown(scene, isDetailed: true)
        .Select(ClientCard.MeasureWidth)
        .Concat(scene.Nodes.Where(node => hasCards ? NeedsWideCard(node) : node.IsInvolved)
            .Select(node => Math.Max(NodeCard.MeasureWidth(node), hasCards ? DetailWidth + 1 : 0)))
        .Append(scene.Requests.Quorum is { } meter ? QuorumCard.MeasureWidth(meter) : 0).Max();

    /// <param name="detailWidth">The width of detailed cards, or null for brief ones.</param>
    /// <param name="isCompact">True to leave out the headings of the sides, and the count of one or two cuts.</param>
    public RingInset[] Create(Extent size, double? detailWidth, bool hasCards, bool isCompact = false)
    {
        var width = detailWidth ?? (size.Width < NarrowWidth && !hasCards ? NodeCard.Small : NodeCard.Regular).Width;
        var cards = CreateCards(size, width, detailWidth is not null, hasCards);
        if (scene.Network.IsConnected)
        {
            return [.. cards];
        }

        var boxes = isCompact ? _groups.Shade(cards) : _groups.Group(cards, size, width, hasCards);
        var legend = isCompact && !scene.Network.IsCounted ? NetworkLegend.HealSpace
            : NetworkLegend.Create(scene.Network);
        var labels = SideLinkLabels.CreateInsets(scene.Network, isCompact, new RingSides(scene).AreInterleaved);
        return [.. boxes, .. labels, legend];
    }

    /// <summary>A card inside the ring cannot grow, so the Lab repeats it beside the ring at full width.</summary>
    private bool NeedsWideCard(NodeMark node) => scene.ShowsOneClient && NodeCard.ShortensValues(node, scene);

    private IEnumerable<RingInset> CreateCards(Extent size, double width, bool isDetailed, bool hasCards)
    {
        var isNarrow = size.Width < NarrowWidth;
        var hasSpareWidth = size.Width >= size.Height + ExtraWidthForShares && !scene.IsSimplified;
        var hasRoomForShares = hasSpareWidth && !hasCards && scene is { Subject: null, Network.Sides.IsEmpty: true };
        if (scene.HasRing && (selection.ShowsOwnership || hasRoomForShares))
        {
            yield return ShareList.Create(scene, Math.Min(width, DetailWidth), size.Height);
        }

        var asked = scene.HasRing && selection.IsKeyHiddenForPrediction ? selection.Key : null;
        if (ring.Tokens.Length > MaxTokensWithoutMagnifier && !scene.IsSimplified
            && (asked is not null || (!scene.Walk.IsEmpty && size.Height >= MinHeightForMagnifier)))
        {
            yield return TokenMagnifier.Create(
                scene, ring, asked, Math.Max(width, hasSpareWidth ? 280 : NodeCard.Regular.Width));
        }

        // A phone has no room for both lists, and a lesson step that lists the shares is about them.
        var listsReplicas = !(isNarrow && selection.ShowsOwnership && scene.Subject is not null);
        var involved = scene.Nodes.Where(node => hasCards ? width > DetailWidth && NeedsWideCard(node)
            : (listsReplicas && node.IsInvolved) || !node.TagLines.IsEmpty || !node.Faults.IsEmpty
                || node.MemberStatus is RingMemberStatus.Joining or RingMemberStatus.Leaving);
        foreach (var node in involved.OrderBy(node => (!node.IsInvolved, node.PreferenceRank ?? int.MaxValue))
            .Take(MaxCards))
        {
            var card = NodeCard.NeedsNoteRow(node, scene) ? NodeCard.WithNote
                : isNarrow ? NodeCard.Small
                : NodeCard.Regular;
            yield return new RingInset(
                card with { Width = width }, size.Width < size.Height ? default : TopRight,
                (drawing, box) => NodeCard.Paint(drawing.Group("node-details"), box, node, scene, selection))
            {
                IsListed = true,
                Owner = node.View.Id,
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

            // A card that lists nodes from several sides belongs to none of them.
            var side = scene.Network.GetSide(meter.Coordinator);
            yield return QuorumCard.Create(meter, scene, width, isDetailed) with
            {
                Corner = free,
                Owner = meter.Slots.All(slot => scene.Network.GetSide(slot.Node) == side) ? meter.Coordinator : null,
            };
        }
    }
}
