using Bunit;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Views.Flow;

/// <summary>A base class for flow view tests, with a helper that injects node and network faults.</summary>
public abstract class FlowViewTestBase : ComponentTestBase
{
    /// <summary>Returns a repeatable random sample of event numbers, followed by the last event.</summary>
    private protected IEnumerable<long> SampleEventNumbers(int count)
    {
        var random = new DeterministicRandom(11);
        return [.. Enumerable.Range(0, count).Select(_ => 1 + (long)random.NextInt32((int)Harness.Main.LastEvent)), Harness.Main.LastEvent];
    }

    private protected void InjectFaults()
    {
        var controls = Harness.Controls;
        controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(10);
        controls.Apply(new PartitionAction("halves", [[new NodeId("A"), new NodeId("B")], [new NodeId("D"), new NodeId("E")]]));
        AdvanceTicks(15);
        controls.Apply(new RestartAction(new NodeId("C")));
        controls.Apply(new PauseAction(new NodeId("E")));
        AdvanceTicks(10);
        controls.Apply(new HealAction("halves"));
        controls.Apply(new ResumeAction(new NodeId("E")));
        AdvanceTicks(10);
        foreach (var message in Harness.Main.Current.Head.InFlight.Keys.Take(1))
        {
            controls.Apply(new DuplicateMessageAction(message));
            controls.Apply(new DelayMessageAction(message, DelayMessageAction.UsualDelay));
        }

        controls.Apply(new PauseAction(new NodeId("B")));
        AdvanceTicks(5);
    }

    private protected ViewContext CreateContextAt(long eventNumber, Selection? selection = null)
    {
        using var viewer = new RunViewer(Harness.Main, Harness.Time, eventNumber);
        return new ViewContext(Harness.Main, viewer.State, selection ?? Selection.None, new RecordingFlowHost());
    }

    /// <summary>A fake view host that records the actions and selection it receives.</summary>
    private protected sealed class RecordingFlowHost : IViewHost
    {
        public List<ScenarioAction> Actions { get; } = [];

        public Selection? LastSelection { get; private set; }

        public void Select(Selection selection) => LastSelection = selection;

        public void Seek(long eventNumber)
        {
        }

        public void ApplyAction(ScenarioAction action) => Actions.Add(action);

        public Task ApplyFaultActionAsync(ScenarioAction action)
        {
            Actions.Add(action);
            return Task.CompletedTask;
        }

        public Task<ClientResponse?> SendRequestAsync(NodeId? via, ClientRequest request) =>
            Task.FromResult<ClientResponse?>(null);

        public Task<bool> SendCommandAsync(NodeId node, NodeCommand command) => Task.FromResult(false);

        public void ToggleSpacing()
        {
        }

        public string GetEventUrl(long eventNumber) => $"?e={eventNumber}";
    }
}
