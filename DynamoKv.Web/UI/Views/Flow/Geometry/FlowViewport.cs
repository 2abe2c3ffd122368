using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>A horizontal range of the diagram, between 0 and <see cref="FlowScale.Width"/>.</summary>
public readonly record struct FlowViewport(double From, double To)
{
    private const double DefaultMarginFraction = 0.04;
    private const double SelectionMarginFraction = 0.25;
    private const double MinMargin = 1;

    public static FlowViewport Full => new(0, FlowScale.Width);

    public double Zoom => FlowScale.Width / (To - From);

    /// <summary>
    /// Chooses the initial viewport. It shows the selected operation, or else the newest operation, unless a selected
    /// message lies outside that range.
    /// </summary>
    public static FlowViewport ChooseInitial(FlowDiagramData data, FlowScale scale)
    {
        FlowViewport[] selectedOperations = [.. data.OperationBars.Where(bar => bar.Relation == FlowRelation.Selected).Select(bar => GetOperationRange(bar, data, scale))];
        if (selectedOperations.Length > 0)
        {
            return Enclose(selectedOperations).WithMarginFraction(SelectionMarginFraction);
        }

        var all = data.OperationBars.Select(bar => GetOperationRange(bar, data, scale)).ToArray();
        var viewport = data.FocusedOperation is not { } focused ? Full : Enclose(GetOperationRange(focused, data, scale), all.Select(range => range.Length).Order().ElementAt(all.Length / 2));
        FlowViewport[] selectedMessages = [.. data.Messages.Where(message => message.Relation == FlowRelation.Selected)
            .Select(message => new FlowViewport(scale.GetX(message.SentEvent, message.SentAt), scale.GetEndX(message.EndEvent, message.EndAt)))];
        return selectedMessages.Length == 0 || Array.Exists(selectedMessages, range => range.From >= viewport.From && range.To <= viewport.To)
            ? viewport
            : Enclose(selectedMessages).WithDefaultMargin();
    }

    /// <summary>Chooses the alignment of a bar's label so that the viewport's edges do not clip the label.</summary>
    public FlowAnchor GetLabelAnchor(double x1, double x2)
    {
        var (from, to) = x1 >= From && x2 <= To ? (From, To) : (0, FlowScale.Width);
        return x1 + x2 < from + to ? FlowAnchor.Start : FlowAnchor.End;
    }

    private double Length => To - From;

    /// <summary>Returns a range around the newest operation, at least half as long as a typical operation.</summary>
    private static FlowViewport Enclose(FlowViewport newest, double typicalLength) =>
        (newest with { From = Math.Min(newest.From, newest.To - (typicalLength / 2)) }).WithDefaultMargin();

    private static FlowViewport Enclose(IReadOnlyCollection<FlowViewport> ranges) =>
        new(ranges.Min(range => range.From), ranges.Max(range => range.To));

    /// <summary>Returns an operation's range, including messages that arrive after the client's response.</summary>
    private static FlowViewport GetOperationRange(FlowOperationBar bar, FlowDiagramData data, FlowScale scale)
    {
        var (from, to) = (scale.GetX(bar.FromEvent, bar.From), scale.GetEndX(bar.ToEvent, bar.To));
        var last = data.Messages.Where(message => message.Operation == bar.Operation && message.EndAt is not null)
            .Select(message => scale.GetX(message.EndEvent, message.EndAt!.Value)).DefaultIfEmpty(to).Max();
        return new FlowViewport(from, Math.Clamp(last, to, to + (to - from)));
    }

    private FlowViewport WithDefaultMargin() => WithMarginFraction(DefaultMarginFraction);

    /// <summary>Adds a margin on both sides, and extends the range to the current time if the gap is small.</summary>
    private FlowViewport WithMarginFraction(double fraction)
    {
        var margin = Math.Max(MinMargin, Length * fraction);
        return new FlowViewport(Math.Max(0, From - margin), FlowScale.Width - To < Length / 4 ? FlowScale.Width : To + margin);
    }
}
