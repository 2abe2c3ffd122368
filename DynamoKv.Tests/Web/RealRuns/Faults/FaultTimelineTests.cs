// Tests that a fault timeline matches the simulation, and that each node receives the right fault API calls.
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Scenarios.Library;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Faults;
using static DynamoKv.Tests.RealRuns.Faults.FaultScenarios;

namespace DynamoKv.Tests.RealRuns.Faults;

public sealed class FaultTimelineTests
{
    private static readonly NodeId A = new("A");

    [Slow]
    [Theory]
    [InlineData("a-storm-of-faults", 2)]
    [InlineData("a-rolling-restart", 1)]
    [InlineData("swizzle-clog", 1)]
    public void Has_the_same_fault_events_as_the_simulated_run(string name, ulong seed)
    {
        Requires.Signals();
        var file = ScenarioLibraryFixture.LoadScenario(name);
        using var runner = new ScenarioRunner(file, seed, new MemoryStoreFactory());
        runner.Advance(file.Until);
        var simulated = runner.Run.Log.Where(entry => entry.What is WorldEvent.FaultInjected or WorldEvent.FaultHealed
            or WorldEvent.NodeCrashed or WorldEvent.NodeRestarted or WorldEvent.NodePaused or WorldEvent.NodeResumed
            or WorldEvent.SelectorResolved or WorldEvent.FaultPassedOver).Select(Describe).ToList();

        var timeline = FaultTimeline.Resolve(file, seed);

        Assert.NotEmpty(simulated);
        Assert.Equal(simulated, timeline.Steps.SelectMany(step => step.Events).Select(Describe));

        static string Describe(LogEntry entry) => $"{entry.At} {entry.Node} {entry.What}";
    }

    [Fact]
    public void Expects_a_start_for_each_restart_and_join()
    {
        var timeline = Resolve(
            "{ id: one, at: 1s, for: 1s, crash: { node: B } }", "{ id: new, at: 3s, join: { node: D } }",
            "{ id: two, at: 4s, crash: { node: B } }");

        Assert.Equal(["B", "D", "B"], timeline.ExpectedStarts.Select(node => node.Value));
        Assert.Equal(At(2), timeline.FaultEnds["one"]);
        Assert.Equal(At(10), timeline.FaultEnds["two"]);
    }

    [Fact]
    public void Resolves_manual_actions_and_leaves_out_requests()
    {
        Requires.Signals();
        var file = Read("""
            by_hand:
              - { at: 1s, fault: { id: nap, pause: { node: B } } }
              - { at: 2s, put: { key: k, value: v, via: A } }
              - { at: 3s, heal: { fault: nap } }
              - { at: 4s, id: full, disk: { node: A, full: true } }
              - { at: 5s, heal: { fault: full } }
            """);

        Assert.Equal(
            [typeof(PauseAction), typeof(ResumeAction), typeof(FullDiskAction), typeof(HealAction)],
            FaultTimeline.Resolve(file, 1).Steps.Select(step => step.Action!.GetType()));
    }

    [Fact]
    public void Both_ends_apply_a_cut() => Assert.Equal(
        ["1 A cut: { from: A, to: [B] }", "1 B cut: { from: A, to: [B] }", "2 A heal", "2 B heal"],
        GetCalls("{ id: f, at: 1s, for: 1s, cut: { from: A, to: B } }"));

    [Fact]
    public void Only_senders_apply_a_link_fault() => Assert.Equal(
        ["A A C", "B B C"],
        Resolve("{ id: f, at: 1s, link: { to: C, loss: 50% } }").Steps[0].Calls
            .Select(call => $"{call.Node} {((LinkAction)call.Fault!).Sender} {((LinkAction)call.Fault).Receiver}"));

    [Fact]
    public void A_restarted_node_gets_its_fault_again_with_the_drift_so_far() => Assert.Equal(
        [
            "1 A clock: { node: A, offset: 1s, drift_ppm: 1000 }",
            "5 A clock: { node: A, offset: 1004ms, drift_ppm: 1000 }", "10 A heal",
        ],
        GetCalls(
            "{ id: f, at: 1s, clock: { node: A, offset: 1s, drift_ppm: 1000 } }",
            "{ id: down, at: 2s, for: 3s, crash: { node: A } }"));

    [Fact]
    public void A_fault_that_ends_while_its_node_is_down_is_not_healed() => Assert.Equal(
        ["1 A disk: { node: A, full: true }"],
        GetCalls(
            "{ id: f, at: 1s, for: 2s, disk: { node: A, full: true } }",
            "{ id: down, at: 2s, for: 3s, crash: { node: A } }"));

    [Fact]
    public void A_paused_node_is_updated_when_it_resumes() => Assert.Equal(
        [
            "1 A disk: { node: A, full: true }", "5 A heal", "5 A clock: { node: A, offset: 1s, drift_ppm: 0 }",
            "10 A heal",
        ],
        GetCalls(
            "{ id: old, at: 1s, for: 2s, disk: { node: A, full: true } }",
            "{ id: nap, at: 2s, for: 3s, pause: { node: A } }", "{ id: new, at: 4s, clock: { node: A, offset: 1s } }"));

    [Fact]
    public void A_block_that_ends_during_a_pause_is_healed_on_the_paused_node_first() => Assert.Equal(
        ["1 A cut: { from: B, to: [A] }", "1 B cut: { from: B, to: [A] }", "2 A heal", "3 B heal"],
        GetCalls(
            "{ id: f, at: 1s, for: 2s, cut: { from: B, to: A } }", "{ id: nap, at: 2s, for: 3s, pause: { node: A } }"));

    [Fact]
    public void A_restarted_node_is_warmed_up_only_if_it_takes_a_fault_later()
    {
        var timeline = Resolve(
            "{ id: down, at: 1s, for: 1s, crash: { node: [A, B] } }",
            "{ id: f, at: 4s, disk: { node: A, full: true } }");

        Assert.Equal(A, Assert.Single(timeline.Steps, step => step.IsStart && !step.Calls.IsEmpty).Process);
    }

    [Fact]
    public void A_client_cut_applies_to_its_clients_nodes_direction_and_period()
    {
        var file = Read("""
            workload: { clients: 2 }
            faults: [{ id: f, at: 1s, for: 2s, cut: { from: "clients(c1)", to: A } }]
            """);
        var cuts = FaultTimeline.Resolve(file, 1).ClientCuts;

        Assert.Equal(At(3), cuts.FindCutEnd("c1", A, isResponse: false, At(1)));
        Assert.Null(cuts.FindCutEnd("c1", A, isResponse: false, At(0.9)));
        Assert.Null(cuts.FindCutEnd("c1", A, isResponse: false, At(3)));
        Assert.Null(cuts.FindCutEnd("c1", A, isResponse: true, At(2)));
        Assert.Null(cuts.FindCutEnd("c2", A, isResponse: false, At(2)));
        Assert.Null(cuts.FindCutEnd("c1", new NodeId("B"), isResponse: false, At(2)));
    }

    [Fact]
    public void Refuses_more_overlapping_faults_than_a_node_accepts()
    {
        var error = Assert.Throws<RealRunException>(
            () => Resolve("{ id: f, every: 100ms, between: [0s, 9s], link: { from: A, loss: 1% } }"));

        Assert.Contains("node A would have too many active faults", error.Message, StringComparison.Ordinal);
    }

    private static IEnumerable<string> GetCalls(params string[] faults) => Resolve(faults).Steps.SelectMany(step =>
        step.CallsBefore.Concat(step.Calls).Select(call =>
            $"{step.At.SinceStart.Seconds} {call.Node} {call.Fault?.ToScenarioLine().Split(", ", 2)[1] ?? "heal"}"));
}
