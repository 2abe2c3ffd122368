// Tests how manual actions are formatted, validated and applied to a run.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class ScenarioActionTests
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId C = new("C");
    private static readonly NodeId UnknownNode = new("Z");

    public static TheoryData<ScenarioAction, string> FormattedActions => new()
    {
        { new CrashAction(C, CrashLoss.Memory), "crash: { node: C, lose: memory }" },
        { new RestartAction(C), "restart: { node: C }" },
        { new PauseAction(C), "pause: { node: C }" },
        { new ResumeAction(C), "resume: { node: C }" },
        { new PartitionAction("p1", [[A], [C, UnknownNode]]), "id: p1, partition: { groups: [[A], [C, Z]] }" },
        { new CutAction("c1", A, [C]), "id: c1, cut: { from: A, to: [C] }" },
        {
            new LinkAction("l1", A, null, Latency.Constant(Ms(300)), 0.05, 0.02),
            "id: l1, link: { from: A, delay: { dist: constant, value: 300ms }, loss: 0.05, duplicate: 0.02 }"
        },
        { new SlowDiskAction("d1", C, Latency.Constant(Ms(50))), "id: d1, disk: { node: C, slow: { dist: constant, value: 50ms } }" },
        { new FullDiskAction("d2", C), "id: d2, disk: { node: C, full: true }" },
        { new SlowNodeAction("s1", C, Latency.Constant(Ms(50))), "id: s1, slow: { node: C, by: { dist: constant, value: 50ms } }" },
        { new ClientCutAction("u1", ["ann"], [A, C], IsOfAnswers: true), "id: u1, client_cut: { clients: [ann], nodes: [A, C], answers: true }" },
        { new FailCommitAction(C), "id: fail-commit-C, disk: { node: C, fail_commit: true }" },
        { new HealAction("p1"), "heal: { fault: p1 }" },
        { CreatePutAction("milk"), "put: { key: \"cart:alice\", value: milk, via: A }" },
        { CreatePutAction("yes"), "put: { key: \"cart:alice\", value: \"yes\", via: A }" },
        {
            new RequestAction(A, new ClientRequest.Get(new OperationId(A, 1), CartKey, new RequestOptions(Read: 1, Timeout: Ms(250)))),
            "get: { key: \"cart:alice\", via: A, r: 1, timeout: 250ms }"
        },
        { new RequestAction(A, new ClientRequest.Delete(new OperationId(A, 1), Key.Of("b"), RequestOptions.None, null)), "delete: { key: b, via: A }" },
    };

    [Theory]
    [MemberData(nameof(FormattedActions))]
    public void Each_action_is_formatted_in_scenario_syntax(ScenarioAction action, string line) =>
        Assert.Equal(line, action.ToScenarioLine());

    public static TheoryData<ScenarioAction, string> InvalidActions => new()
    {
        { new CrashAction(UnknownNode, CrashLoss.Memory), "node 'Z'" },
        { new RestartAction(A), "restart node A" },
        { new ResumeAction(A), "resume node A" },
        { new HealAction("p9"), "heal fault 'p9'" },
        { new CrashAction(C, CrashLoss.Memory), "crash node C" },
        { new PauseAction(C), "pause node C" },
        { new RequestAction(C, new ClientRequest.Get(new OperationId(C, 1), CartKey, RequestOptions.None)), "C is down" },
        { new RequestAction(A, new ClientRequest.Get(new OperationId(C, 1), CartKey, RequestOptions.None)), "C#1 must start with A" },
        { new RequestAction(A, new ClientRequest.Get(new OperationId(A, 0), CartKey, RequestOptions.None)), "A#0 has already been used" },
        { new PartitionAction("p1", [[A], [C]]), "'p1' is already active" },
        { new PartitionAction("p2", [[A]]), "at least two groups" },
        { new PartitionAction("p2", [[A], [A]]), "A is listed twice" },
        { new PartitionAction("", [[A], [C]]), "1 to 63 characters" },
        { new CutAction("c1", A, [A]), "from itself" },
        { new LinkAction("l1", A, C, Latency.Constant(Ms(1)), 1.5, 0), "'loss' must be between 0 and 1, but it is 1.5" },
    };

    [Theory]
    [MemberData(nameof(InvalidActions))]
    public void Invalid_action_is_rejected_without_side_effects(ScenarioAction action, string part)
    {
        using var run = StartRun(FiveNodeScenario);
        run.Apply(new CrashAction(C, CrashLoss.Memory));
        run.Apply(new PartitionAction("p1", [[A], [C]]));
        var (entries, done) = (run.Log.Count, run.Interventions.Count);

        var refused = Assert.Throws<ArgumentException>(() => run.Apply(action));

        Assert.Contains(part, refused.Message, StringComparison.Ordinal);
        Assert.Equal((entries, done), (run.Log.Count, run.Interventions.Count));
    }

    [Fact]
    public void Invalid_scenario_is_rejected_with_the_location_of_the_error()
    {
        var wrong = FiveNodeScenario with { Timeline = [new TimedAction(AtMs(1), new RestartAction(A)), new TimedAction(AtMs(2), new PauseAction(UnknownNode))] };

        AssertRejected(wrong, "timeline[1] at 0.002000 s");
        AssertRejected(FiveNodeScenario with { Network = new NetworkOptions { Loss = 2 } }, "network: The loss rate must be between 0 and 1, but it is 2");
        AssertRejected(FiveNodeScenario with { Disk = new DiskOptions { MaxBatch = 0 } }, "disk.max_batch");
    }

    [Fact]
    public void Scheduled_action_is_skipped_if_it_no_longer_applies()
    {
        var (inapplicable, applicable) = (new RestartAction(A), new CrashAction(A, CrashLoss.Memory));
        using var run = StartRun(FiveNodeScenario with { Timeline = [new TimedAction(AtMs(5), inapplicable), new TimedAction(AtMs(6), applicable)] });
        run.RunFor(10);

        Assert.Empty(run.GetEvents<WorldEvent.NodeRestarted>());
        Assert.False(run.IsUp(A));
    }

    [Fact]
    public void Simulation_stops_at_the_event_limit()
    {
        using var run = StartRun(DemoScenario.Create(), new RunOptions { MaxLogEntries = 30 });
        run.RunFor(60_000);

        Assert.False(run.Step());
        Assert.Null(run.NextAt);
        Assert.Contains("limit of 30 events", run.StopReason, StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(() => run.PutCart(A));
    }

    [Fact]
    public void Disabling_tracing_does_not_change_the_run()
    {
        using var untraced = StartRun(SwarmScenario.Create(9), new RunOptions { IsTracing = false });
        using var traced = StartRun(SwarmScenario.Create(9));
        untraced.RunUntil(SwarmScenario.End);
        traced.RunUntil(SwarmScenario.End);

        Assert.Empty(untraced.Log);
        Assert.Equal((traced.Steps, traced.Workload), (untraced.Steps, untraced.Workload));
    }

    private static void AssertRejected(Scenario scenario, string part) =>
        Assert.Contains(part, Assert.Throws<ArgumentException>(() => StartRun(scenario)).Message, StringComparison.Ordinal);

    private static RequestAction CreatePutAction(string value) =>
        new(A, new ClientRequest.Put(new OperationId(A, 1), CartKey, RequestOptions.None, WriteContent.Text(value), null, false));
}
