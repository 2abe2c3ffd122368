using DynamoKv.Engine.Checking;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Delivers administrative commands to nodes and buffers the responses.</summary>
internal sealed class CommandRouter(SimulationWorld world)
{
    private readonly List<OperatorDecision> _decisions = [];
    private List<CommandAnswer> _responses = [];
    private long _lastCommandNumber;

    public long NextCommandNumber => _lastCommandNumber + 1;

    /// <summary>The data that accepted commands have given up, in order.</summary>
    public IReadOnlyList<OperatorDecision> Decisions => _decisions;

    public void Submit(CommandAction action)
    {
        _lastCommandNumber = Math.Max(_lastCommandNumber, action.Command.Number);
        world.GetProcess(action.Node).Receive(NodeInput.CommandReceived(action.Command), 0);
    }

    /// <summary>Records what a command gives up, just after a node has accepted it.</summary>
    public void OnAccepted(NodeCommand command, NodeScope node)
    {
        if (command is NodeCommand.ForgetMember forget)
        {
            _decisions.Add(new OperatorDecision(forget.Node, IsForgotten: true));
        }
        else if (command is NodeCommand.CommitPlan && node.Placement is { Next: { } next } placement)
        {
            _decisions.AddRange(
                from member in placement.Current.Members
                where !next.HasMember(member.Id) && node.IsPresumedLost(member.Id)
                select new OperatorDecision(member.Id, IsForgotten: false));
        }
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
