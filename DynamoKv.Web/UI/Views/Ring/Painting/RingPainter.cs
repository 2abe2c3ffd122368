namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws the ring picture, except for the ownership band and the messages in flight.</summary>
internal sealed class RingPainter(RingLayout scene, HashRing ring, RingFrame frame, Selection selection)
{
    private const int MaxCurvedCuts = 12;

    private static readonly double[] Bends = [0, 50, -50, 110, -110, 180, -180, 260, -260, 360, -360];

    /// <summary>Where a curve bends, as a fraction of its way. A symmetric curve is preferred.</summary>
    private static readonly double[] BendPlaces = [0.5, 0.3, 0.7];

    private readonly Dictionary<NodeId, Bounds> _boxes = scene.Nodes.Select(node => node.View.Id).Zip(frame.Nodes)
        .ToDictionary();

    public Drawing Paint()
    {
        var (drawing, badges) = (new Drawing(), SidePainter.LocateBadges(scene, frame));
        PaintCuts(drawing.Group("cuts"));
        PaintArrows(drawing.Group("arrows"));
        if (scene.HasRing)
        {
            new BandPainter(scene, ring, frame, badges.Select(badge => badge.Box)).Paint(drawing.Group("band-marks"));
        }

        var nodes = drawing.Group("ring-nodes");
        foreach (var node in scene.Nodes)
        {
            PaintNode(nodes, node, _boxes[node.View.Id]);
        }

        var sides = drawing.Group("sides");
        foreach (var (node, side, box) in badges)
        {
            var label = TextTemplate.Format(RingText.SideLabel, node, side);
            SidePainter.PaintBadge(sides.Group("side-badge", label), box, side);
        }

        foreach (var inset in frame.Insets)
        {
            inset.Paint(drawing, inset.Box);
        }

        return drawing;
    }

    private void PaintNode(Drawing drawing, NodeMark node, Bounds box)
    {
        var cssClass = $"node standing-{node.MemberStatus.ToString().ToLowerInvariant()} {node.Style.HueClass} "
            + (scene.Subject?.Nodes.Contains(node.View.Id) == true ? "is-named " : "")
            + (node.HasDeparted ? "is-departed" : NodeConditionFormatter.GetCssClass(node.View));
        var button = drawing.Button(cssClass, node.Description, new(node.View.Id), node.View.Id == selection.Node);
        button.Rect(box.Grow(frame.HasCards ? 3 : 1), "focus-frame", frame.HasCards ? 12 : box.Width);
        if (frame.HasCards)
        {
            NodeCard.Paint(button, box, node, scene, selection);
        }
        else
        {
            NodeDisc.Paint(button, box, node, scene);
        }
    }

    private void ConnectUnlessCut(Drawing drawing, NodeId sender, NodeId receiver, string cssClass)
    {
        if (!scene.Requests.IsCutLater(sender, receiver) && sender != receiver
            && _boxes.TryGetValue(sender, out var from) && _boxes.TryGetValue(receiver, out var to))
        {
            ConnectRequest(drawing, from, to, cssClass);
        }
    }

    /// <summary>The simplified picture has no quorum card, so its arrows show where a read's value came from.</summary>
    private void ConnectRequest(Drawing drawing, Bounds requester, Bounds responder, string cssClass)
    {
        if (scene is { IsSimplified: true, Requests.Clients: [{ ReturnedValues.IsEmpty: false }] })
        {
            Connect(drawing, responder, requester, cssClass + " ink-good");
        }
        else
        {
            Connect(drawing, requester, responder, cssClass);
        }
    }

    private void PaintArrows(Drawing drawing)
    {
        foreach (var (source, target) in scene.Transfers)
        {
            Connect(drawing, source, target, "transfer-line is-thick ink-hue " + scene.GetStyle(target).HueClass);
        }

        var client = frame.Insets.FirstOrDefault(inset => inset.PointsAt is not null);
        if (client?.PointsAt is { } entry && _boxes.TryGetValue(entry, out var entryBox))
        {
            ConnectRequest(drawing, client.Box, entryBox, "client-line");
            var coordinator = scene.Requests.Quorum?.Coordinator ?? entry;
            ConnectUnlessCut(drawing, entry, coordinator, "request-line");
        }

        foreach (var slot in scene.Requests.Quorum?.Slots.Where(slot => slot.IsFilled) ?? [])
        {
            ConnectUnlessCut(drawing, scene.Requests.Quorum!.Coordinator, slot.Node, "request-line");
        }

        if (scene.Requests.Flow?.Arrows.FirstOrDefault(arrow => arrow.Number == selection.Message) is { } message)
        {
            Connect(drawing, message.Sender, message.Receiver, "selected-message is-thick");
        }
    }

    /// <summary>Draws the wall between two sides, and a crossed-out line along each other link that is cut.</summary>
    private void PaintCuts(Drawing drawing)
    {
        if (scene.Network.Description is not { } label)
        {
            return;
        }

        var cuts = drawing.Group("cut-links", label);
        if (scene.Network.Sides is [var first, var second])
        {
            SidePainter.PaintWall(
                cuts, [.. first.Select(node => _boxes[node])], [.. second.Select(node => _boxes[node])], frame);
        }

        foreach (var cut in scene.Network.Cuts)
        {
            var (from, to) = (_boxes[cut.Sender], _boxes[cut.Receiver]);
            var curve = scene.Network.Cuts.Length <= MaxCurvedCuts ? Route(from, to)
                : new Curve(from.EdgeToward(to.Center), from.Center.Toward(to.Center, 0.5), to.EdgeToward(from.Center));
            var link = cuts.Group(cut.IsTwoWay ? "is-two-way" : "is-one-way", RingNetwork.FormatCut(cut));
            if (cut.IsTwoWay)
            {
                link.Path($"M{curve.Tail}Q{curve.Bend} {curve.Tip}", "stroke ink-bad is-dashed");
            }
            else
            {
                link.Arrow(curve.Tail, curve.Tip, "ink-bad is-dashed", curve.Bend);
            }

            SidePainter.PaintCross(link, curve.At(0.5));
        }
    }

    private void Connect(Drawing drawing, NodeId sender, NodeId receiver, string cssClass)
    {
        if (sender != receiver && _boxes.TryGetValue(sender, out var from) && _boxes.TryGetValue(receiver, out var to))
        {
            Connect(drawing, from, to, cssClass);
        }
    }

    private void Connect(Drawing drawing, Bounds from, Bounds to, string cssClass)
    {
        var curve = Route(from, to);
        drawing.Arrow(curve.Tail, curve.Tip, cssClass, curve.Bend);
    }

    /// <summary>Returns the straightest of the curves that cross the fewest other boxes.</summary>
    private Curve Route(Bounds tail, Bounds tip)
    {
        var (start, end) = (tail.Center, tip.Center);
        var others = frame.Nodes.Concat(frame.Insets.Select(inset => inset.Box)).Except([tail, tip]).ToArray();
        var curves =
            from place in BendPlaces
            from share in Bends.Select(offset => offset / start.DistanceTo(end))
            let bend = start.Toward(end, place).Offset((start.Y - end.Y) * share, (end.X - start.X) * share)
            select new Curve(tail.Grow(2).EdgeToward(bend), bend, tip.Grow(3).EdgeToward(bend));
        return curves.FirstOrDefault(one => CountBlockedPoints(one, others) == 0)
            ?? curves.MinBy(one => CountBlockedPoints(one, others))!;
    }

    private int CountBlockedPoints(Curve curve, Bounds[] boxes) =>
        Enumerable.Range(1, 19).Select(step => curve.At(step / 20.0)).Count(point =>
            !Bounds.Around(point, 4, 4).IsInside(frame.Size)
                || Array.Exists(boxes, Bounds.Around(point, 14, 14).Overlaps));

    /// <summary>A quadratic Bézier curve.</summary>
    private sealed record Curve(Point Tail, Point Bend, Point Tip)
    {
        public Point At(double share) => Tail.Toward(Bend, share).Toward(Bend.Toward(Tip, share), share);
    }
}
