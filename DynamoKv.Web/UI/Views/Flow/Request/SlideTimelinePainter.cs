using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow.Request;

/// <summary>Draws a slide's timeline: the first client above the nodes' lanes, and the second below them.</summary>
internal sealed class SlideTimelinePainter
{
    private const double Margin = 28;
    private const double LaneStart = 46;
    private const double LabelOffset = 15;
    private const double MaxValueWidth = 120;

    /// <summary>The most of a narrow picture's width that is left free for the values before the first request.</summary>
    private const double MaxValueShare = 0.17;

    /// <summary>A lost message ends this far along its way, and leans so that it is not drawn as instantaneous.</summary>
    private const double LossShare = 0.75;

    /// <summary>A client's arrows lean outward, so that an immediate response does not cover its request.</summary>
    private const double Lean = 16;

    private readonly SlideTimeline _timeline;
    private readonly Extent _size;
    private readonly Drawing _drawing = new();
    private readonly Dictionary<NodeId, double> _laneY;
    private readonly Instant _start;
    private readonly double _duration;

    public SlideTimelinePainter(SlideTimeline timeline, Extent size)
    {
        (_timeline, _size, _start) = (timeline, size, timeline.Requests[0].StartedAt);
        var gap = (size.Height - (2 * Margin)) / (timeline.Lanes.Count() + timeline.Requests.Length - 1);
        _laneY = timeline.Lanes.Index().ToDictionary(lane => lane.Item.Node, lane => Margin + ((lane.Index + 1) * gap));
        var end = timeline.Messages.Select(GetEnd).Append(timeline.End).Max();
        _duration = Math.Max(1, (end - _start).TotalMilliseconds);
    }

    public Drawing Paint()
    {
        foreach (var message in _timeline.Messages)
        {
            PaintMessage(message);
        }

        foreach (var (index, flow) in _timeline.Requests.Index())
        {
            PaintClient(flow, isAbove: index == 0);
        }

        foreach (var lane in _timeline.Lanes)
        {
            PaintLane(lane);
        }

        var width = PictureFont.Small.Measure(FlowText.TimeArrow);
        var corner = new Point(_size.Width - width - 4, _laneY.Values.Max() - 10);
        _drawing.Text(corner, FlowText.TimeArrow, PictureFont.Small, "ink-quiet");
        return _drawing;
    }

    private static Instant GetEnd(FlowMessage message) => message.EndAt ?? message.ArrivesAt ?? message.SentAt;

    private static double Measure(ImmutableArray<RequestValue> values) =>
        values.IsEmpty ? 0 : Math.Min(MaxValueWidth, ValueRow.Measure(values.Select(value => value.Text)) + 4);

    private Point Locate(NodeId node, Instant time)
    {
        var left = LaneStart + Math.Min(MaxValueWidth, _size.Width * MaxValueShare) + Lean;
        var width = (_size.Width * 0.88) - left;
        return new Point(left + (width * (time - _start).TotalMilliseconds / _duration), _laneY[node]);
    }

    private void PaintLane(RequestFlow.Participant lane)
    {
        var (start, ink) = (new Point(LaneStart, _laneY[lane.Node]), "ink-hue " + lane.Style.HueClass);
        _drawing.Badge(start with { X = 8 }, lane.Node.Value, lane.Style, lane.IsAbsent ? "is-absent" : "");
        _drawing.Line(start, start with { X = _size.Width - 4 }, "stroke is-pale " + ink);
        foreach (var held in _timeline.Values.Where(held => held.Node == lane.Node))
        {
            var point = start;
            if (held.StoredAt is { } time)
            {
                point = Locate(lane.Node, time);
                _drawing.Circle(point, 4, "solid " + ink);
            }

            // Messages arrive from above, except on the first lane, which they leave downward.
            var isAbove = held.StoredAt is null || start.Y == _laneY.Values.Min();
            var x = Math.Min(point.X + (isAbove ? 12 : -Measure(held.Values) / 2), _size.Width - Measure(held.Values));
            PaintValues(_drawing, new Point(x, point.Y + (isAbove ? -12 : 16)), held.Values, held.IsStale);
        }
    }

    private void PaintMessage(FlowMessage message)
    {
        var (from, to) = (Locate(message.Sender, message.SentAt), Locate(message.Receiver, GetEnd(message)));
        var drawing = _drawing.Group("request-message", FlowFormatter.FormatTooltip(message));
        if (message.State == FlowMessageState.Dropped)
        {
            PaintLoss(drawing, from, from.Toward(to, LossShare).Offset(2 * Lean, 0));
            return;
        }

        var ink = message switch
        {
            { State: FlowMessageState.InFlight } => "ink-quiet is-dashed",
            { Style: MessageStyle.Acknowledgement or MessageStyle.Response } => "ink-good",
            _ => "ink-quiet",
        };
        drawing.Arrow(from, to.Toward(from, 4 / from.DistanceTo(to)), ink);
    }

    private static void PaintLoss(Drawing drawing, Point from, Point end)
    {
        drawing.Line(from, end, "stroke ink-bad is-dashed");
        drawing.Cross(end, reach: 6);
        drawing.Text(end.Offset(12, 0), RingText.NotDelivered, PictureFont.SmallBold, "ink-bad text-halo");
    }

    private void PaintClient(RequestFlow flow, bool isAbove)
    {
        var (client, entry) = (flow.Client, flow.Request.Operation.Entry);
        var y = isAbove ? Margin : _size.Height - Margin;
        var labelY = isAbove ? y - LabelOffset : y + LabelOffset;
        var drawing = _drawing.Group("request-client", client.Description);
        var name = PictureFont.Bold.Fit(ClientDisplayName.Format(client.Name), LaneStart);
        drawing.Text(new Point(4, y), name, PictureFont.Bold, "client-name");
        drawing.Line(new Point(LaneStart, y), new Point(_size.Width - 4, y), "stroke ink-faint");

        var arrival = Locate(entry, flow.StartedAt);
        ImmutableArray<RequestValue> written = client.Value is { } value ? [value] : [];
        var label = new Point(arrival.X - 8 - Measure(written), labelY);
        drawing.Arrow(new Point(arrival.X - Lean, y), arrival.Offset(-2, isAbove ? -4 : 4), "");
        drawing.Text(label.Offset(-PictureFont.Bold.Measure(client.Verb) - 5, 0), client.Verb, PictureFont.Bold);
        PaintValues(drawing, label, written, isStale: false);
        if (flow.RespondedAt is { } latency)
        {
            var response = Locate(entry, flow.StartedAt + TimeSpan.FromMilliseconds(latency));
            drawing.Arrow(response, new Point(response.X + Lean, y), client.OutcomeInk);
            PaintOutcome(drawing, new Point(response.X + 8, labelY), client, latency);
        }
        else if (flow.LostResponseAt is { } sentAt)
        {
            var response = Locate(entry, flow.StartedAt + TimeSpan.FromMilliseconds(sentAt));
            PaintLoss(drawing, response, response.Toward(new Point(response.X + Lean, y), LossShare));
            PaintOutcome(drawing, new Point(response.X + 8, labelY), client, latency: 0);
        }
    }

    private void PaintOutcome(Drawing drawing, Point start, ClientMark client, double latency)
    {
        var width = Measure(client.ReturnedValues);
        var timed = latency < 1 ? client.Outcome : TextTemplate.Format(FlowText.OutcomeAfter, client.Outcome, latency);
        var text = PictureFont.Bold.Choose((_size.Width * 0.4) - width, timed, client.Outcome, client.OutcomeSymbol);
        start = start with { X = Math.Min(start.X, _size.Width - Margin - width - PictureFont.Bold.Measure(text)) };
        PaintValues(drawing, start, client.ReturnedValues, client.IsStale);
        drawing.Text(start.Offset(width, 0), text, PictureFont.Bold, "request-outcome " + client.OutcomeInk);
    }

    private static void PaintValues(Drawing drawing, Point start, ImmutableArray<RequestValue> values, bool isStale) =>
        drawing.Values(start, MaxValueWidth, [.. values.Select(value => value.ToLabel("", isStale))]);
}
