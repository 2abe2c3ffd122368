using System.Runtime.CompilerServices;
using DynamoKv.Engine.Checking;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Delivers administrative commands to nodes and buffers the responses.</summary>
internal sealed class CommandRouter(SimulationWorld world)
{
    private const int MaxRefusals = 20;

    private readonly List<OperatorDecision> _decisions = [];
    private readonly List<(NodeId Node, NodeCommand Command, string Reason)> _refusals = [];

    // The simulator's own commands. Their senders repeat them, or report the refusal in their own terms.
    private readonly ConditionalWeakTable<NodeCommand, object?> _repeatedCommands = [];
    private List<CommandAnswer> _responses = [];
    private long _lastCommandNumber;

    public long NextCommandNumber => _lastCommandNumber + 1;

    /// <summary>The data that accepted commands have given up, in order.</summary>
    public IReadOnlyList<OperatorDecision> Decisions => _decisions;

    /// <summary>The first commands of the scenario or the user that were refused.</summary>
    public IReadOnlyList<(NodeId Node, NodeCommand Command, string Reason)> Refusals => _refusals;

    /// <summary>Submits a command whose refusal is left out of <see cref="Refusals"/>.</summary>
    public void SubmitAttempt(CommandAction action)
    {
        _repeatedCommands.AddOrUpdate(action.Command, null);
        Submit(action);
    }

    public void Submit(CommandAction action)
    {
        _lastCommandNumber = Math.Max(_lastCommandNumber, action.Command.Number);
        world.GetProcess(action.Node).Receive(NodeInput.CommandReceived(action.Command), 0);
    }

    /// <summary>Records the outcome of a command, just after a node has handled it.</summary>
    public void OnHandled(NodeCommand command, CommandAnswer? answer, NodeScope node)
    {
        if (answer is CommandAnswer.Done)
        {
            RecordDecisions(command, node);
        }
        else if (answer is CommandAnswer.Refused refused && _refusals.Count < MaxRefusals
            && !_repeatedCommands.TryGetValue(command, out _))
        {
            _refusals.Add((node.Self, command, refused.Reason));
        }
    }

    private void RecordDecisions(NodeCommand command, NodeScope node)
    {
        if (command is NodeCommand.ForgetMember forget)
        {
            _decisions.Add(new OperatorDecision(forget.Node, IsForgotten: true));
        }
        else if (command is NodeCommand.CommitPlan commit && node.Placement is { Next: { } next } placement)
        {
            _decisions.AddRange(
                from member in placement.Current.Members
                where !next.HasMember(member.Id) && node.IsPresumedLost(member.Id) && commit.MayGiveUp(member.Id)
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
