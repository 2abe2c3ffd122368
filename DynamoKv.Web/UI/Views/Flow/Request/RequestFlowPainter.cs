using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow.Request;

/// <summary>Draws a request with one lane per participant, above a time axis.</summary>
internal sealed class RequestFlowPainter
{
    private const double ClientY = 26;
    private const double AxisHeight = 28;
    private const double MinLaneGap = 28;
    private const double MaxDeliveredWidth = 72;
    private const double MaxValuesWidth = 120;

    private readonly RequestFlow _flow;
    private readonly Selection _selection;
    private readonly FreeSpace _space;
    private readonly Dictionary<NodeId, double> _laneY;
    private readonly List<Point> _arrowPoints = [];
    private readonly Drawing _drawing = new();
    private readonly double _left;
    private readonly RequestTimeAxis _axis;

    public RequestFlowPainter(RequestFlow flow, Extent size, Selection selection)
    {
        var gap = Math.Max(MinLaneGap, (size.Height - ClientY - AxisHeight) / (flow.Lanes.Length + 0.5));
        Size = size with { Height = Math.Round(ClientY + AxisHeight + (gap * (flow.Lanes.Length + 0.5))) };
        (_flow, _selection) = (flow, selection);
        _laneY = flow.Lanes.Index().ToDictionary(lane => lane.Item.Node, lane => ClientY + ((lane.Index + 1) * gap));
        _left = 26 + flow.Lanes.Max(
            lane => DrawingMarks.MeasureBadge(lane.Node.Value) + Math.Max(68, PictureFont.Small.Measure(lane.Role)));
        _axis = new RequestTimeAxis(flow, _left + 14, size.Width - _left - 44);
        _space = new FreeSpace(
            Size with { Height = Size.Height - AxisHeight + 4 }, new Bounds(0, 0, _left - 2, Size.Height));
    }

    private Extent Size { get; }

    public (Drawing Drawing, Extent Size) Paint()
    {
        PaintLanes(_drawing.Group("lanes"));
        PaintHints(_drawing.Group("hints"));
        _axis.Paint(_drawing.Group("axis"), Size, Size.Height - AxisHeight);
        var messages = _drawing.Group("messages");
        foreach (var arrow in _flow.Arrows)
        {
            PaintMessage(messages, arrow);
        }

        PaintClient(_drawing.Group("request-client", _flow.Client.Description));
        PaintHandoffs(_drawing.Group("handoffs"));
        PaintMilestones();
        foreach (var lost in _flow.Arrows.Where(arrow => arrow.State == FlowMessageState.Dropped))
        {
            Label(GetEnd(lost), "ink-bad", FlowFormatter.FormatState(lost), FlowText.LegendLost);
        }

        PaintReplicaValues();
        PaintSkipReasons();
        return (_drawing, Size);
    }

    private Point Locate(NodeId node, double time) => new(_axis.GetX(time), _laneY[node]);

    // A message that is dropped at once would be a vertical line, hidden behind the sender's other marks.
    private Point GetEnd(FlowMessage arrow) =>
        Locate(arrow.Receiver, _flow.GetEnd(arrow))
            .Offset(arrow is { State: FlowMessageState.Dropped, ArrivesAt: null } ? 18 : 0, 0);

    private void PaintLanes(Drawing lanes)
    {
        var name = PictureFont.Bold.Fit(ClientDisplayName.Format(_flow.Client.Name), _left - 18);
        lanes.Text(new Point(12, ClientY), name, PictureFont.Bold, "client-name");
        lanes.Line(new Point(_left, ClientY), new Point(Size.Width - 12, ClientY), "stroke ink-quiet is-pale");
        foreach (var lane in _flow.Lanes)
        {
            var (node, style, role, isAbsent) = lane;
            var y = _laneY[node];
            var title = lane.Skip is { } skip ? $"{node} {role}. {skip.Sentence}." : $"{node} {role}";
            var head = lanes.Button("lane", title, new(node), node == _selection.Node);
            head.Rect(new Bounds(8, y - 14, _left - 12, 28), "focus-frame", 14);
            var right = head.Badge(new Point(12, y), node.Value, style, isAbsent ? "is-absent" : "");
            head.Text(new Point(right + 5, y), role, PictureFont.Small, isAbsent ? "ink-bad" : "ink-quiet");
            var (x, stroke) = (_left, $"stroke ink-hue is-pale {style.HueClass}");
            var handoff = _flow.Handoffs.FirstOrDefault(one => one.Target == node);
            foreach (var outage in handoff?.Outages ?? [])
            {
                var from = outage.From == 0 ? _left : _axis.GetX(outage.From);
                lanes.Line(new Point(x, y), new Point(from, y), stroke);
                x = GetXOrEdge(outage.To ?? handoff!.DeliveredAt);
                lanes.Line(new Point(from, y), new Point(x, y), stroke + " outage is-dashed");
            }

            lanes.Line(new Point(x, y), new Point(GetXOrEdge(null), y), isAbsent ? stroke + " is-dashed" : stroke);
        }
    }

    /// <summary>Writes each reason on its replica's lane, as far to the left as there is space.</summary>
    private void PaintSkipReasons()
    {
        foreach (var lane in _flow.Lanes)
        {
            string[] wordings = lane.Skip is { } skip ? [skip.Note, skip.ShortNote] : [];
            foreach (var text in wordings)
            {
                var width = PictureFont.Small.Measure(text) + 4;
                Point[] offsets = [.. Enumerable.Range(0, 24)
                    .Select(step => new Point((width / 2) + (step / 2 * 16), step % 2 == 0 ? -9 : 9))];
                if (TakeLeastCrossed(new Point(_left, _laneY[lane.Node]), offsets, width, 15) is { } free)
                {
                    _drawing.CenteredText(free.Center, text, PictureFont.Small, "skip-reason text-halo ink-quiet");
                    break;
                }
            }
        }
    }

    private double GetXOrEdge(double? time) => time is { } known ? _axis.GetX(known) : Size.Width - 12;

    private void PaintHints(Drawing drawing)
    {
        foreach (var handoff in _flow.Handoffs)
        {
            var hue = _flow.Lanes.First(lane => lane.Node == handoff.Holder).Style.HueClass;
            drawing.Group("hint-bar", handoff.Summary).Rect(GetHintBar(handoff), "solid ink-hue is-pale " + hue, 5);
        }
    }

    private Bounds GetHintBar(RequestHandoff handoff)
    {
        var start = Locate(handoff.Holder, handoff.KeptAt);
        return new Bounds(start.X, start.Y - 5, Math.Max(0, GetXOrEdge(handoff.RemovedAt) - start.X), 10);
    }

    /// <summary>Shows what happened to the target of each hint: its outage, its return and the delivery.</summary>
    private void PaintHandoffs(Drawing drawing)
    {
        foreach (var handoff in _flow.Handoffs.OrderBy(one => one.DeliveredAt ?? double.MaxValue)
            .DistinctBy(one => one.Target))
        {
            if (handoff.DeliveredAt is { } time)
            {
                PaintDelivery(drawing, handoff, time);
            }

            if (handoff.Outages is [.., var outage])
            {
                var (start, end) = (Locate(handoff.Target, outage.From), GetXOrEdge(outage.To ?? handoff.DeliveredAt));
                if (outage.To is not null)
                {
                    drawing.Line(new Point(end, start.Y - 5), new Point(end, start.Y + 5), "stroke ink-quiet");
                    Label(start with { X = end }, "ink-quiet", outage.EndLabel);
                }

                Label(start with { X = (start.X + (2 * end)) / 3 }, "ink-bad", outage.Label);
            }
        }
    }

    private void PaintDelivery(Drawing drawing, RequestHandoff handoff, double time)
    {
        // A real cluster does not log the message that carries a hint.
        var end = Locate(handoff.Target, time);
        if (!_flow.Arrows.Any(arrow => arrow.Style == MessageStyle.Handoff && arrow.Receiver == handoff.Target))
        {
            drawing.Arrow(Locate(handoff.Holder, time), end, "");
        }

        var delivered = _flow.Client.Value ?? new RequestValue(RingText.ValueLabelDeleted, IsDeleted: true);
        var (value, style) = delivered.ToLabel("delivered-value");
        var width = Math.Min(MaxDeliveredWidth, DrawingMarks.MeasureValue(value));
        var x = Math.Min(end.X + 2, Size.Width - width - 2);
        if (_space.Take(new Bounds(x, end.Y - 10, width, 20), new Bounds(x, end.Y + 2, width, 20)) is { } box)
        {
            drawing.Value(box.At(0, 10), value, width + 1, style);
        }
    }

    private void PaintMessage(Drawing drawing, FlowMessage arrow)
    {
        var (from, to) = (Locate(arrow.Sender, _flow.GetStart(arrow)), GetEnd(arrow));
        var label = FlowFormatter.FormatTooltip(arrow);
        var message = drawing.Button(
            "request-message", label, new(Message: arrow.Number), arrow.Number == _selection.Message);
        message.Line(from, to, "focus-line");
        _arrowPoints.AddRange(Enumerable.Range(0, 25).Select(step => from.Toward(to, step / 24.0)));
        if (arrow.State == FlowMessageState.Dropped)
        {
            message.Line(from, to, "stroke ink-bad is-dashed");
            message.Cross(to);
            return;
        }

        var ink = arrow.Style is MessageStyle.Acknowledgement or MessageStyle.Response ? "ink-quiet" : "";
        var tip = to.Toward(from, 9 / Math.Max(9, from.DistanceTo(to)));
        message.Arrow(from, tip, arrow.State == FlowMessageState.InFlight ? ink + " is-dashed" : ink);
    }

    private void PaintClient(Drawing drawing)
    {
        var (client, entry, start) = (_flow.Client, _flow.Request.Operation.Entry, new Point(_axis.GetX(0), ClientY));
        drawing.Arrow(start, Locate(entry, 0).Offset(0, -9), "");
        var width = (Size.Width - _left) / 2;
        var end = start.Offset(-10, -13);
        end = end with { X = drawing.Text(end, client.Verb, PictureFont.Small, "ink-quiet") + 5 };
        end = drawing.Values(end, width - 34, client.Value is { } written ? [written.ToLabel()] : []);
        _space.Occupy(new Bounds(0, 0, Size.Width, ClientY));
        if (_flow.RespondedAt is { } time)
        {
            drawing.Arrow(Locate(entry, time), start with { X = _axis.GetX(time) }, "is-thick " + client.OutcomeInk);
        }

        PaintLostResponse(drawing);
        var room = Size.Width - end.X - 10;
        var verbWidth = PictureFont.Small.Measure(FlowText.Got) + 5;
        var returnedWidth = client.ReturnedValues.IsEmpty ? 0
            : Math.Min(room * 0.55, verbWidth + ValueRow.Measure(client.ReturnedValues.Select(value => value.Text)) + 4);
        room -= returnedWidth;
        var brief = client.Outcome == client.OutcomeSymbol ? $"{client.Outcome} {RingText.ResponseOk}" : client.Outcome;
        var outcome = _flow.Quorum is not { IsReached: true } quorum || client.IsWaiting || client.HasFailed
            ? PictureFont.Bold.Fit(brief, room)
            : client.IsStale ? PictureFont.Bold.Choose(
                room, $"{brief}, {quorum.Threshold}", brief, client.OutcomeSymbol)
            : PictureFont.Bold.Choose(
                room, TextTemplate.Format(GetOutcomeTemplate(quorum), brief, quorum.Threshold),
                $"{brief}, {quorum.Threshold}", brief, client.OutcomeSymbol);
        var length = PictureFont.Bold.Measure(outcome) + returnedWidth;
        var center = _axis.GetX(_flow.RespondedAt ?? _flow.LostResponseAt ?? 0);
        var x = Math.Max(end.X + 2, Math.Min(center - (length / 2), Size.Width - length - 8));
        if (returnedWidth > 0)
        {
            drawing.Text(end with { X = x }, FlowText.Got, PictureFont.Small, "ink-quiet");
            drawing.Values(end with { X = x + verbWidth }, returnedWidth - verbWidth - 4,
                [.. client.ReturnedValues.Select(value => value.ToLabel("returned-value", client.IsStale))]);
        }

        drawing.Text(end with { X = x + returnedWidth }, outcome, PictureFont.Bold,
            "request-outcome " + client.OutcomeInk);
    }

    private void PaintLostResponse(Drawing drawing)
    {
        if (_flow.LostResponseAt is not { } time)
        {
            return;
        }

        // The line leans, so that an immediate response does not cover its request.
        var start = Locate(_flow.Request.Operation.Entry, time);
        var end = new Point(start.X + 14, ClientY + 11);
        var lost = drawing.Group("lost-response", FlowText.ResponseLost);
        lost.Line(start, end, "stroke ink-bad is-dashed");
        lost.Cross(end);
        Label(end.Offset(0, 10), "ink-bad", FlowText.ResponseLost, FlowText.LegendLost);
    }

    private static string GetOutcomeTemplate(QuorumMeter quorum) => (quorum.IsRead, quorum.Required) switch
    {
        (true, 1) => FlowText.AfterOneResponse,
        (true, _) => FlowText.AfterResponses,
        (false, 1) => FlowText.AfterOneAcknowledgement,
        (false, _) => FlowText.AfterAcknowledgements,
    };

    private void PaintMilestones()
    {
        foreach (var (node, time, _) in _flow.Stores)
        {
            var hue = _flow.Lanes.First(lane => lane.Node == node).Style.HueClass;
            _drawing.Rect(Bounds.Around(Locate(node, time), 16, 11), "solid ink-hue " + hue, 3);
        }

        foreach (var (node, time, text) in _flow.Counts)
        {
            var candidates = Enumerable.Range(0, 12)
                .Select(shift => Bounds.Around(Locate(node, time).Offset(5 * shift, 0), 18, 18));
            if (_space.Take(candidates) is { } box)
            {
                _drawing.Circle(box.Center, 9, "solid ink-good");
                _drawing.CenteredText(box.Center, text, PictureFont.SmallBold, "quorum-count ink-stage");
            }
        }

        foreach (var handoff in _flow.Handoffs)
        {
            _space.Occupy(GetHintBar(handoff));
        }

        foreach (var (node, time, text) in _flow.Stores)
        {
            Label(Locate(node, time), "ink-quiet", text);
        }
    }

    /// <summary>Shows what each replica returned and what a repair stored. Old values get their space first.</summary>
    private void PaintReplicaValues()
    {
        foreach (var (node, time, _) in _flow.Stores)
        {
            _space.Occupy(Bounds.Around(Locate(node, time), 16, 11));
        }

        foreach (var (slot, time) in _flow.Reads.OrderBy(read => !read.Slot.IsStale))
        {
            var values = slot.Values.Select(value => slot.IsOutdated
                ? value with { Text = TextTemplate.Format(RingText.ValueLabelStale, value.Text) }
                : value);
            PaintValues(Locate(slot.Node, time), [.. values], "read-value", slot.IsStale);
        }

        var isRepairStale = _flow.Client.IsStale && _flow.Reads.All(read => read.Slot.IsStale);
        foreach (var (node, time, values) in _flow.Repairs)
        {
            PaintValues(Locate(node, time), values, "repaired-value", isRepairStale);
        }
    }

    /// <summary>Puts values beside a point, close enough to its lane that they cannot belong to another.</summary>
    private void PaintValues(Point point, ImmutableArray<RequestValue> values, string cssClass, bool isStale)
    {
        var width = Math.Min(MaxValuesWidth, ValueRow.Measure(values.Select(value => value.Text)));
        var side = (width / 2) + 14;
        Point[] offsets = [new(side, 0), new(-side, 0), new(side, 6), new(side, -6), new(-side, 6)];
        if (TakeLeastCrossed(point, offsets, width, 20) is { } box)
        {
            _drawing.Values(box.At(0, 10), width, [.. values.Select(value => value.ToLabel(cssClass, isStale))]);
        }
    }

    private Bounds? TakeLeastCrossed(Point point, Point[] offsets, double width, double height) => _space.Take(offsets
        .Select(offset => Bounds.Around(point.Offset(offset.X, offset.Y), width, height))
        .OrderBy(box => _arrowPoints.Count(crossed => box.DistanceTo(crossed) < 2)));

    /// <summary>Puts the first wording that fits beside a point, where the fewest arrows cross it.</summary>
    private void Label(Point point, string ink, params string[] wordings)
    {
        foreach (var text in wordings)
        {
            var width = PictureFont.Small.Measure(text) + 4;
            var side = (width / 2) + 10;
            Point[] offsets = [new(0, 17), new(side, -10), new(0, -17), new(side, 10), new(side, -17), new(-side, 10),
                new(-side, -10)];
            if (TakeLeastCrossed(point, offsets, width, 15) is { } free)
            {
                _drawing.CenteredText(free.Center, text, PictureFont.Small, "request-note text-halo " + ink);
                return;
            }
        }
    }
}
