using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>
/// Marks the causal past and future of the selected message or event. A message's past ends when it is sent, and its
/// future starts when it arrives.
/// </summary>
public static class FlowCausalCones
{
    public static FlowDiagramData MarkRelations(FlowDiagramData data, Selection selection)
    {
        var message = selection.Message is { } number ? data.Messages.FirstOrDefault(one => one.Number == number) : null;
        var (from, to) = message is not null ? (message.SentEvent, message.EndEvent) : (selection.Event ?? 0, selection.Event ?? 0);
        if (from == 0 && to == 0 && selection.Operation is null)
        {
            return data;
        }

        var (past, future) = (data.CausalOrder.GetCausalPast(from), data.CausalOrder.GetCausalFuture(to));
        return data with
        {
            Messages = [.. data.Messages.Select(one => one with { Relation = GetRelation(one, selection, past, future) })],
            Marks = [.. data.Marks.Select(one => one with { Relation = GetRelation(one.Event, one.Event, one.Event == selection.Event, past, future) })],
            OperationBars = [.. data.OperationBars.Select(one => one with { Relation = GetRelation(one.ToEvent, one.FromEvent, one.Operation == selection.Operation, past, future) })],
        };
    }

    /// <summary>A message that was not delivered cannot be part of the causal past.</summary>
    private static FlowRelation GetRelation(FlowMessage message, Selection selection, IReadOnlySet<long> past, IReadOnlySet<long> future) => GetRelation(
        message.State == FlowMessageState.Delivered ? message.EndEvent : 0, message.SentEvent, IsSelected(message, selection), past, future);

    private static bool IsSelected(FlowMessage message, Selection selection) => selection switch
    {
        { Message: { } number } => message.Number == number,
        { Event: { } number } => message.SentEvent == number || message.EndEvent == number,
        { Operation: { } operation } => message.Operation == operation,
        _ => false,
    };

    private static FlowRelation GetRelation(long end, long begin, bool isSelected, IReadOnlySet<long> past, IReadOnlySet<long> future) =>
        isSelected ? FlowRelation.Selected
        : end > 0 && past.Contains(end) ? FlowRelation.Past
        : begin > 0 && future.Contains(begin) ? FlowRelation.Future
        : FlowRelation.None;
}
