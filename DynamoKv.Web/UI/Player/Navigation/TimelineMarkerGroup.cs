namespace DynamoKv.Web.UI.Player.Navigation;

/// <summary>A group of timeline markers that are too close together to be separate touch targets.</summary>
/// <param name="Markers">The markers, ordered by first event. Never empty.</param>
/// <param name="Cursor">The number of the event that the page shows.</param>
public sealed record TimelineMarkerGroup(ImmutableArray<TimelineMarker> Markers, long Cursor)
{
    /// <summary>The minimum gap between groups as a fraction of the timeline: 24 pixels on the narrowest one.</summary>
    public const double MinSpacing = 0.08;

    public const int MaxDescribedMarkers = 5;

    public long FirstEvent => Markers[0].FirstEvent;

    public bool HasViolation => Markers.Any(mark => mark.IsViolation);

    /// <summary>True if one of the markers is a fault that is active at the cursor.</summary>
    public bool HasActiveFault =>
        Markers.Any(mark => !mark.IsViolation && mark.FirstEvent <= Cursor && !mark.HasEndedAt(Cursor));

    /// <summary>Names the latest marker in effect at the cursor, and counts the others that have not ended.</summary>
    public string ButtonText
    {
        get
        {
            var open = Markers.RemoveAll(mark => mark.HasEndedAt(Cursor));
            var text = open.IsEmpty
                ? TextTemplate.Format(TimelineText.MarkerEnded, Markers[0].Text)
                : (open.LastOrDefault(mark => mark.FirstEvent <= Cursor) ?? open[0]).Text;
            var others = (open.IsEmpty ? Markers : open).Length - 1;
            return TextTemplate.Format(others == 0 ? "{0}{1}" : "{0}{1} +{2}", HasViolation ? "! " : "", text, others);
        }
    }

    public string Description => Markers.Length == 1
        ? TextTemplate.Format(TimelineText.MarkerLabel, HasViolation ? Markers[0].Text : ButtonText, FirstEvent)
        : TextTemplate.Format(
            TimelineText.MarkerGroupLabel, Markers.Length, FirstEvent, Markers[^1].FirstEvent, MarkerSummary, ButtonText);

    private string MarkerSummary
    {
        get
        {
            var texts = Markers.Select(mark => mark.Text).Distinct().ToArray();
            var more = texts.Length > MaxDescribedMarkers ? [TextTemplate.Format(TimelineText.MarkerGroupMore, texts.Length - MaxDescribedMarkers)] : Array.Empty<string>();
            return string.Join("; ", [.. texts.Take(MaxDescribedMarkers), .. more]);
        }
    }

    /// <summary>Groups the markers from left to right.</summary>
    /// <param name="length">The number of events that the timeline spans.</param>
    public static ImmutableArray<TimelineMarkerGroup> GroupMarkers(
        IEnumerable<TimelineMarker> markers, long length, long cursor)
    {
        var minDistance = Math.Max(1, length) * MinSpacing;
        List<List<TimelineMarker>> groups = [];
        foreach (var mark in markers.OrderBy(mark => mark.FirstEvent))
        {
            if (groups.Count > 0 && mark.FirstEvent - groups[^1][0].FirstEvent < minDistance)
            {
                groups[^1].Add(mark);
            }
            else
            {
                groups.Add([mark]);
            }
        }

        return [.. groups.Select(stop => new TimelineMarkerGroup([.. stop], cursor))];
    }
}
