// Tests that the data for the space-time diagram agrees with the cluster snapshot.
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Tests.UI.Views.Flow;

public sealed class FlowDataBuilderTests : FlowViewTestBase
{
    [Slow]
    [Fact]
    public void The_flow_model_matches_the_snapshot_at_any_event()
    {
        InjectFaults();
        foreach (var eventNumber in SampleEventNumbers(200))
        {
            var facts = BuildDataAt(eventNumber, 60, isBackgroundShown: true);
            var snapshot = Harness.Main.SnapshotAt(eventNumber);
            Assert.Equal(eventNumber, facts.LastEvent);
            Assert.Equal(snapshot.Nodes.Keys, facts.Nodes);
            Assert.Equal(
                snapshot.InFlight.Values.Select(message => (message.Number, message.Sender, message.Receiver, message.SentAt, message.ArrivesAt)),
                facts.Messages.Where(message => message is { State: FlowMessageState.InFlight, ArrivesAt: not null })
                    .Select(message => (message.Number, message.Sender, message.Receiver, message.SentAt, message.ArrivesAt)));
            // A lost message briefly appears in flight, because the drop is logged one event after the send.
            Assert.All(facts.Messages.Where(message => message is { State: FlowMessageState.InFlight, ArrivesAt: null }), message => Assert.Equal(eventNumber, message.SentEvent));
            Assert.Equal(snapshot.Faults.Keys, facts.FaultBands.Where(band => band.To is null).Select(band => band.Fault).Order(StringComparer.Ordinal));
            Assert.Equal(
                snapshot.Nodes.Values.Where(node => node.Condition is NodeCondition.Down or NodeCondition.Paused).Select(node => node.Id),
                facts.Spans.Where(span => span.To is null).Select(span => span.Node).Order());
            Assert.Equal(
                snapshot.Operations.Where(operation => operation.State == OperationState.Running).Select(operation => operation.Id).ToHashSet(),
                facts.OperationBars.Where(bar => bar is { To: null, State: OperationState.Running }).Select(bar => bar.Operation).ToHashSet());
        }
    }

    [Fact]
    public void A_response_is_attributed_to_its_client_even_if_the_request_is_out_of_view()
    {
        var run = Harness.Runs.Create(ScenarioReader.Require("dynamokv: 1\nname: asked\nuntil: 9s\nworkload: { clients: 2, rate: { open: 5/s } }\n"), seed: 3);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(5)), TestContext.Current.CancellationToken);
        var log = run.ReadLog(1, (int)run.LastEvent);
        var responseEvent = log.Last(entry => entry.What is WorldEvent.ClientHeard);
        var (client, operation) = responseEvent.What is WorldEvent.ClientHeard { Client: var name, Operation: var operationId } ? (name, operationId) : default;
        var entered = log.First(entry => entry.What is TraceEvent.RequestEntered { Request: var request } && request.Operation == operation);

        var window = log.Where(entry => entry.Number > entered.Number && entry.Number <= responseEvent.Number).ToArray();
        var bar = Assert.Single(
            FlowDataBuilder.Build(
                run.SnapshotAt(entered.Number), window, responseEvent.At, isBackgroundShown: false).OperationBars,
            bar => bar.Operation == operation);

        Assert.Equal((client, responseEvent.At), (bar.Client, bar.To));
    }

    [Fact]
    public void The_diagram_contains_only_the_newest_messages()
    {
        InjectFaults();
        foreach (var eventNumber in SampleEventNumbers(10))
        {
            var sent = Harness.Main.ReadLog(1, (int)eventNumber).Where(entry => entry.What is WorldEvent.MessageSent).ToArray();
            var window = FlowLogWindow.Read(Harness.Main, eventNumber, 40, isBackgroundShown: true);
            Assert.Equal(sent.TakeLast(40).Select(entry => entry.Number), window.Entries.Where(entry => entry.What is WorldEvent.MessageSent).Select(entry => entry.Number));
            Assert.Equal(sent.Length > 40, window.HasOlderEntries);
        }
    }

    [Fact]
    public void Hidden_background_messages_are_counted()
    {
        InjectFaults();
        var eventNumber = Harness.Main.LastEvent;
        var (folded, all) = (BuildDataAt(eventNumber, 10_000, false), BuildDataAt(eventNumber, 10_000, true));
        Assert.True(folded.HiddenMessageCount > 0);
        Assert.Equal(all.Messages.Length, folded.Messages.Length + folded.HiddenMessageCount);
        Assert.DoesNotContain(folded.Messages, message => message.IsBackground);
    }

    [Fact]
    public void Records_the_outcome_of_each_message()
    {
        InjectFaults();
        var facts = BuildDataAt(Harness.Main.LastEvent, 10_000, true);
        Assert.Contains(facts.Messages, message => message is { State: FlowMessageState.Dropped, DropReason: DropReason.Partition });
        Assert.Contains(facts.Messages, message => message is { State: FlowMessageState.Dropped, DropReason: DropReason.ReceiverDown });
        Assert.Contains(facts.Messages, message => message.OriginalNumber is not null);
        Assert.Contains(facts.OperationBars, bar => bar.State == OperationState.Succeeded && bar.To > bar.From);
    }

    private FlowDiagramData BuildDataAt(long eventNumber, int messages, bool isBackgroundShown)
    {
        var window = FlowLogWindow.Read(Harness.Main, eventNumber, messages, isBackgroundShown);
        return FlowDataBuilder.Build(window.InitialSnapshot, window.Entries, Harness.Main.SnapshotAt(eventNumber).Now, isBackgroundShown);
    }
}
