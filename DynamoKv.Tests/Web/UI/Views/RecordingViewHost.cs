using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Views;

/// <summary>A fake view host that records every call and returns configurable responses.</summary>
internal sealed class RecordingViewHost : IViewHost
{
    public List<Selection> Selections { get; } = [];

    public List<long> SeekTargets { get; } = [];

    public List<ScenarioAction> Actions { get; } = [];

    public List<(NodeId? Via, ClientRequest Request)> Requests { get; } = [];

    public List<(NodeId Node, NodeCommand Command)> Commands { get; } = [];

    public Func<ClientRequest, Task<ClientResponse?>> RequestHandler { get; set; } = _ => Task.FromResult<ClientResponse?>(null);

    /// <summary>
    /// The callback that handles faults. The default does nothing, as if the cluster had rejected the fault.
    /// </summary>
    public Action<ScenarioAction> FaultHandler { get; set; } = _ => { };

    public void Select(Selection selection) => Selections.Add(selection);

    public void Seek(long eventNumber) => SeekTargets.Add(eventNumber);

    public void ApplyAction(ScenarioAction action) => Actions.Add(action);

    public Task ApplyFaultActionAsync(ScenarioAction action)
    {
        Actions.Add(action);
        FaultHandler(action);
        return Task.CompletedTask;
    }

    public Task<ClientResponse?> SendRequestAsync(NodeId? via, ClientRequest request)
    {
        var named = request with { Operation = new OperationId(via ?? new NodeId("A"), 10_000 + Requests.Count) };
        Requests.Add((via, named));
        return RequestHandler(named);
    }

    public Task<bool> SendCommandAsync(NodeId node, NodeCommand command)
    {
        Commands.Add((node, command with { Number = 1 }));
        return Task.FromResult(true);
    }

    public string GetEventUrl(long eventNumber) => FormattableString.Invariant($"/lab/main?e={eventNumber}");

    public void ToggleSpacing()
    {
    }
}
