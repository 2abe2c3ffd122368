// Compares the happens-before relation with a slow but simple reference implementation.
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Tests.UI.Views.Flow;

public sealed class FlowCausalOrderTests : FlowViewTestBase
{
    [Slow]
    [Fact]
    public void Causal_past_and_future_match_the_reference_implementation()
    {
        InjectFaults();
        var entries = Harness.Main.ReadLog(1, 400);
        var order = FlowCausalOrder.FromEntries(entries);
        var past = ComputeCausalPastNaively(entries);
        foreach (var entry in entries)
        {
            Assert.Equal(past[entry.Number].Order(), order.GetCausalPast(entry.Number).Order());
            Assert.Equal(entries.Where(later => past[later.Number].Contains(entry.Number)).Select(later => later.Number), order.GetCausalFuture(entry.Number).Order());
        }
    }

    [Fact]
    public void Causal_past_and_future_are_disjoint()
    {
        var order = FlowCausalOrder.FromEntries(Harness.Main.ReadLog(1, 200));
        Assert.All(Enumerable.Range(1, 200), number => Assert.Empty(order.GetCausalPast(number).Intersect(order.GetCausalFuture(number))));
        Assert.Empty(order.GetCausalPast(5_000));
        Assert.Empty(order.GetCausalFuture(0));
    }

    [Fact]
    public void Selecting_a_message_highlights_only_its_causal_past_and_future()
    {
        InjectFaults();
        var window = FlowLogWindow.Read(Harness.Main, Harness.Main.LastEvent, 200, false);
        var facts = FlowDataBuilder.Build(window.InitialSnapshot, window.Entries, Snapshot.Now, false);
        var selected = facts.Messages.First(message => message.State == FlowMessageState.Delivered && message.SentEvent > 0);
        var marked = FlowCausalCones.MarkRelations(facts, new Selection { Message = selected.Number });

        Assert.Equal(FlowRelation.Selected, marked.Messages.Single(message => message.Number == selected.Number).Relation);
        var (past, future) = (facts.CausalOrder.GetCausalPast(selected.SentEvent), facts.CausalOrder.GetCausalFuture(selected.EndEvent));
        Assert.All(marked.Marks, mark => Assert.Equal(
            past.Contains(mark.Event) ? FlowRelation.Past : future.Contains(mark.Event) ? FlowRelation.Future : FlowRelation.None, mark.Relation));
        Assert.Contains(marked.Marks, mark => mark.Relation == FlowRelation.Future);
        Assert.All(FlowCausalCones.MarkRelations(facts, Selection.None).Messages, message => Assert.Equal(FlowRelation.None, message.Relation));
    }

    /// <summary>
    /// Computes each event's causal past by recursively following its cause and the previous event on its node.
    /// </summary>
    private static Dictionary<long, HashSet<long>> ComputeCausalPastNaively(IReadOnlyList<LogEntry> entries)
    {
        var past = new Dictionary<long, HashSet<long>>();
        foreach (var entry in entries)
        {
            var before = entries.LastOrDefault(other => other.Number < entry.Number && other.Node is not null && other.Node == entry.Node)?.Number ?? 0;
            past[entry.Number] = [.. new[] { entry.Cause, before }.Where(number => number > 0).SelectMany(number => past[number].Append(number))];
        }

        return past;
    }
}
