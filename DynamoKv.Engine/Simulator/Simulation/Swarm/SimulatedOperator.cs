namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Carries out the manual's procedures during a run, one after another. Like a person, it repeats a command until the
/// cluster accepts it, and waits where the manual says to wait.
/// </summary>
/// <remarks>Each iterator yields what the operator is waiting for. The run advances before it continues.</remarks>
internal sealed class SimulatedOperator(SimulationRun run, ImmutableArray<Procedure> procedures)
{
    private const string SnapshotName = "snapshot";

    private readonly SwarmRandom _random = new(new DeterministicRandom(run.Scenario.Seed).Stream("operator"));

    /// <summary>The member that the procedures apply to. Only the operator stops it.</summary>
    private readonly RingMember _subject = run.Scenario.Members[^1];

    /// <summary>The quorums of a long run. Each has R + W &gt; N, and survives the loss of one disk.</summary>
    public static ImmutableArray<Quorum> Quorums { get; } =
        [new(3, 2, 2), new(3, 2, 2), new(3, 2, 2), new(3, 1, 3), new(2, 1, 2), new(4, 3, 2)];

    private NodeId Subject => _subject.Id;

    private bool IsSubjectMember => run.Ring.HasMember(Subject);

    public IEnumerable<string> Work()
    {
        var steps = Pause(300, 900);
        if (procedures.Contains(Procedure.RestoreSnapshot))
        {
            steps = steps.Concat(Do(new RollbackAction(SnapshotName, Subject)));
        }

        return steps.Concat(procedures.SelectMany(procedure => CarryOut(procedure).Concat(WaitUntilHealthy())));
    }

    private IEnumerable<string> CarryOut(Procedure procedure) => procedure switch
    {
        Procedure.Leave => Leave(),
        Procedure.Forget => _random.NextBool(0.3) ? ForgetIsolated() : Forget(PickLoss(), replacement: null),
        Procedure.Replace => Replace(),
        Procedure.RejoinWithOldDisk => Remove(CrashLoss.Unsynced).Concat(Pause(200, 2500)).Concat(Rejoin()),
        Procedure.RejoinWithEmptyDisk => Remove(CrashLoss.Disk).Concat(Pause(200, 1500)).Concat(Rejoin()),
        Procedure.Rebuild => Restart(CrashLoss.Disk),
        Procedure.ChangeQuorum => ChangeQuorum(),
        Procedure.RestoreSnapshot => Pause(500, 2000).Concat(Do(new HealAction(SnapshotName))),
        _ => throw new ArgumentOutOfRangeException(nameof(procedure), procedure, "The procedure is unknown."),
    };

    private IEnumerable<string> Remove(CrashLoss loss) => _random.NextBelow(5) switch
    {
        0 or 1 => Forget(loss, replacement: null),
        2 => ForgetIsolated().Concat(Stop(loss)),
        _ => Leave().Concat(Stop(loss)),
    };

    private IEnumerable<string> Leave()
    {
        if (run.Ring.Members.Length <= run.Quorum.N)
        {
            return ForgetIsolated(); // The cluster refuses a leave that would leave fewer than N members.
        }

        var leave = new NodeCommand.StageLeave(0, Subject);
        var interruption = _random.NextBool(0.3)
            ? Repeat("the leave to begin", HasLeaveBegun, () => Commit(leave)).Concat(Restart(CrashLoss.Unsynced))
            : [];
        return interruption.Concat(Repeat($"{Subject} to leave", () => !IsSubjectMember, () => Commit(leave)));
    }

    private IEnumerable<string> Forget(CrashLoss loss, NodeCommand.StageJoin? replacement) =>
        Stop(loss).Concat(RemoveAsLost(replacement));

    // The subject keeps running behind a partition, and keeps receiving requests.
    private IEnumerable<string> ForgetIsolated()
    {
        var isolation = new PartitionAction("isolation", [[Subject], run.Nodes.Remove(Subject)]);
        return Do(isolation)
            .Concat(RemoveAsLost(replacement: null))
            .Concat(Pause(0, 1500))
            .Concat(Do(new HealAction(isolation.Fault)))
            .Concat(Pause(0, 500));
    }

    private IEnumerable<string> RemoveAsLost(NodeCommand.StageJoin? replacement) => Repeat(
        $"{Subject} to be forgotten",
        () => !IsSubjectMember,
        () => Send(new NodeCommand.ClearPlan(0), new NodeCommand.ForgetMember(0, Subject, replacement)));

    private IEnumerable<string> Replace()
    {
        var join = new NodeCommand.StageJoin(0, new NodeId("x1"), "", _subject.Tokens, null);
        return Do(new StartNodeAction(join.Node)).Concat(Forget(PickLoss(), join));
    }

    // In some runs, the node is added while it is stopped, so it never sees itself as a former member.
    private IEnumerable<string> Rejoin()
    {
        var join = new NodeCommand.StageJoin(0, Subject, "", _subject.Tokens, null);
        var preparation = _random.NextBool(0.5)
            ? Start()
            : Repeat($"the join of {Subject} to begin", IsSubjectJoining, () => Commit(join)).Concat(Start());
        return preparation.Concat(Repeat($"{Subject} to rejoin", () => IsSubjectMember, () => Commit(join)));
    }

    private IEnumerable<string> ChangeQuorum()
    {
        var quorum = _random.Pick([.. Quorums.Where(one => one.N != run.Quorum.N)]);
        var change = new NodeCommand.StageQuorum(0, quorum);
        return Repeat($"N = {quorum.N}", () => run.Quorum == quorum, () => Commit(change));
    }

    private IEnumerable<string> Stop(CrashLoss loss) => Do(new CrashAction(Subject, loss));

    private IEnumerable<string> Start() => Do(new RestartAction(Subject));

    private IEnumerable<string> Restart(CrashLoss loss) => Stop(loss).Concat(Pause(0, 1500)).Concat(Start());

    // This is what "admin wait" does.
    private IEnumerable<string> WaitUntilHealthy() => Pause(300, 400).Concat(
        Repeat("every member to be healthy", () => run.Ring.Members.All(member => IsHealthy(member.Id)), () => { }));

    private bool IsHealthy(NodeId member) =>
        run.Inspect(member) is { IsRebuilding: false, Placement.Next: null } && !run.IsAuditing(member);

    private bool IsSubjectJoining() => run.PlacementAt(run.Log.Count).HasMember(Subject);

    private bool HasLeaveBegun() => !IsSubjectMember || run.PlacementAt(run.Log.Count).Next is not null;

    private CrashLoss PickLoss() => _random.NextBool(0.5) ? CrashLoss.Disk : CrashLoss.Unsynced;

    private void Commit(NodeCommand change) =>
        Send(new NodeCommand.ClearPlan(0), change, new NodeCommand.CommitPlan(0));

    // One member receives every command, so two changes cannot start at the same time.
    private void Send(params NodeCommand[] commands)
    {
        foreach (var command in commands)
        {
            TryApply(new CommandAction(run.Scenario.Members[0].Id, command));
        }
    }

    private void TryApply(ScenarioAction action)
    {
        if (run.Validate(action) is null)
        {
            run.Apply(action);
        }
    }

    private IEnumerable<string> Do(ScenarioAction action)
    {
        run.Apply(action);
        yield return action.ToScenarioLine();
    }

    private IEnumerable<string> Pause(int minMilliseconds, int maxMilliseconds)
    {
        var end = run.Now + _random.NextMilliseconds(minMilliseconds, maxMilliseconds);
        while (run.Now < end)
        {
            yield return "time to pass";
        }
    }

    private static IEnumerable<string> Repeat(string goal, Func<bool> isReached, Action attempt)
    {
        while (!isReached())
        {
            attempt();
            yield return goal;
        }
    }
}
