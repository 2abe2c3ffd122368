// Tests which scenarios and options a hunt accepts, and the hunt section of a scenario.
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Tests.Hunting;

public sealed class HuntSetupTests
{
    private const string Load = "workload: { clients: 1 }\n";
    private const string Kept = "assert: [{ id: kept, kind: no_lost_acked_writes }]\n";
    private const string Strict = "cluster: { quorum: { n: 3, r: 2, w: 2, sloppy: false } }\n";
    private const string Crash = "faults: [{ id: down, at: 1ms, for: 1ms, crash: { node: A } }]\n";
    private const string Recovered = "{ id: back, kind: recovered, after: down, within: 1s, max: 1s }";

    [Theory]
    [InlineData("", "no workload")]
    [InlineData(Kept, "no workload")]
    [InlineData(Kept + "by_hand: [{ at: 1ms, crash: { node: A } }]", "no workload")]
    [InlineData(Load + Kept + "sweep: { cluster.quorum.r: [1, 2] }", "has a sweep")]
    [InlineData(Load + "assert: [{ id: a, kind: durable, expect: any }]", "expect: any")]
    [InlineData(Load + Crash + $"assert: [{Recovered}]", "refers to fault 'down'")]
    [InlineData(Load + Kept + "cluster: { gossip: off }\nhunt: { faults: [membership] }", "need gossip")]
    [InlineData(
        Load + Kept + "cluster: { nodes: [A], quorum: { n: 1, r: 1, w: 1 } }\nhunt: { faults: [link, partition] }",
        "at least two nodes")]
    [InlineData(
        Load + "faults: [{ id: j, at: 1ms, join: { node: F } }]\nassert: [{ id: a, kind: nobody_suspects, node: F }]",
        "adds node F")]
    public void Refuses_a_scenario_with_the_reason(string text, string reason) =>
        Assert.Contains(reason, HuntSetup.Create(Read(text), new HuntOptions()).Problem, StringComparison.Ordinal);

    [Theory]
    [InlineData(Load + Strict, "no-lost-writes no-stale-reads")]
    [InlineData(Load + "cluster: { quorum: { n: 3, r: 1, w: 2, sloppy: false } }", "no-lost-writes")]
    [InlineData(Load + "cluster: { quorum: { n: 3, r: 3, w: 3, sloppy: true } }", "no-lost-writes")]
    [InlineData(Strict + "workload: { clients: 1, request: { r: 1 } }", "no-lost-writes")]
    [InlineData(Strict + "workload: { clients: 1, mix: { put: 1 } }", "no-lost-writes")]
    [InlineData("workload: { clients: 1, mix: { put: 0.5, delete: 0.5 } }", "no-lost-writes no-undone-deletes")]
    [InlineData("workload: { clients: 1, put: { modify: add_to_set } }", "no-lost-additions")]
    [InlineData(
        Load + Strict + "faults: [{ id: f, at: 1ms, crash: { node: [A, B], lose: disk } }]",
        "no-lost-writes no-stale-reads")]
    [InlineData(Load + Strict + Kept, "kept")]
    public void Without_assertions_it_checks_what_the_workload_and_the_quorums_promise(string text, string ids) =>
        Assert.Equal(
            ids.Split(' '), HuntSetup.Require(Read(text), new HuntOptions()).Scenario.Assertions.Select(one => one.Id));

    [Fact]
    public void Uses_the_fixed_placement_for_every_seed_and_says_so()
    {
        var file = Read(Kept + "workload: { clients: 1, keys: { placement: per_seed } }");

        var setup = HuntSetup.Require(file, new HuntOptions());

        Assert.Equal(file.Cluster.Ring, setup.Scenario.ToScenario(seed: 7).Ring);
        Assert.Contains("'fixed' placement", Assert.Single(setup.Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void Refuses_impossible_options()
    {
        var file = Read(Load + Kept);
        HuntOptions[] impossible = [new() { Runs = 0 }, new() { Duration = TimeSpan.Zero }, new() { Parallelism = 0 }];

        Assert.Null(HuntSetup.Create(file, new HuntOptions()).Problem);
        Assert.All(impossible, options => Assert.Throws<ArgumentException>(() => HuntSetup.Require(file, options)));
    }

    [Fact]
    public void Suggests_the_nearest_assertion() =>
        Assert.Equal(
            "Unknown assertion 'kep'. Did you mean 'kept'?",
            HuntSetup.Create(Read(Load + Kept), new HuntOptions { Assertion = "kep" }).Problem);

    [Fact]
    public void Skips_an_assertion_that_names_a_replaced_fault_if_others_remain()
    {
        var file = Read(Load + Crash + $"assert: [{Recovered}, {{ id: safe, kind: durable }}]");

        var setup = HuntSetup.Require(file, new HuntOptions());

        Assert.Equal("safe", Assert.Single(setup.Scenario.Assertions).Id);
        Assert.Contains(setup.Notes, note => note.Contains("'back'", StringComparison.Ordinal));
    }

    [Fact]
    public void A_run_that_the_lab_saved_becomes_an_ordinary_workload()
    {
        var context = new CausalContext(VectorClock.Empty, null).Encode();
        var file = Read(Kept + $$"""
            background: { clients: 2, rate: 20/s, keys: [tea, "a b"], get: 0.7, delete: 0.1 }
            by_hand:
              - { at: 100ms, step: 3, get: { key: cart, via: A, client: ann, r: 1 } }
              - { at: 200ms, crash: { node: B } }
              - { at: 300ms, put: { key: cart, value: milk, via: A, client: ann, context: "{{context}}" } }
              - { at: 400ms, put: { key: cart, value_base64: "/w==", via: C, client: "Bob #2" } }
              - { at: 500ms, delete: { key: cart, via: C } }
            """);

        var setup = HuntSetup.Require(file, new HuntOptions());

        var scenario = ScenarioReader.Require(ScenarioWriter.Write(setup.Scenario));
        var history = ScenarioRunner.RunToEnd(scenario, 1).History;
        var script = scenario.Workload!.Script;
        Assert.Equal((2, null, 0), (scenario.Workload.Clients, scenario.Background, scenario.ManualActions.Length));
        Assert.Equal(["ann", "ann", "Bob #2", "manual"], script.Select(step => step.Client));
        Assert.Equal(new ScriptContext.OfStep(script[0].Id), ((ScriptOperation.Put)script[1].Ask).Context);
        Assert.Equal(3, history.OfKey(Key.Of("cart")).Rows.Count(row => row.IsWrite));
        Assert.Equal(3, setup.Notes.Length);
    }

    [Fact]
    public void The_hunt_section_round_trips_and_is_not_written_if_absent()
    {
        const string Section = "hunt:\n  faults: [disk_loss, clock]\n  max_concurrent: 1\n  max_faults: 100\n";

        Assert.Equal(ScenarioWriter.Write(Read("")) + Section, ScenarioWriter.Write(Read(Section)));
        Assert.DoesNotContain("hunt", ScenarioWriter.Write(Read("")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("faults: []", "is empty")]
    [InlineData("faults: [crsh]", "Did you mean 'crash'?")]
    [InlineData("max_concurrent: 0", "from 1 to 100")]
    [InlineData("max_faults: 101", "from 1 to 100")]
    public void The_reader_refuses_impossible_limits(string limit, string reason) =>
        Assert.Contains(
            reason, Assert.Single(ScenarioReader.Read($"dynamokv: 1\nname: t\nhunt: {{ {limit} }}").Problems).Reason,
            StringComparison.Ordinal);

    private static ScenarioFile Read(string text) =>
        ScenarioReader.Require($"dynamokv: 1\nname: t\nuntil: 1s\nsettle: 1s\n{text}");
}
