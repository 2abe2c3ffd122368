namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Chooses the lines of a scene and labels them. An exception without a label is counted instead.</summary>
internal sealed class TopologyWiring
{
    private const int MaxLabels = 8;
    private const int MaxLabelsOfSelectedNode = 15;

    private readonly TopologyScene _scene;
    private readonly TopologyNetwork _network;
    private readonly Dictionary<NodeId, Bounds> _boxes;
    private readonly LinkLabelPlacer _placer;
    private readonly List<TopologyWire> _wires = [];
    private readonly List<TopologyLabel> _labels = [];

    /// <param name="showsLinks">False to draw only the lines between groups.</param>
    public TopologyWiring(TopologyScene scene, bool showsLinks, bool canHeal)
    {
        (_scene, _network) = (scene, scene.Network);
        _boxes = scene.Nodes.ToDictionary(node => node.Node, TopologyScene.GetBox);
        Bounds[] zone = scene.DropZone is null ? [] : [scene.DropZone.Box];
        if (scene.Router is { } router)
        {
            AddSideLinks(router);
        }

        Bounds[] texts =
            [.. scene.Groups.SelectMany(TopologyPainter.GetTextAreas), .. _labels.Select(label => label.Box)];
        _placer = new LinkLabelPlacer(scene.Size, [.. _boxes.Values, .. zone, .. texts]);
        if (scene.Router is null)
        {
            AddBridges();
        }

        if (canHeal && _network.Sides.Length == 2
            && PlaceBetweenGroups(new Extent(52, 28), scene.Groups[0], scene.Groups[1]) is { } place)
        {
            HealButton = new TopologyHealButton(place.Box);
        }

        if (showsLinks)
        {
            AddLinks();
        }
    }

    public IReadOnlyList<TopologyWire> Wires => _wires;

    public IReadOnlyList<TopologyLabel> Labels => _labels;

    public TopologyHealButton? HealButton { get; }

    /// <summary>The exceptions that only the table describes.</summary>
    public IReadOnlyCollection<TopologyLink> Unlabeled { get; private set; } = [];

    public bool ShowsAllLinks => _network.Groups.Length == 1 && _boxes.Count <= TopologyLayout.SmallCluster;

    /// <summary>Returns the caption of the line between two racks, or null if nothing is known about it.</summary>
    public static LinkCaption? DescribeBridge(TopologyNetwork network, (int First, int Second) pair)
    {
        var (forward, back) = network.Bridges[pair];
        string GetName(int group) => PictureFont.SmallBold.Fit(network.GetRackName(network.Groups[group][0]), 60);
        var caption = LinkCaption.Create(GetName(pair.First), GetName(pair.Second), forward, back, null);
        return forward != back || forward.IsCut || forward.Loss > 0 ? caption
            : forward == default ? null
            : caption with { Ink = "" };
    }

    private void AddSideLinks(SideLinkRouter router)
    {
        foreach (var (link, route, center) in router.Route([.. _scene.Groups.Select(group => group.Box)]))
        {
            var (from, to, caption) = (_scene.Groups[link.From], _scene.Groups[link.To], link.Caption);
            var name = TextTemplate.Format(
                caption.PointsAtSecond ? TopologyText.Direction : TopologyText.Link, from.Title, to.Title);
            var description = TextTemplate.Format(TopologyText.LinkLabel, name, caption.Text);
            var (id, size) = ($"{from.Id}:{to.Id}", LinkLabelPlacer.Measure(caption.Text));
            var box = Bounds.Around(center, size.Width, size.Height);
            _labels.Add(new TopologyLabel(id, box, center, caption.Text, caption.Ink));
            _wires.Add(
                new TopologyWire(id, from.Id, to.Id, description, caption.Ink) { Caption = caption, Route = route });
        }
    }

    private void AddBridges()
    {
        foreach (var pair in _network.Bridges.Keys.Order())
        {
            var (from, to) = (_scene.Groups[pair.First], _scene.Groups[pair.Second]);
            var caption = DescribeBridge(_network, pair);
            var name = TextTemplate.Format(TopologyText.Link, from.Title, to.Title);
            var description = TextTemplate.Format(TopologyText.LinkLabel, name, caption?.Text ?? TopologyText.Up);
            var id = $"{from.Id}:{to.Id}";
            _wires.Add(new TopologyWire(id, from.Id, to.Id, description, caption?.Ink ?? "") { Caption = caption });
            if (caption is not null && PlaceBetweenGroups(LinkLabelPlacer.Measure(caption.Text), from, to) is { } place)
            {
                _labels.Add(new TopologyLabel(id, place.Box, place.Anchor, caption.Text, caption.Ink));
            }
        }
    }

    private (Bounds Box, Point Anchor)? PlaceBetweenGroups(Extent size, TopologyGroup from, TopologyGroup to) =>
        _placer.Place(size, from.Box, to.Box, (box, _) => !_scene.Groups.Any(group => group.Box.Overlaps(box)));

    private void AddLinks()
    {
        var selected = _scene.Nodes.FirstOrDefault(node => node.IsSelected)?.Node;
        TopologyLink[] own = selected is null ? [] : [.. _network.Links.Where(link => link.Touches(selected.Value))];
        TopologyLink[] always = ShowsAllLinks ? [.. _network.Links] : own;
        var ownExceptions = own.Where(_network.IsException).ToArray();
        TopologyLink[] exceptions =
        [
            .. ownExceptions.Length <= MaxLabelsOfSelectedNode ? ownExceptions : [],
            .. _network.Exceptions.Where(DeservesLabel).Except(ownExceptions),
        ];
        var labeled = exceptions.Where(link => TryLabel(link, _network.Describe(link), exceptions)).ToArray();
        Unlabeled = labeled.Length == 0 ? _network.Exceptions : [.. _network.Exceptions.Except(labeled)];
        if (always.Length <= MaxLabelsOfSelectedNode)
        {
            foreach (var link in always.Where(link => link.Report is not null && !_network.IsException(link)))
            {
                TryLabel(link, LinkCaption.ForText(link.Name, link.Report!, ""), exceptions);
            }
        }

        _wires.AddRange(always.Union(labeled).OrderBy(_network.IsException).Select(CreateWire));
    }

    private bool DeservesLabel(TopologyLink link) => (_network.Model.Form, link.IsBlocked) switch
    {
        (NetworkForm.Links, true) => true,
        (NetworkForm.Count, true) => false,
        _ => _network.Exceptions.Length <= MaxLabels,
    };

    /// <summary>A label names its nodes unless it lies on its own line, clear of the other exceptions.</summary>
    private bool TryLabel(TopologyLink link, LinkCaption caption, TopologyLink[] exceptions)
    {
        bool IsUnambiguous(Bounds box, Point offset) =>
            _scene.IsCircle && offset == default && !exceptions.Any(other => other != link && Crosses(other, box));
        bool Try(string text, Func<Bounds, Point, bool> accepts)
        {
            var found = _placer.Place(LinkLabelPlacer.Measure(text), _boxes[link.First], _boxes[link.Second], accepts);
            if (found is { } place)
            {
                _labels.Add(new TopologyLabel(link.Id, place.Box, place.Anchor, text, caption.Ink));
            }

            return found is not null;
        }

        return Try(caption.Text, IsUnambiguous) || Try(caption.NamedText, (_, _) => true);
    }

    private bool Crosses(TopologyLink link, Bounds box)
    {
        const int Samples = 60;
        var (from, to) = (_boxes[link.First].Center, _boxes[link.Second].Center);
        return Enumerable.Range(0, Samples).Any(step => box.DistanceTo(from.Toward(to, (double)step / Samples)) < 2);
    }

    private TopologyWire CreateWire(TopologyLink link)
    {
        var caption = _network.IsException(link) ? _network.Describe(link) : null;
        var cssClass = string.Join(
            ' ', "is-" + link.State.ToString().ToLowerInvariant(), caption?.Ink,
            caption is null && link.IsBlocked ? "is-across" : null, link.HasUnresponsiveEndpoint ? "is-mute" : null);
        var description = TextTemplate.Format(TopologyText.LinkLabel, link.Name, link.Description);
        return new TopologyWire(link.Id, link.First.Value, link.Second.Value, description, cssClass)
        {
            State = link.State,
            Caption = link.IsBlocked ? _network.Describe(link) : caption,
        };
    }
}
