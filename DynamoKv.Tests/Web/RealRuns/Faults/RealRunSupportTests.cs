// Tests which scenarios a real run accepts, and how it explains the others.
using DynamoKv.Engine.Hunting.Generation;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Tests.Scenarios.Library;
using DynamoKv.Web.RealRuns.Faults;
using static DynamoKv.Tests.RealRuns.Faults.FaultScenarios;

namespace DynamoKv.Tests.RealRuns.Faults;

public sealed class RealRunSupportTests
{
    [Slow]
    [Fact]
    public void Accepts_every_library_scenario_except_the_listed_ones()
    {
        Requires.Signals();
        string[] expected =
        [
            "a-burst-waits-in-line",
            "a-coordinator-dies-before-it-answers",
            "a-crash-during-a-transfer",
            "a-damaged-row-is-repaired",
            "a-load-that-grows-too-large",
            "a-power-cut-loses-unsynced-writes",
            "a-restored-snapshot-does-not-undo-a-delete",
            "a-retry-storm",
            "a-retry-storm-is-held-back",
            "a-slow-node",
            "a-slow-node-is-gone-around",
            "create-if-absent-is-no-lock",
        ];

        var refused = ScenarioLibraryFixture.ScenarioNames
            .Where(name => !RealRunSupport.FindProblems(ScenarioLibraryFixture.LoadScenario(name)).IsEmpty);

        Assert.Equal(expected, refused);
        Assert.InRange(ScenarioLibraryFixture.ScenarioNames.Length - expected.Length, 25, int.MaxValue);
    }

    [Theory]
    [InlineData("on: { event: hint.stored }, crash: { node: A }", "exact event (hint.stored)")]
    [InlineData("at: 1s, crash: { node: \"all_except(coordinator(w))\" }", "coordinator(...)")]
    [InlineData("at: 1s, slow: { node: A, by: 1ms }", "processing time")]
    [InlineData("at: 1s, disk: { node: A, bitflip: { keys: 1 } }", "corrupted")]
    [InlineData("at: 1s, disk: { node: A, fail_commit: true }", "single commit")]
    [InlineData("at: 1s, link: { bandwidth: 2MB/s }", "Remove 'bandwidth'")]
    [InlineData("at: 1s, link: { delay: 61s }", "at most 60s")]
    [InlineData("at: 1s, clock: { node: A, drift_ppm: 100001 }", "100,000 ppm")]
    [InlineData("at: 1s, clock: { node: A, offset: -366d }", "365d")]
    public void Refuses_a_fault_with_its_place_and_reason(string fault, string reason)
    {
        var file = Read($$"""
            workload: { script: [{ id: w, at: 0s, client: ann, get: { key: k } }] }
            faults: [{ id: f, {{fault}} }]
            """);

        var problem = Assert.Single(RealRunSupport.FindProblems(file));

        Assert.StartsWith("faults.f: ", problem, StringComparison.Ordinal);
        Assert.Contains(reason, problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("faults: [{ id: f, at: 1s, join: { node: X } }]", true)]
    [InlineData("faults: [{ id: f, at: 1s, leave: { node: A } }]", true)]
    [InlineData("faults: [{ id: f, at: 1s, crash: { node: A } }]", false)]
    public void Refuses_clients_that_follow_the_membership_only_if_it_changes(string faults, bool isRefused)
    {
        var file = Read($"workload: {{ clients: 1, follow_membership: true }}\n{faults}");

        Assert.Equal(
            isRefused ? ["workload.follow_membership"] : [],
            RealRunSupport.FindProblems(file).Select(problem => problem.Split(':')[0]));
    }

    [Fact]
    public void Accepts_automatic_clients_and_notes_that_the_placement_is_fixed()
    {
        var file = Read("workload: { clients: auto, keys: { placement: per_seed } }");

        Assert.Empty(RealRunSupport.FindProblems(file));
        Assert.Contains(RealRunSupport.FindNotes(file), note => note.Contains("'fixed'", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("drop_message: { message: 3 }", "message number")]
    [InlineData("id: f, link: { bandwidth: 2MB/s }", "Remove 'bandwidth'")]
    [InlineData("start: { node: D }", "Use 'join'")]
    [InlineData("command: { node: A, reap: now }", "admin commands")]
    [InlineData("id: f, slow: { node: A, by: 1ms }", "processing time")]
    [InlineData("fault: { id: f, on: { event: hint.stored }, crash: { node: A } }", "exact event")]
    public void Refuses_a_manual_action_with_its_place_and_reason(string action, string reason)
    {
        var file = Read($"by_hand: [{{ at: 1s, get: {{ key: k, via: A }} }}, {{ at: 2s, {action} }}]");

        var problem = Assert.Single(RealRunSupport.FindProblems(file));

        Assert.StartsWith("by_hand, action 2 (at 2s): ", problem, StringComparison.Ordinal);
        Assert.Contains(reason, problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Refuses_a_bandwidth_of_the_network() => Assert.StartsWith(
        "network.bandwidth: ", Assert.Single(RealRunSupport.FindProblems(Read("network: { bandwidth: 9Mbit/s }"))),
        StringComparison.Ordinal);

    [Fact]
    public void Reports_every_problem()
    {
        var file = ScenarioReader.Require("""
            dynamokv: 1
            name: many
            cluster: { gossip: off, service: { time: 1ms } }
            workload: { clients: 1, request: { n: 2 } }
            faults: [{ id: f, at: 1s, slow: { node: A, by: 1ms } }]
            """);

        Assert.Equal(
            ["cluster.service", "cluster.gossip", "The workload", "faults.f"],
            RealRunSupport.FindProblems(file).Select(problem => problem.Split(':')[0]));
    }

    [Theory]
    [InlineData("faults: [{ id: f, at: 1s, for: 9m, link: { loss: 1% } }]", true)]
    [InlineData("faults: [{ id: f, at: 1s, for: 541s, link: { loss: 1% } }]", false)]
    [InlineData("faults: [{ id: f, at: 1s, link: { loss: 1% } }]", false)]
    [InlineData("faults: [{ id: f, at: 55m, link: { loss: 1% } }]", true)]
    [InlineData("faults: [{ id: f, at: 1s, crash: { node: A } }]", true)]
    [InlineData("by_hand: [{ at: 1s, id: f, link: { loss: 1% } }]", false)]
    [InlineData("by_hand: [{ at: 1s, id: f, link: { loss: 1% } }, { at: 2s, heal: { fault: f } }]", true)]
    [Limit("Length of a network, clock or disk fault in a real run")]
    public void A_fault_inside_a_node_lasts_at_most_nine_minutes(string section, bool isAccepted) =>
        Assert.Equal(isAccepted, RealRunSupport.FindProblems(Read(section, until: "1h")).IsEmpty);

    [Fact]
    public void Refuses_a_rollback() => Assert.Contains(
        "snapshot",
        Assert.Single(RealRunSupport.FindProblems(Read("faults: [{ id: f, at: 1s, for: 1s, rollback: { node: A } }]"))),
        StringComparison.Ordinal);

    [Slow]
    [Fact]
    public void Accepts_and_resolves_the_timed_faults_that_a_hunt_generates()
    {
        Requires.Signals();
        var file = Read("") with { Cluster = new ClusterPart { Tokens = 8 } };
        var limits = new HuntPart { Faults = [.. Enum.GetValues<HuntFaultKind>().Except([HuntFaultKind.Slow, HuntFaultKind.Rollback])] };
        var targets = new FaultTargets(file.Until, [Key.Of("k")], []);
        var stepCount = 0;

        for (var seed = 0UL; seed < 15; seed++)
        {
            var faults = FaultScheduleGenerator.Generate(file.Cluster, limits, targets, new DeterministicRandom(seed));
            var hunted = file with { Faults = [.. faults.Where(fault => fault.Start is FaultStart.At)] };

            Assert.Empty(RealRunSupport.FindProblems(hunted));
            stepCount += FaultTimeline.Resolve(hunted, seed).Steps.Length;
        }

        Assert.InRange(stepCount, 15, int.MaxValue);
    }

    [Theory]
    [InlineData("unsynced", true)]
    [InlineData("memory", false)]
    public void Notes_that_a_crash_is_not_a_power_failure(string loss, bool isNoted) => Assert.Equal(
        isNoted,
        RealRunSupport.FindNotes(Read($"faults: [{{ id: f, at: 1s, crash: {{ node: A, lose: {loss} }} }}]"))
            .Any(note => note.Contains("power failure", StringComparison.Ordinal)));

    [Fact]
    public void Notes_the_profile_unless_the_scenario_uses_production()
    {
        var production = ScenarioReader.Require("dynamokv: 1\nname: same\ncluster: { profile: production }");

        var note = Assert.Single(RealRunSupport.FindNotes(Read("")));

        Assert.Contains("production profile", note, StringComparison.Ordinal);
        Assert.Empty(RealRunSupport.FindNotes(production));
    }
}
