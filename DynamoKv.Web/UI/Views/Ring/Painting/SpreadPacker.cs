namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>
/// Lays out the picture without a ring. To keep every arrow clear, it first shrinks the cards, then omits details, and
/// finally makes the picture taller.
/// </summary>
internal sealed class SpreadPacker(RingLayout scene)
{
    private const int MaxNodes = 10;
    private const int MaxNodesWithClearRoutes = 5;
    private const int MaxPlacesOnSide = 6;
    private const double HeightStep = 30;
    private const double MaxExtraHeight = 300;
    private const double MinWidthForDetails = 440;
    private const double WideInset = 180;
    private const double RegularInset = 150;

    private static readonly Extent Roomy = new(640, 400);

    internal enum Detail
    {
        WithoutQuorum,
        LatestClientAndStatus,
        LatestClient,
        AllClientsAndStatus,
        AllClients,
        ClientsAndResponses,
    }

    /// <summary>Returns null if the cluster has too many nodes for cards.</summary>
    /// <param name="cache">Saves the search while only the contents of the cards change, as in most frames.</param>
    public RingFrame? Pack(Extent size, LastResult<SpreadLayout?> cache)
    {
        if (scene.Nodes.Length > MaxNodes
            || cache.Get((size, CreateCacheKey(size)), () => Search(size)) is not { } found)
        {
            return null;
        }

        var insets = CreateInsets(size, found.Detail)
            .Zip(found.Frame.Insets, (inset, old) => inset with { Box = old.Box });
        return found.Frame with { Insets = [.. insets], IsDetailed = found.Detail > Detail.LatestClient };
    }

    private string CreateCacheKey(Extent size) => string.Concat(
        string.Concat(scene.Nodes.Select(node => (node.View.Id, scene.Network.GetSide(node.View.Id)))),
        string.Concat(ListCardSizes(Detail.ClientsAndResponses)),
        string.Concat(
            from detail in Enum.GetValues<Detail>()
            from inset in CreateInsets(size, detail)
            select (detail, inset.Size, inset.Near, inset.PointsAt, inset.IsLeft)));

    private SpreadLayout? Search(Extent size)
    {
        var most = size.Width >= Roomy.Width && size.Height >= Roomy.Height ? Detail.ClientsAndResponses
            : size.Width >= MinWidthForDetails ? Detail.AllClients
            : Detail.LatestClient;
        var least = size.Width < MinWidthForDetails ? Detail.WithoutQuorum : Detail.LatestClientAndStatus;
        var layouts =
            from height in Enumerable.Sequence(size.Height, size.Height + MaxExtraHeight, HeightStep)
            from detail in Enum.GetValues<Detail>().Where(detail => detail >= least && detail <= most).OrderDescending()
            where !HasOnlyStatus(detail) || scene is { Network.Sides.IsEmpty: false, Requests.Quorum: not null }
            from card in ListCardSizes(detail)
            select TryPack(size with { Height = height }, card, detail);
        return layouts.FirstOrDefault(layout => layout is not null);
    }

    private static bool HasOnlyStatus(Detail detail) =>
        detail is Detail.LatestClientAndStatus or Detail.AllClientsAndStatus;

    private IEnumerable<Extent> ListCardSizes(Detail detail) =>
        (detail == Detail.ClientsAndResponses && !scene.IsSimplified ? NodeCard.ListWideSizes(scene) : [])
            .Concat(NodeCard.ListSizes(scene, isDetailed: detail > Detail.LatestClient));

    private SpreadLayout? TryPack(Extent size, Extent card, Detail detail)
    {
        IEnumerable<RingFrame> frames = new SpreadNodePlacer(scene, size, card).Place() is { } bare ? [bare] : [];
        foreach (var inset in CreateInsets(size, detail))
        {
            // A card that cannot leave its side is more likely to block a route, so it gets several tries.
            var tries = inset.Owner is null || scene.Network.Sides.IsEmpty ? 1 : MaxPlacesOnSide;
            frames = frames.SelectMany(frame => new SpreadInsetPlacer(scene, frame).Add(inset).Take(tries));
        }

        return frames.Select(TryRoute).OfType<RingFrame>().Select(frame => new SpreadLayout(frame, detail))
            .FirstOrDefault();
    }

    private RingFrame? TryRoute(RingFrame frame)
    {
        var (router, count) = (new CurveRouter(frame), frame.Nodes.Length);
        var routes =
            from sender in Enumerable.Range(0, count)
            from receiver in Enumerable.Range(0, count)
            where sender != receiver
            select router.RouteMessage(sender, receiver);
        var usable = routes.TakeWhile(route => route.LabelAt is not null || count > MaxNodesWithClearRoutes)
            .ToImmutableArray();
        var isClear = usable.Length == count * (count - 1) && new SpreadInsetPlacer(scene, frame).ListClientArrows()
            .All(arrow => router.FindClearCurves(arrow.Tail, arrow.Tip).Any());
        return isClear ? frame with { Routes = usable } : null;
    }

    private IEnumerable<RingInset> CreateInsets(Extent size, Detail detail)
    {
        var isDetailed = detail > Detail.LatestClient;
        var isTight = size.Width < MinWidthForDetails && !scene.Requests.Clients.Any(one => one.ReturnedValues.Length > 1);
        var briefWidth = isTight ? NodeCard.Small.Width : NodeCard.Regular.Width;
        var width = !isDetailed ? briefWidth : size.Width >= Roomy.Width ? WideInset : RegularInset;
        HashSet<int?> sidesWithArrow = [];
        foreach (var client in ClientCard.ListShown(scene, isDetailed).Reverse().OrderBy(client => !client.IsLatest))
        {
            // Each side of a partition shows which node one of its clients contacted.
            var hasArrow = client.Entry is { } entry && sidesWithArrow.Add(scene.Network.GetSide(entry));
            yield return ClientCard.Create(client, width, isDetailed, scene.Subject?.HasContexts ?? true) with
            {
                Near = client.Entry,
                PointsAt = hasArrow ? client.Entry : null,
                IsLeft = scene.SlideClients.IndexOf(client.Name) is >= 0 and var rank ? rank % 2 == 0 : null,
            };
        }

        if (detail > Detail.WithoutQuorum && scene.Requests.Quorum is { } meter)
        {
            var hasResponses = detail == Detail.ClientsAndResponses;
            var quorumWidth = hasResponses ? width
                : scene.Network.Sides.IsEmpty ? briefWidth
                : (size.Width < MinWidthForDetails ? NodeCard.Narrow : NodeCard.Small).Width;
            var quorum = HasOnlyStatus(detail) ? QuorumCard.CreateStatus(meter, quorumWidth)
                : QuorumCard.Create(meter, scene, quorumWidth, hasResponses);
            yield return quorum with { Near = meter.Coordinator };
        }

        foreach (var labels in SideLinkLabels.CreateInsets(scene.Network, namesSides: true, hasMarks: false))
        {
            yield return labels;
        }

        if (scene.Network.IsCounted)
        {
            yield return NetworkLegend.Create(scene.Network);
        }
        else if (scene is { Network.IsConnected: false, IsSlide: false })
        {
            yield return NetworkLegend.HealSpace;
        }
    }

    internal sealed record SpreadLayout(RingFrame Frame, Detail Detail);
}
