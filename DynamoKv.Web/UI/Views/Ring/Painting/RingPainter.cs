using DynamoKv.Web.UI.Views.Ring.Animation;

namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws the ring picture, except for the ownership band and the messages in flight.</summary>
internal sealed class RingPainter(RingLayout scene, HashRing ring, RingFrame frame, Selection selection)
{
    private const double LostResponseGap = 11;

    /// <summary>A lost response ends this far along the way from the client to its entry node.</summary>
    private const double LostResponseEnd = 0.3;

    private readonly CurveRouter _router = new(frame);
    private readonly Dictionary<NodeId, Bounds> _boxes = scene.Nodes.Select(node => node.View.Id).Zip(frame.Nodes)
        .ToDictionary();

    public Drawing Paint()
    {
        var (drawing, sides) = (new Drawing(), new SidePainter(scene, frame));
        Bounds[] wallLabels = sides.LocateWallLabel() is { } place ? [place] : [];
        PaintCuts(drawing.Group("cuts"), sides);
        PaintArrows(drawing.Group("arrows"));
        if (scene.HasRing)
        {
            new BandPainter(scene, ring, frame, sides.MarkBoxes.Concat(wallLabels)).Paint(drawing.Group("band-marks"));
        }

        var nodes = drawing.Group("ring-nodes");
        foreach (var node in scene.Nodes)
        {
            PaintNode(nodes, node, _boxes[node.View.Id]);
        }

        sides.PaintMarks(drawing.Group("side-marks"));
        foreach (var inset in frame.Insets)
        {
            inset.Paint(drawing, inset.HasSideLinks ? wallLabels.FirstOrDefault(inset.Box) : inset.Box);
        }

        PaintCopy(drawing, wallLabels);
        return drawing;
    }

    /// <summary>Draws a handoff or an exchange as an arrow that carries its value.</summary>
    private void PaintCopy(Drawing drawing, Bounds[] wallLabels)
    {
        if (scene.Copy is not { } copy
            || !_boxes.TryGetValue(copy.Source, out var from) || !_boxes.TryGetValue(copy.Target, out var to))
        {
            return;
        }

        var (curve, value) = (Route(from, to), RingMessageLabel.Create(copy.Versions).Text);
        var arrow = drawing.Group("copy-line", TextTemplate.Format(RingText.Copied, copy.Source, value, copy.Target));
        arrow.Arrow(curve.Tail, curve.Tip, "is-thick ink-good", curve.Bend);
        var width = DrawingMarks.MeasureValue(value);
        var places = curve.Sample().OrderBy(share => Math.Abs(share - 0.5))
            .Select(share => Bounds.Around(curve.At(share), width, 20));
        if (new FreeSpace(frame.Size, frame.Boxes.Concat(wallLabels)).Take(places) is { } box)
        {
            arrow.Value(box.At(0, 10), value, width + 1, "");
        }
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

        foreach (var client in frame.Insets)
        {
            if (client.PointsAt is { } node && _boxes.TryGetValue(node, out var box))
            {
                ConnectRequest(drawing, client.Box, box, "client-line");
                if (scene.Requests.Clients.Any(mark => mark is { IsLatest: true, IsResponseLost: true }))
                {
                    PaintLostResponse(drawing.Group("lost-response", RingText.ResponseLost), Route(client.Box, box));
                }
            }
        }

        if (scene.Requests.Clients.FirstOrDefault(client => client.IsLatest)?.Entry is { } entry)
        {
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

    /// <summary>Draws a line beside the request's arrow that ends in a cross before it reaches the client.</summary>
    private static void PaintLostResponse(Drawing drawing, Curve request)
    {
        var scale = LostResponseGap / Math.Max(1, request.Tail.DistanceTo(request.Tip));
        var (x, y) = ((request.Tip.Y - request.Tail.Y) * scale, (request.Tail.X - request.Tip.X) * scale);
        var (start, end) = (request.Tip.Offset(x, y), request.At(LostResponseEnd).Offset(x, y));
        var bend = request.Bend.Toward(request.Tip, LostResponseEnd).Offset(x, y);
        drawing.Path($"M{start}Q{bend} {end}", "stroke ink-bad is-dashed");
        drawing.Cross(end);
    }

    /// <summary>Draws the sides of a partition, or else a crossed-out line along each link that is cut.</summary>
    private void PaintCuts(Drawing drawing, SidePainter sides)
    {
        if (scene.Network.Description is not { } label)
        {
            return;
        }

        var cuts = drawing.Group("cut-links", label);
        sides.PaintAreas(cuts);
        foreach (var cut in scene.Network.Cuts)
        {
            var curve = Route(_boxes[cut.Sender], _boxes[cut.Receiver]);
            var link = cuts.Group(cut.IsTwoWay ? "is-two-way" : "is-one-way", RingNetwork.FormatCut(cut));
            if (cut.IsTwoWay)
            {
                link.Path($"M{curve.Tail}Q{curve.Bend} {curve.Tip}", "stroke ink-bad is-dashed");
            }
            else
            {
                link.Arrow(curve.Tail, curve.Tip, "ink-bad is-dashed", curve.Bend);
            }

            link.Cross(curve.At(0.5));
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

    /// <summary>An arrow between two spread cards follows the route of their messages.</summary>
    private Curve Route(Bounds tail, Bounds tip) =>
        frame.Routes.FirstOrDefault(route => frame.Nodes[route.Sender] == tail && frame.Nodes[route.Receiver] == tip)
            ?.Curve ?? _router.Route(tail, tip);
}
