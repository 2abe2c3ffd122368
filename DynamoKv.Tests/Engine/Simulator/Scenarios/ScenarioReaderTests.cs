// Tests which scenario files the reader accepts and how the reader reports errors.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Tests.Scenarios.Generated;

namespace DynamoKv.Tests.Scenarios;

public sealed class ScenarioReaderTests
{
    [Fact]
    public void Minimal_scenario_uses_the_default_settings()
    {
        var file = SampleScenarios.Parse(SampleScenarios.MinimalScenario);

        Assert.Equal(("smallest", 42UL, TimeSpan.FromSeconds(60), 5), (file.Name, file.Seed, file.Until, file.Cluster.Nodes.Length));
        Assert.Equal(NodeOptions.AllFeatures, file.Cluster.Node);
        Assert.Null(file.ToScenario().Clients);
    }

    [Fact]
    public void Maps_scenario_fields_to_the_corresponding_settings()
    {
        var file = SampleScenarios.Parse(SampleScenarios.ComprehensiveScenario);
        var scenario = file.ToScenario();

        Assert.Equal((7UL, Instant.After(TimeSpan.FromSeconds(20))), (scenario.Seed, scenario.HealAllAt));
        Assert.Equal([("A", 8, "r1"), ("B", 8, "r1"), ("C", 8, "r2"), ("D", 8, "r2"), ("E", 16, "r2")], scenario.Members.Select(m => (m.Id.Value, m.Tokens, m.Rack!)));
        Assert.Equal((3, 1, 2, true), (scenario.Node.Quorum.N, scenario.Node.Quorum.R, scenario.Node.Quorum.W, scenario.Node.Handoff!.IsSloppy));
        Assert.Equal((TimeSpan.FromHours(1), 10_000), (scenario.Node.Handoff.MaxAge, scenario.Node.Handoff.MaxHints));
        Assert.Null(scenario.Node.Reaping);
        Assert.Equal(6, scenario.Network.Links.Length);
        Assert.Equal(0.001, scenario.Network.Loss, 12);
        Assert.Equal("{ dist: exponential, mean: 2s }", Latency.Exponential(TimeSpan.FromSeconds(2)).ToScenarioText());
        Assert.Equal("{ dist: exponential, mean: 2ms }", scenario.Network.Legs!.Acknowledgement!.ToScenarioText());
        Assert.Equal(
            (0.6, 0.05, 64, 1.1),
            (scenario.Clients!.Load!.GetShare, scenario.Clients.Load.DeleteShare, scenario.Clients.Load.ValueBytes,
                scenario.Clients.Load.Keys.Zipf));
        Assert.Equal(
            new ClientRetry(1, TimeSpan.FromMilliseconds(250))
            {
                Backoff = TimeSpan.FromMilliseconds(100),
                LongestBackoff = TimeSpan.FromSeconds(5),
                Policy = RetryPolicyKind.DotNetClient,
            },
            scenario.Clients.Retry);
        Assert.Equal(["w1", "g1", "x1"], scenario.Clients.Script.Select(step => step.Id));
        Assert.Equal(12, scenario.Faults.Length);
        Assert.Equal(12, file.Assertions.Length);
        Assert.Equal(Expected.Fail, file.Assertions.Single(assertion => assertion.Id == "a8").Expect);
    }

    [Fact]
    public void Parsed_scenario_runs_without_errors()
    {
        using var run = new SimulationRun(SampleScenarios.Parse(SampleScenarios.ComprehensiveScenario).ToScenario(), new MemoryStoreFactory());

        run.RunUntil(Instant.After(TimeSpan.FromSeconds(25)));

        Assert.Null(run.StopReason);
        Assert.True(run.ClientRecords.Count > 1000);
    }

    [Fact]
    public void Example_from_the_design_document_round_trips()
    {
        var file = SampleScenarios.Parse(SampleScenarios.DesignExample);
        var scenario = file.ToScenario();

        Assert.Equal(("stale-read-under-partition", 42UL, 20, TimeSpan.FromSeconds(60)), (file.Name, file.Seed, file.Repeat, file.Until));
        Assert.Equal(6, SweepCells.Of(file).Length);
        Assert.Equal((11, 13, 2), (file.Faults.Length, file.Assertions.Length, file.Workload!.Script.Length));
        Assert.Equal(6, scenario.Network.Links.Length);
        Assert.Equal(["a8", "a9"], file.Assertions.Where(assertion => assertion.Expect == Expected.Fail).Select(assertion => assertion.Id));
        Assert.Equal(ObjectDumper.Dump(file), ObjectDumper.Dump(SampleScenarios.Parse(ScenarioWriter.Write(file))));
        Assert.Equal(30_000_000, file.Assertions.OfType<Assertion.Linearizable>().Single().Steps);
    }

    [Theory]
    [InlineData("isolate, node: \"primary(cart:alice)\"", "B")]
    [InlineData("bridge, node: C", "B")]
    [InlineData("halves", null)]
    [InlineData("majority", null)]
    [InlineData("majorities_ring", null)]
    [InlineData("asymmetric", null)]
    [InlineData("swizzle_clog", null)]
    public void Partition_can_be_specified_by_its_shape(string shape, string? node)
    {
        using var run = new SimulationRun(
            SampleScenarios.Parse(
                    $"{SampleScenarios.MinimalScenario}\nfaults: [ {{ id: p1, at: 1s, for: 2s, partition: {{ shape: {shape} }} }} ]")
                .ToScenario(),
            new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(5)));

        var injected = run.Log.Select(entry => entry.What).OfType<WorldEvent.FaultInjected>().ToArray();
        Assert.NotEmpty(injected);
        Assert.All(injected, fault => Assert.NotEmpty(fault.Barriers));
        Assert.Contains(run.Log, entry => entry.What is WorldEvent.MessageDropped { Reason: DropReason.Partition });
        Assert.Contains(injected, fault => node is null || fault.Description.Contains(node, StringComparison.Ordinal));
        Assert.Empty(run.ActiveFaults);
    }

    [Fact]
    public void Json_and_yaml_inputs_produce_the_same_scenario()
    {
        const string Json = """
            {"dynamokv": 1, "name": "smallest", "until": "2s", "cluster": {"quorum": {"n": 3, "r": 1, "w": 1}, "hints": {"enabled": false}},
             "workload": {"clients": 2, "rate": {"open": 20}, "mix": {"get": 0.5, "put": 0.5}}, "assert": [{"id": "a1", "kind": "siblings", "max": 3}]}
            """;
        const string Yaml = """
            dynamokv: 1
            name: smallest
            until: 2s
            cluster:
              quorum: { n: 3, r: 1, w: 1 }
              hints: off
            workload:
              clients: 2
              rate: { open: 20/s }
            assert: [ { id: a1, kind: siblings, max: 3 } ]
            """;

        Assert.Equal(ScenarioWriter.Write(SampleScenarios.Parse(Yaml)), ScenarioWriter.Write(SampleScenarios.Parse(Json)));
    }

    [Theory]
    [InlineData("dynamokv: 1\nname: x\nclustr: {}", "line 3, column 1:", "'clustr'", "Did you mean 'cluster'?")]
    [InlineData("dynamokv: 1", "line 1, column 1:", "'name' is missing", "lowercase letters, digits and hyphens")]
    [InlineData("dynamokv: 3\nname: x", "line 1, column 11: dynamokv:", "1 to 2", "'3'")]
    [InlineData("dynamokv: 1\nname: x\nseed: -1", "line 3, column 7: seed:", "at least 0", "'-1'")]
    [InlineData("dynamokv: 1\nname: x\nuntil: 5", "line 3, column 8: until:", "duration", "250us", "'5'")]
    [InlineData("dynamokv: 1\nname: x\nname: y", "line 3, column 1:", "'name'", "more than once")]
    [InlineData("dynamokv: 1\nname: x\ncluster: { quorum: { n: 9 } }", "line 3, column 10: cluster:", "n = 9", "nodes (5)")]
    [InlineData("dynamokv: 1\nname: x\ncluster: { quorum: { r: 4 } }", "line 3, column 20: cluster.quorum:", "'r'", "1 and 3", "4")]
    [InlineData("dynamokv: 1\nname: x\ncluster: { read_repair: aync }", "line 3, column 25: cluster.read_repair:", "'aync'", "Did you mean 'async'?")]
    [InlineData("dynamokv: 1\nname: x\ncluster: { read_repair: later }", "line 3, column 25: cluster.read_repair:", "'async'", "'sync'", "'off'", "'later'")]
    [InlineData("dynamokv: 1\nname: x\nuntil: 5s\nfaults:\n  - { id: late, at: 5s, crash: { node: random(1) } }", "line 5, column 5: faults: late:", "start at 5.000000 s")]
    [InlineData("dynamokv: 1\nname: x\nuntil: 0s", "line 3, column 8: until:", "greater than zero")]
    [InlineData("dynamokv: 1\nname: x\ncluster:\n  gossip: { seeds: [A, Q] }", "line 4, column 20: cluster.gossip.seeds:", "node 'Q'", "A, B, C, D, E.")]
    [InlineData("dynamokv: 1\nname: x\nassert:\n  - { id: a, kind: eventually, state: \"Z.has('k')\" }", "line 4, column 5: assert: a:", "node 'Z'")]
    [InlineData("dynamokv: 1\nname: x\nassert:\n  - { id: a, kind: latency, p: 999 }", "line 4, column 32: assert[0].p:", "0 to 100", "'999'")]
    [InlineData("dynamokv: 1\nname: x\nfaults:\n  - { id: j, at: 1s, join: { node: B } }", "line 4, column 5: faults: j:", "B is already")]
    [InlineData("dynamokv: 1\nname: x\nsweep:\n  seed: [1, 2]", "line 4, column 10: sweep:", "'seed'", "'repeat'")]
    [InlineData("dynamokv: 1\nname: x\ncluster:\n\thints: off", "line 4, column 1: Invalid YAML", "Tabs")]
    [InlineData("dynamokv: 1\nname: x\nuntil:40s\ncluster:\n  hints: off", "line 3, column 1: Invalid YAML", "space after 'until:'")]
    [InlineData("dynamokv: 1\nname: x\nworkload:\n  clients: 2\n  stop: 3s\n mix: { get: 1 }", "line 6, column 2: Invalid YAML", "indentation", "enclosing level")]
    [InlineData("dynamokv: 1\nname: x\nworkload: { clients: 2, start: 36s, stop: 35s }", "workload:", "start at 36s", "stop at 35s")]
    [InlineData("{\"dynamokv\": 1,}", "which is not supported in this mode.")]
    [InlineData("dynamokv: 1\nname: x\nnetwork: { latency: { dist: expnential, mean: 5ms } }", "'expnential'", "Did you mean 'exponential'?")]
    [InlineData("dynamokv: 1\nname: x\nnetwork: { latency: { dist: uniform, low: 5ms, high: 1ms } }", "line 3, column 21: network.latency:")]
    [InlineData("dynamokv: 1\nname: x\nfaults:\n  - { id: p, at: 1s, pause: { node: Z } }", "line 4, column 5: faults: p:", "node 'Z'", "A, B, C, D, E.")]
    [InlineData("dynamokv: 1\nname: x\nfaults:\n  - { id: p, at: 1s, pause: { node: primry(k) } }", "faults[0].pause.node:", "selector 'primry'", "Did you mean 'primary'?")]
    [InlineData("dynamokv: 1\nname: x\nfaults:\n  - { id: p, at: 1s }", "faults[0]:", "exactly one")]
    [InlineData("dynamokv: 1\nname: x\nfaults:\n  - { id: p, on: { event: hint.kept }, pause: { node: A } }", "Expected", "'hint.stored'", "'hint.kept'")]
    [InlineData("dynamokv: 1\nname: x\nfaults:\n  - { id: p, on: { event: hint.store }, pause: { node: A } }", "'hint.store'", "Did you mean 'hint.stored'?")]
    [InlineData("dynamokv: 1\nname: x\nworkload: { clients: 1, mix: { get: 0.5, put: 0.4 } }", "add up to 1", "0.9")]
    [InlineData("dynamokv: 1\nname: x\nworkload: {}", "line 3, column 11: workload:", "'clients'", "'script'")]
    [InlineData("dynamokv: 1\nname: x\nassert: [ { id: a, kind: convergd } ]", "assert[0].kind:", "'convergd'", "Did you mean 'converged'?")]
    [InlineData("dynamokv: 1\nname: x\nassert: [ { id: a, kind: siblings, max: 1 }, { id: a, kind: siblings, max: 2 } ]", "line 3, column 11: assert:", "More than one", "'a'")]
    [InlineData("dynamokv: 1\nname: x\nsweep: { cluster.quorum.q: [1] }", "Unknown field 'q'")]
    [InlineData("dynamokv: 1\nname: x\nsweep: { cluster.quorum.r: [1, 7] }", "sweep: with cluster.quorum.r = 7: ")]
    [InlineData("dynamokv: 1\nname: x\nsweep: { cluster.quorum.r: 1 }", "sweep.cluster.quorum.r:", "lists of values", "'1'")]
    [InlineData("name: &a x\nother: *a", "anchors and aliases")]
    [InlineData("a: [1, 2", "Invalid YAML")]
    [InlineData("{\"a\": }", "line 1, column 7: Invalid JSON")]
    [InlineData("dynamokv: 1\nname: x\ncluster: { nodes: { count: 1001 } }", "line 3, column 28: cluster.nodes.count:", "1 to 1,000", "'1001'")]
    [InlineData("dynamokv: 1\nname: x\ncluster: { versions: { mode: dotted, max_entries: 5 } }", "line 3, column 22: cluster.versions:", "'max_entries'", "mode: vector_clock")]
    [InlineData("dynamokv: 1\nname: x\nrepeat: 0", "line 3, column 9: repeat:", "1 to 1,000,000", "'0'")]
    [InlineData("dynamokv: 1\nname: x\ncluster: { quorum: { n: 3, N: 2 } }", "line 3, column 28: cluster.quorum:", "'N'", "more than once")]
    [InlineData("dynamokv: 1\nname: x\ncluster: { quorum: { q: 3 } }", "field 'q'", "n, r, w, ")]
    [InlineData("dynamokv: 1\nname: x\nuntil: 5\u00A0s", "Character 2", "(U+00A0)", "regular space")]
    [InlineData("dynamokv: 1\nname: x\ncluster:\n\u00A0\u00A0hints: off", "Character 1", "(U+00A0)", "regular space")]
    [InlineData("{\"dynamokv\": 1, \u201Cname\u201D: \"x\"}", "Line 1, column 17", "(U+201C)", "straight quote (\")")]
    [InlineData("dynamokv: 1\nname: x\nworkload: { script: [ { at: 1s, id: w, client: a, get: { key: \u201Ccart\u201D } } ] }", "name '\u201Ccart\u201D'", "(U+201C)")]
    [InlineData("dynamokv: 1\nname: x\nfaults:\n  - { id: p, at: 1s, pause: { node: primary(\u2018cart\u2019) } }", "key '\u2018cart\u2019'", "(U+2018)")]
    [InlineData("dynamokv: 1\nname: x\nsweep: { cluster.quorum.r: [1], cluster.quorum.R: [2] }", "'cluster.quorum.R'", "more than once")]
    [InlineData("", "is empty")]
    [InlineData("- 1", "Expected a mapping", "found a list")]
    [Limit("Nodes per scenario")]
    public void Parse_error_includes_the_location_and_a_suggested_fix(string text, params string[] parts) =>
        MessageAssert.ContainsInOrder(SampleScenarios.GetParseErrors(text), parts);

    [Fact]
    public void Reading_a_scenario_does_not_generate_its_keys()
    {
        static long MeasureAllocation(string count)
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            ScenarioReader.Require($"dynamokv: 1\nname: x\nworkload: {{ clients: 1, keys: {{ count: {count} }} }}");
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        var few = MeasureAllocation("10");

        Assert.InRange(MeasureAllocation("1000000"), 0, 2 * few);
    }

    [Fact]
    public void Reports_errors_from_all_sections_together()
    {
        var problems = ScenarioReader.Read("""
            dynamokv: 1
            name: x
            until: 10s
            workload:
              script:
                - { at: 1s, id: w1, client: ann, via: Q, put: { key: k, value: milk } }
                - { at: 2s, id: w2, client: ann, put: { key: k, value: eggs } }
                - { at: 3s, id: w2, client: ann, get: { key: k } }
            faults:
              - { id: p1, at: 1s, pause: { node: Y } }
              - { id: p2, at: 1s, pause: { node: A } }
              - { id: p2, at: 2s, pause: { node: B } }
              - { id: p3, at: 12s, crash: { node: Z } }
            assert:
              - { id: a1, kind: nobody_suspects, node: X }
            """).Problems.Select(problem => problem.Reason).ToArray();

        Assert.Collection(
            problems.Order(StringComparer.Ordinal),
            problem => MessageAssert.ContainsInOrder(problem, "assert: a1:", "node 'X'", "A, B, C, D, E."),
            problem => MessageAssert.ContainsInOrder(problem, "clients: script:", "More than one step", "'w2'"),
            problem => MessageAssert.ContainsInOrder(problem, "clients: script: step w1:", "node 'Q'", "A, B, C, D, E."),
            problem => MessageAssert.ContainsInOrder(problem, "faults: p1:", "node 'Y'", "A, B, C, D, E."),
            problem => MessageAssert.ContainsInOrder(problem, "faults: p2:", "same ID"),
            problem => MessageAssert.ContainsInOrder(problem, "faults: p3:", "12.000000 s", "10.000000 s", "'until'"));
    }

    /// <summary>The Dynamo paper capitalizes N, R and W, and Python writes Booleans as True and False.</summary>
    [Fact]
    public void Scenario_keywords_are_case_insensitive() => Assert.Equal(
        ScenarioWriter.Write(SampleScenarios.Parse(
            "dynamokv: 1\nname: x\ncluster: { quorum: { n: 2, r: 1, w: 2 }, hints: off, gossip: { enabled: true }, read_repair: sync }\nsweep: { cluster.quorum.r: [1, 2] }")),
        ScenarioWriter.Write(SampleScenarios.Parse(
            "dynamokv: 1\nname: x\nCluster: { quorum: { N: 2, R: 1, W: 2 }, hints: OFF, gossip: { enabled: True }, read_repair: Sync }\nsweep: { cluster.quorum.r: [1, 2] }")));

    [Fact]
    public void Reports_all_field_errors_in_one_pass()
    {
        var problems = SampleScenarios.GetParseErrors("dynamokv: 1\nname: X\nuntil: soon\ncluster: { quorum: { n: three } }\nassert: [ { kind: siblings } ]").Split('\n');

        Assert.Equal(4, problems.Length);
        Assert.Equal(["line 2", "line 3", "line 4", "line 5"], problems.Select(problem => problem.Split(',')[0]));
    }
}
