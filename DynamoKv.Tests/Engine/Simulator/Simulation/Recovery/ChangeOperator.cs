namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Sends the commands of a <see cref="ChangeCase"/>, and repeats one only if it was refused.</summary>
internal sealed class ChangeOperator(SimulationRun run, ChangeCase plan)
{
    public const int Tokens = 4;

    public bool HasCommitted { get; private set; }

    public bool HasForgotten { get; private set; }

    /// <summary>The reason for which the last command was refused, or null if it was accepted.</summary>
    public string? Refusal { get; private set; }

    /// <summary>Called with the receiving member, just before a command that changes the membership.</summary>
    public Action<NodeId, NodeCommand>? Committing { get; init; }

    /// <summary>Starts the procedure through a running member, which is outside the fault if possible.</summary>
    public void TryCommit()
    {
        var members = plan.Staying.AddRange(plan.IsRemoval ? [] : plan.Leaving).Where(IsRunning);
        if (members.OrderBy(plan.Targets.Contains).ToList() is not [var via, ..])
        {
            return;
        }

        HasCommitted = GetCommands().All(command => Send(via, command));
        if (!HasCommitted)
        {
            run.ExecuteCommand(via, new NodeCommand.ClearPlan(default), 0);
        }
    }

    /// <summary>Forgets the lost machine, unless the change has already removed it.</summary>
    public void TryForget()
    {
        var (lost, via) = (plan.Targets[0], plan.GetNodes(plan.ForgetVia!.Value).Except(plan.Targets).First());
        HasForgotten = (HasCommitted && run.Nodes.All(node => run.Inspect(node)?.Placement?.HasMember(lost) != true))
            || (IsRunning(via) && Send(via, new NodeCommand.ForgetMember(default, lost, By: null)));
    }

    private IEnumerable<NodeCommand> GetCommands()
    {
        var joins = plan.Joining.Select(node => new NodeCommand.StageJoin(default, node, "", Tokens, null));
        return plan.IsRemoval ? [new NodeCommand.ForgetMember(default, plan.Leaving[0], joins.FirstOrDefault())] :
        [
            .. joins,
            .. plan.Leaving.Select(node => new NodeCommand.StageLeave(default, node)),
            .. plan.NextQuorum == plan.Quorum ? [] : new[] { new NodeCommand.StageQuorum(default, plan.NextQuorum) },
            new NodeCommand.CommitPlan(default),
        ];
    }

    private bool Send(NodeId via, NodeCommand command)
    {
        if (command is NodeCommand.CommitPlan or NodeCommand.ForgetMember)
        {
            Committing?.Invoke(via, command);
        }

        Refusal = (run.ExecuteCommand(via, command, 0) as CommandAnswer.Refused)?.Reason;
        return Refusal is null;
    }

    private bool IsRunning(NodeId node) => run.IsUp(node) && !run.IsPaused(node);
}
