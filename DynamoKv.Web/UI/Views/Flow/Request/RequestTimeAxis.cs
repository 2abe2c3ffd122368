using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow.Request;

/// <summary>
/// The time axis of a request. A long wait without messages, such as a timeout, is cut out, because it would squeeze
/// everything else into a few pixels.
/// </summary>
internal sealed class RequestTimeAxis
{
    private const double MinTickGap = 72;
    private const double BreakWidth = 36;
    private const double HandoffBreakWidth = 62;
    private const double MinCutShare = 0.7;
    private const double MinHandoffWait = 600;
    private const int MaxCuts = 4;

    private readonly List<(double From, double To)> _cuts = [];
    private readonly bool _hasHandoff;
    private readonly double _left;
    private readonly double _duration;
    private readonly double _breakWidth;
    private readonly double _scale;

    public RequestTimeAxis(RequestFlow flow, double left, double width)
    {
        var (busyUntil, waits) = (0.0, new List<(double From, double To)>());
        foreach (var (start, end) in flow.Activity.Order())
        {
            waits.Add((busyUntil, Math.Max(busyUntil, start)));
            busyUntil = Math.Max(busyUntil, end);
        }

        (_left, _duration, _hasHandoff) = (left, Math.Max(0.1, busyUntil), !flow.Handoffs.IsEmpty);
        var shown = _duration;
        foreach (var wait in waits.OrderByDescending(one => one.To - one.From).Take(_hasHandoff ? MaxCuts : 1))
        {
            var length = wait.To - wait.From;
            if ((length > MinCutShare * shown || IsHandoffWait(wait)) && length < shown - 0.1)
            {
                _cuts.Add(wait);
                shown -= length;
            }
        }

        _cuts.Sort();
        _breakWidth = Math.Min(
            _cuts.Exists(IsHandoffWait) ? HandoffBreakWidth : BreakWidth, Math.Max(1, width) / (_cuts.Count + 2));
        _scale = Math.Max(1, width - (_cuts.Count * _breakWidth)) / shown;
    }

    public double GetX(double time) => _left + (time * _scale) + _cuts.Sum(cut =>
        Math.Clamp((time - cut.From) / (cut.To - cut.From), 0, 1) * (_breakWidth - ((cut.To - cut.From) * _scale)));

    public void Paint(Drawing axis, Extent size, double y)
    {
        var (least, space) = (MinTickGap / _scale, new FreeSpace(size));
        var power = Math.Pow(10, Math.Floor(Math.Log10(least)));
        var step = power * (least <= 2 * power ? 2 : least <= 5 * power ? 5 : 10);
        IEnumerable<double> GetTicks(double start, double end) =>
            Enumerable.InfiniteSequence(Math.Ceiling(start / step), 1)
            .Select(index => index * step).TakeWhile(time => time <= end).DefaultIfEmpty(start);
        bool TryLabel(double x, string label)
        {
            var box = space.Take(Bounds.Around(new Point(x, y + 15), PictureFont.Small.Measure(label) + 4, 14));
            axis.CenteredText(new Point(x, y + 15), box is null ? "" : label, PictureFont.Small, "ink-quiet");
            return box is not null;
        }

        axis.Line(new Point(_left - 14, y), new Point(size.Width - 12, y), "stroke ink-faint is-thin");
        foreach (var cut in Enumerable.Reverse(_cuts))
        {
            var (x, length) = (GetX(cut.From) + (_breakWidth / 2), cut.To - cut.From);
            var mark = axis.Group("axis-break", TextTemplate.Format(FlowText.WaitOmitted, length));
            mark.Rect(new Bounds(x - 3, 24, 6, y - 22), "solid ink-stage", 0);
            mark.Path($"M{new Point(x - 6, y + 5)}l5 -10m1 10l5 -10", "stroke ink-quiet");
            if (IsHandoffWait(cut))
            {
                mark.Path($"M{new Point(x - 3, y - 5)}V24m6 0L{new Point(x + 3, y - 5)}",
                    "stroke ink-faint is-thin");
                TryLabel(x, TextTemplate.Format(FlowText.SecondsLater, length / 1_000));
            }
        }

        // After a labeled wait, the label replaces the ticks.
        var last = _cuts.Where(IsHandoffWait).Select(cut => cut.From).DefaultIfEmpty(_duration).First();
        var sections = _cuts.Select(cut => cut.To).Prepend(0).Zip(_cuts.Select(cut => cut.From).Append(_duration));
        foreach (var time in sections.Where(part => part.First <= last).Reverse()
            .SelectMany(part => GetTicks(part.First, part.Second)))
        {
            if (TryLabel(GetX(time), TextTemplate.Format(step < 1 ? "{0:0.##} ms" : "{0:0} ms", time)))
            {
                axis.Line(new Point(GetX(time), y), new Point(GetX(time), y + 5), "stroke ink-quiet is-thin");
            }
        }
    }

    private bool IsHandoffWait((double From, double To) wait) => _hasHandoff && wait.To - wait.From >= MinHandoffWait;
}
