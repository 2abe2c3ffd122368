using DynamoKv.Engine.Grading;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Scenarios;

namespace DynamoKv.Tests.Simulation.Planning;

/// <summary>Tests the joins and leaves of 'faults' that meet another membership change.</summary>
public sealed class BlockedChangeTests
{
    private const string JoinX = "{ id: x, at: 1s, join: { node: X, tokens: 4 } }";
    private const string JoinY = "{ id: y, at: 1s, join: { node: Y2, tokens: 4 } }";
    private const string JoinZ = "{ id: z, at: 1s, join: { node: Z, tokens: 4 } }";
    private const string TwoJoins = $"faults: [{JoinX}, {JoinZ}]";

    [Theory]
    [InlineData($"{JoinX}, {JoinY}, {JoinZ}", "A B C D X Y2 Z")]
    [InlineData($"{JoinX}, {{ id: l, at: 1s, leave: {{ node: [C, D] }} }}", "A B X")]
    [InlineData($"{JoinX}, {JoinZ}, {{ id: l, at: 1s, leave: {{ node: Z }} }}", "A B C D X")]
    [InlineData("{ id: l, at: 1s, leave: { node: D } }, { id: j, at: 1s, join: { node: D, tokens: 4 } }", "A B C D")]
    [InlineData(
        $"{{ id: d, at: 1s, leave: {{ node: D }} }}, {JoinX}, {{ id: c, at: 1s, leave: {{ node: C }} }}", "A B X")]
    public void Simultaneous_changes_are_committed_one_at_a_time(string faults, string members)
    {
        foreach (var profile in (string[])["profile: plain", "profile: production, disk: { latency: 2ms }"])
        {
            using var runner = Run(Read($"faults: [{faults}]", profile));

            var changes = runner.Run.PlannedChanges;
            Assert.Null(runner.Evaluate().SkippedStepsWarning);
            Assert.Equal(members, ListMembers(runner.Run));
            Assert.All(changes.Zip(changes.Skip(1)), pair => Assert.True(pair.First.EndedAt <= pair.Second.BeganAt));
            Assert.Equal(changes.Select(change => change.Node), ListCommits(runner.Run).Select(Assert.Single));
        }
    }

    [Fact]
    public void A_retry_neither_commits_nor_clears_a_plan_that_was_staged_by_hand()
    {
        using var runner = Run(
            Read($"{TwoJoins}\nby_hand: [{{ at: 1001ms, command: {{ node: A, stage_leave: B }} }}]"));

        Assert.Equal("A B C D X", ListMembers(runner.Run));
        Assert.Equal("B", Assert.Single(runner.Run.Inspect(new NodeId("A"))!.Membership.Plan!.Staged).Id.Value);
        MessageAssert.ContainsInOrder(runner.Evaluate().SkippedStepsWarning, "Node Z did not join", "still waiting");
    }

    [Theory]
    [InlineData("{ id: l, at: 1s, leave: { node: [C, D] } }", "Node D did not leave (fault 'l')", "Keep at least 3")]
    [InlineData("{ id: j, at: 7999ms, join: { node: X } }", "Node X did not join (fault 'j')", "had not finished")]
    [InlineData(
        $"{JoinX}, {{ id: c, at: 1001ms, for: 1s, crash: {{ node: A, lose: unsynced }} }}",
        "Node X did not join (fault 'x')", "Node A crashed before")]
    public void A_change_that_does_not_happen_is_named_with_its_reason(string faults, string what, string why)
    {
        using var runner = Run(Read($"faults: [{faults}]", "disk: { latency: 2ms }") with { Settle = TimeSpan.Zero });

        MessageAssert.ContainsInOrder(runner.Evaluate().SkippedStepsWarning, what, why);
    }

    [Theory]
    [InlineData($"faults: [{JoinX}, {{ id: l, at: 6s, leave: {{ node: D }} }}]")]
    [InlineData("faults: [{ id: l, at: 1s, leave: { node: [C, D] } }]")]
    [InlineData("by_hand: [{ at: 1s, join: { node: X } }, { at: 1s, join: { node: Z } }]")]
    [InlineData(
        "by_hand: [{ at: 1s, fault: { id: x, join: { node: X } } }, { at: 1s, fault: { id: z, join: { node: Z } } }]")]
    public void A_run_without_a_blocked_fault_keeps_its_log_and_its_steps(string sections)
    {
        using var tracked = Run(Read(sections));
        using var untracked = Run(Read(sections) with { TriesChangesOnce = true });

        Assert.Equal((untracked.Run.LogHash(), untracked.Run.Steps), (tracked.Run.LogHash(), tracked.Run.Steps));
    }

    [Fact]
    public void A_run_without_a_log_makes_the_same_changes()
    {
        using var traced = Run(Read(TwoJoins));
        using var untraced = new SimulationRun(
            traced.Run.Scenario, new MemoryStoreFactory(), new RunOptions { IsTracing = false });

        untraced.RunUntil(traced.End);

        Assert.Equal("A B C D X Z", ListMembers(untraced));
        Assert.Equal(traced.Run.PlannedChanges[1].EndedAt, untraced.PlannedChanges[1].EndedAt);
    }

    [Fact]
    public void Graded_work_tries_a_change_once()
    {
        var graded = GradedRun.Simulate(Read(TwoJoins), maxEvents: 1_000_000, TestContext.Current.CancellationToken);
        using var lesson = Run(new Lesson { Scenario = Read(TwoJoins) }.Scenario);

        Assert.Equal("A B C D X", ListMembers(lesson.Run));
        Assert.Equal(lesson.Run.LogHash(), graded.Outcome!.Hash);
        Assert.Null(graded.Outcome.SkippedStepsWarning);
    }

    private static ScenarioFile Read(string sections, string cluster = "profile: plain") => ScenarioReader.Require($$"""
        dynamokv: 1
        name: changes
        until: 8s
        settle: 2s
        cluster: { nodes: 4, ring: { tokens: 4 }, gossip: { every: 100ms }, {{cluster}} }
        {{sections}}
        """);

    private static ScenarioRunner Run(ScenarioFile file)
    {
        var runner = new ScenarioRunner(file, file.Seed, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);
        return runner;
    }

    private static string ListMembers(SimulationRun run) =>
        string.Join(' ', run.Ring.Members.Select(member => member.Id).Order());

    private static IEnumerable<NodeId[]> ListCommits(SimulationRun run) => run.Log.Select(entry => entry.What)
        .OfType<TraceEvent.PlanEmptied>().Where(plan => plan.IsCommitted)
        .Select(plan => plan.Joining.Concat(plan.Leaving).ToArray());
}
