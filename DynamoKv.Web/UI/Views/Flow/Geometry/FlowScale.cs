namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>Maps log entries to x coordinates, either by time or evenly spaced in causal order.</summary>
public sealed class FlowScale
{
    /// <summary>The width of the diagram, which is also the x coordinate of the current time.</summary>
    public const double Width = 1000;

    private readonly FlowDiagramData _data;
    private readonly Dictionary<long, int>? _ranks;

    private FlowScale(FlowDiagramData data, Dictionary<long, int>? ranks) => (_data, _ranks) = (data, ranks);

    public static FlowScale ByTime(FlowDiagramData data) => new(data, null);

    public static FlowScale ByCausalOrder(FlowDiagramData data)
    {
        var numbers = data.Messages.SelectMany(message => (long[])[message.SentEvent, message.EndEvent])
            .Concat(data.Marks.Select(mark => mark.Event))
            .Concat(data.OperationBars.SelectMany(bar => (long[])[bar.FromEvent, bar.ToEvent]))
            .Concat(data.Spans.SelectMany(span => (long[])[span.FromEvent, span.ToEvent]))
            .Concat(data.FaultBands.SelectMany(band => (long[])[band.FromEvent, band.ToEvent]))
            .Where(number => number >= data.FirstEvent).Distinct().Order();
        return new FlowScale(data, numbers.Select((number, rank) => (number, rank)).ToDictionary(pair => pair.number, pair => pair.rank));
    }

    /// <summary>True if entries are evenly spaced instead of positioned by time.</summary>
    public bool IsCausal => _ranks is not null;

    /// <summary>Returns the x coordinate of an entry. Entries before the window map to the left edge.</summary>
    public double GetX(long number, Instant at) => _ranks is null
        ? GetX(at)
        : _ranks.TryGetValue(number, out var rank) ? (rank + 1) * Width / (_ranks.Count + 1) : 0;

    /// <summary>Returns the x coordinate of an interval's end, or the right edge if it is still open.</summary>
    public double GetEndX(long number, Instant? at) => at is { } end ? GetX(number, end) : Width;

    private double GetX(Instant at)
    {
        var span = (_data.End - _data.Start).TotalMicroseconds;
        return span <= 0 ? Width : Math.Clamp((at - _data.Start).TotalMicroseconds / span, 0, 1) * Width;
    }
}
