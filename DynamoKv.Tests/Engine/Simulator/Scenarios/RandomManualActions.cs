using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Tests.Scenarios;

/// <summary>Simulates a user who applies a seeded random sequence of actions to a run.</summary>
internal static class RandomManualActions
{
    private static readonly NodeId NodeA = new("A");
    private static readonly NodeId NodeB = new("B");
    private static readonly NodeId NodeC = new("C");
    private static readonly NodeId NodeF = new("F");
    private static readonly Key Key = Key.Of("cart:\"ann\" #1");
    private static readonly CausalContext SampleContext = new(VectorClock.Empty, NodeB);

    /// <summary>Sample actions that cover every action type and its optional fields.</summary>
    public static ImmutableArray<ScenarioAction> SampleActions { get; } =
    [
        CreateRequestAction(new ClientRequest.Put(PlaceholderOperationId, Key, RequestOptions.None, WriteContent.Text("milk: yes, 'no' #"), null, false)),
        CreateRequestAction(new ClientRequest.Put(
            PlaceholderOperationId, Key, new RequestOptions(1, 2, 1, 2, TimeSpan.FromMilliseconds(120.5), false),
            new WriteContent(new byte[] { 0, 255, 128 }, "application/x") { TimeToLive = TimeSpan.FromSeconds(90), Metadata = "{\"x\":1}" }, SampleContext, false)),
        CreateRequestAction(new ClientRequest.Put(PlaceholderOperationId, Key, RequestOptions.None, WriteContent.Text(""), null, true), "ann"),
        CreateRequestAction(new ClientRequest.Get(PlaceholderOperationId, Key, new RequestOptions(Read: 1, IsSloppy: true))),
        CreateRequestAction(new ClientRequest.Delete(PlaceholderOperationId, Key, RequestOptions.None, null)),
        CreateRequestAction(new ClientRequest.Delete(PlaceholderOperationId, Key, RequestOptions.None, SampleContext)
        {
            Metadata = new ImportOrigin(1.5, 2, null).ToMetadata(),
        }),
        new CrashAction(NodeB, CrashLoss.Disk), new RestartAction(NodeB), new CrashAction(NodeC, CrashLoss.Unsynced),
        new RestartAction(NodeC), new CrashAction(NodeA, CrashLoss.Memory), new RestartAction(NodeA),
        new PauseAction(NodeC), new ResumeAction(NodeC),
        new PartitionAction("p one", [[NodeA, NodeB], [NodeC]]), new HealAction("p one"), new CutAction("c1", NodeA, [NodeB, NodeC]),
        new CutsAction("m1", "a ring of majorities", [new LinkBarrier([NodeA], [NodeB, NodeC]), new LinkBarrier([NodeB], [NodeC])]),
        new LinkAction("l1", NodeA, null, Latency.Lognormal(TimeSpan.FromMilliseconds(3), 0.4), 0.1, 0.02),
        new LinkAction("l2", null, NodeB, Latency.Constant(TimeSpan.Zero), 1, 0),
        new SlowDiskAction("d1", NodeB, Latency.Pareto(TimeSpan.FromMilliseconds(1), 2.5, TimeSpan.FromMilliseconds(200))), new FullDiskAction("d2", NodeC), new HealAction("d2"),
        new SlowNodeAction("s1", NodeC, Latency.Constant(TimeSpan.FromMilliseconds(3))), new HealAction("s1"), new ClientCutAction("u1", [], [NodeA]), new HealAction("u1"),
        new FailCommitAction(NodeB), new BitFlipAction(NodeA, Key), new ClockAction("k1", NodeC, TimeSpan.FromSeconds(-5), 200.5),
        new DeliverMessageAction(40), new DropMessageAction(60), new DelayMessageAction(80, TimeSpan.FromMilliseconds(12.5)), new DuplicateMessageAction(100),
        CreatePlannedFault("w one", FaultStart.Now.Instance, new PlannedAction.ShapedPartition(PartitionShape.Halves), 300),
        CreatePlannedFault("w2", FaultStart.Now.Instance, new PlannedAction.Crash(new NodeSelector.Random(2), CrashLoss.Memory), 400), new HealAction("w2"),
        CreatePlannedFault(
            "w3", new FaultStart.On(new EventFilter("operation.answered", Nth: 2), TimeSpan.FromMilliseconds(1)),
            new PlannedAction.Pause(new NodeSelector.OfEvent()), 200),
        CreatePlannedFault("w4", new FaultStart.Every(Latency.Exponential(TimeSpan.FromMilliseconds(200)), Instant.Zero, Instant.After(TimeSpan.FromSeconds(20))),
            new PlannedAction.Link(new NodeSelector.Primary(Key), null, Latency.Lognormal(TimeSpan.FromMilliseconds(3), 0.4)), 100), new HealAction("w4"),
        CreatePlannedFault("w5", FaultStart.Now.Instance, new PlannedAction.BitFlip(new NodeSelector.All())),
        CreatePlannedFault("w6", FaultStart.Now.Instance, new PlannedAction.ShapedPartition(PartitionShape.SwizzleClog), 900), new HealAction("w6"),
        CreatePlannedFault("w7", FaultStart.Now.Instance, new PlannedAction.Do(new JoinAction(new NodeId("H"), 8))),
        CreatePlannedFault("w8", new FaultStart.At(Instant.After(TimeSpan.FromSeconds(3))), new PlannedAction.FullDisk(new NodeSelector.AllExcept([new NodeSelector.One(NodeA)]))),
        new PlanFaultAction(
            new PlannedFault("w9", FaultStart.Now.Instance, new PlannedAction.Crash(new NodeSelector.All(), CrashLoss.Unsynced), TimeSpan.FromMilliseconds(100))
            { InTurn = TimeSpan.FromMilliseconds(50) }),
        new HealAction("w9"),
        new StartNodeAction(NodeF), new JoinAction(NodeF, 8, "r1"), new JoinAction(new NodeId("G"), 16), new LeaveAction(NodeB),
        new CommandAction(NodeA, new NodeCommand.StageJoin(0, NodeF, "sim:F", 8, "r1")), new CommandAction(NodeA, new NodeCommand.StageLeave(0, NodeC)),
        new CommandAction(NodeA, new NodeCommand.StageQuorum(0, new Quorum(2, 2, 1, 1))),
        new CommandAction(NodeA, new NodeCommand.ForgetMember(0, NodeC, By: null)),
        new CommandAction(NodeA, new NodeCommand.ForgetMember(0, NodeC, new NodeCommand.StageJoin(0, NodeF, "sim:F", 8, "r1"))),
        new CommandAction(NodeA, new NodeCommand.ShowPlan(0)), new CommandAction(NodeA, new NodeCommand.ClearPlan(0)), new CommandAction(NodeA, new NodeCommand.CommitPlan(0)),
        new CommandAction(NodeA, new NodeCommand.DeliverHints(0, null)),
        new CommandAction(NodeA, new NodeCommand.DeliverHints(0, NodeB)),
        new CommandAction(NodeA, new NodeCommand.ReapNow(0)),
        new CommandAction(NodeA, new NodeCommand.PauseTransfers(0)), new CommandAction(NodeA, new NodeCommand.ResumeTransfers(0)),
        new CommandAction(NodeA, new NodeCommand.ExchangeWith(0, NodeB, true, SyncMode.Pull)), new CommandAction(NodeA, new NodeCommand.ExchangeWith(0, NodeC)),
        new CommandAction(NodeA, new NodeCommand.Compare(0, NodeB)),
        new CommandAction(NodeA, new NodeCommand.PauseAntiEntropy(0)),
        new CommandAction(NodeA, new NodeCommand.ResumeAntiEntropy(0)),
    ];

    private static OperationId PlaceholderOperationId => new(NodeA, 0);

    /// <summary>
    /// Alternates between advancing the run by a random amount and applying a random action. Actions that are invalid
    /// in the current state are skipped.
    /// </summary>
    public static void ApplyTo(SimulationRun run, ulong seed, int attempts)
    {
        var random = new DeterministicRandom(seed);
        for (var attempt = 0; attempt < attempts; attempt++)
        {
            if (random.NextInt32(2) == 0)
            {
                run.RunUntil(run.Now + TimeSpan.FromMilliseconds(random.NextInt32(400)));
            }

            for (var step = random.NextInt32(30); step > 0; step--)
            {
                run.Step();
            }

            var action = AssignNextId(run, SampleActions[random.NextInt32(SampleActions.Length)]);
            if (action is not null && run.Validate(action) is null)
            {
                run.Apply(action);
            }
        }
    }

    private static PlanFaultAction CreatePlannedFault(string name, FaultStart start, PlannedAction action, double? milliseconds = null) =>
        new(new PlannedFault(name, start, action, milliseconds is { } duration ? TimeSpan.FromMilliseconds(duration) : null));

    private static RequestAction CreateRequestAction(ClientRequest request, string? client = null) => new(request.Operation.Entry, request, client);

    private static ScenarioAction? AssignNextId(SimulationRun run, ScenarioAction action) => action switch
    {
        RequestAction request => request with { Request = request.Request with { Operation = run.NextOperation(request.Via) } },
        CommandAction command => command with { Command = command.Command with { Number = run.NextCommand } },
        _ => action,
    };
}
