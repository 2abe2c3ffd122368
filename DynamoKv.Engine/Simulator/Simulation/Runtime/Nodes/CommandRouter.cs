namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Delivers administrative commands to nodes and buffers the responses.</summary>
internal sealed class CommandRouter(SimulationWorld world)
{
    private List<CommandAnswer> _responses = [];
    private long _lastCommandNumber;

    public long NextCommandNumber => _lastCommandNumber + 1;

    public void Submit(CommandAction action)
    {
        _lastCommandNumber = Math.Max(_lastCommandNumber, action.Command.Number);
        world.GetProcess(action.Node).Receive(NodeInput.CommandReceived(action.Command), 0);
    }

    public void OnResponse(NodeId node, CommandAnswer response) => _responses.Add(response);

    /// <summary>Returns and clears the buffered responses, in arrival order.</summary>
    public IReadOnlyList<CommandAnswer> DrainResponses()
    {
        var taken = _responses;
        _responses = [];
        return taken;
    }
}
