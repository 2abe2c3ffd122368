namespace DynamoKv.Web.Components.Flow;

/// <summary>
/// The part of the space-time diagram with which it opens: the last operation of a client, and what stands beside it.
/// </summary>
/// <param name="From">Where it begins, from 0 to <see cref="FlowScale.Width"/>.</param>
/// <param name="To">Where it ends.</param>
public readonly record struct FlowPart(double From, double To)
{
    private const double Margin = 0.04;
    private const double MarginOfOne = 0.25; // what was before and after it
    private const double LeastMargin = 1;

    /// <summary>All of the picture.</summary>
    public static FlowPart Whole => new(0, FlowScale.Width);

    /// <summary>How much it is magnified when it fills the picture.</summary>
    public double Magnification => FlowScale.Width / (To - From);

    /// <summary>The part around the chosen operation; else around the last one, or around a chosen message that is none of theirs.</summary>
    public static FlowPart Of(FlowFacts facts, FlowScale scale)
    {
        ArgumentNullException.ThrowIfNull(facts);
        ArgumentNullException.ThrowIfNull(scale);
        FlowPart[] asked = [.. facts.Bars.Where(bar => bar.Relation == FlowRelation.Chosen).Select(bar => PlaceOf(bar, facts, scale))];
        if (asked.Length > 0)
        {
            return Around(asked).With(MarginOfOne);
        }

        var all = facts.Bars.Select(bar => PlaceOf(bar, facts, scale)).ToArray();
        var part = facts.Told is not { } told ? Whole : Around(PlaceOf(told, facts, scale), all.Select(place => place.Length).Order().ElementAt(all.Length / 2));
        FlowPart[] chosen = [.. facts.Messages.Where(message => message.Relation == FlowRelation.Chosen)
            .Select(message => new FlowPart(scale.Of(message.SentEvent, message.SentAt), scale.OfEnd(message.EndEvent, message.EndAt)))];
        return chosen.Length == 0 || Array.Exists(chosen, place => place.From >= part.From && place.To <= part.To)
            ? part
            : Around(chosen).WithMargin();
    }

    /// <summary>On which side of a bar its words begin, so that the edges of this part cut none.</summary>
    public FlowAnchor AnchorOf(double x1, double x2)
    {
        var (from, to) = x1 >= From && x2 <= To ? (From, To) : (0, FlowScale.Width);
        return x1 + x2 < from + to ? FlowAnchor.Start : FlowAnchor.End;
    }

    private double Length => To - From;

    /// <summary>The part around the newest operation.</summary>
    /// <param name="newest">Its place.</param>
    /// <param name="usual">How long one takes usually: one that has just begun has half as much room.</param>
    private static FlowPart Around(FlowPart newest, double usual) =>
        (newest with { From = Math.Min(newest.From, newest.To - (usual / 2)) }).WithMargin();

    private static FlowPart Around(IReadOnlyCollection<FlowPart> places) =>
        new(places.Min(place => place.From), places.Max(place => place.To));

    /// <summary>An operation with its messages: some are still under way when the client has its answer.</summary>
    private static FlowPart PlaceOf(FlowBar bar, FlowFacts facts, FlowScale scale)
    {
        var (from, to) = (scale.Of(bar.FromEvent, bar.From), scale.OfEnd(bar.ToEvent, bar.To));
        var last = facts.Messages.Where(message => message.Operation == bar.Operation && message.EndAt is not null)
            .Select(message => scale.Of(message.EndEvent, message.EndAt!.Value)).DefaultIfEmpty(to).Max();
        return new FlowPart(from, Math.Clamp(last, to, to + (to - from)));
    }

    private FlowPart WithMargin() => With(Margin);

    /// <summary>With some room at both sides, and up to the moment on show when that is near.</summary>
    private FlowPart With(double share)
    {
        var room = Math.Max(LeastMargin, Length * share);
        return new FlowPart(Math.Max(0, From - room), FlowScale.Width - To < Length / 4 ? FlowScale.Width : To + room);
    }
}
