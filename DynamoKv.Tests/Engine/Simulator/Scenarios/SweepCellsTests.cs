using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Tests.Scenarios;

/// <summary>Tests that a sweep can vary any scenario field and that invalid field paths are rejected.</summary>
public sealed class SweepCellsTests
{
    private const string ScenarioTemplate = """
        dynamokv: 1
        name: swept
        until: 9s
        network: { latency: { dist: exponential, rate: 0.5 }, links: [ { from: A, to: B, add: 5ms } ] }
        workload: { clients: 3, script: [ { at: 1s, id: w1, client: ann, put: { key: k, value: milk } } ] }
        faults:
          - { id: ahead, at: 1s, delay: 1s, for: 2s, clock: { node: A, offset: 3s } }
          - { id: v1.2, at: 4s, for: 1s, pause: { node: B } }
        assert: [ { id: ok, kind: availability, min: 100%, window: [1s, 2s] } ]
        sweep: { SWEEP }
        """;

    [Fact]
    public void Sweep_path_selects_a_list_item_by_id_or_position()
    {
        var cells =
            SweepCells.Of(
                ParseWithSweep(
                    "faults.ahead.clock.offset: [-1s, 5s], faults.v1.2.for: [2s], network.links.1.add: [7ms], assert.ok.min: [90%], workload.script.w1.put.w: [3]"));
        var last = cells[^1].File;

        Assert.Equal(["offset = -1s, for = 2s, add = 7ms, min = 90%, w = 3", "offset = 5s, for = 2s, add = 7ms, min = 90%, w = 3"], cells.Select(cell => cell.Title));
        Assert.Equal(TimeSpan.FromSeconds(5), ((PlannedAction.Clock)last.Faults[0].What).Offset);
        Assert.Equal(TimeSpan.FromSeconds(2), last.Faults[1].For);
        Assert.Equal(Latency.Constant(TimeSpan.FromMilliseconds(7)), last.Network.Links[0].Added);
        Assert.Equal(0.9, ((Assertion.Available)last.Assertions[0]).Min);
        Assert.Equal(3, last.Workload!.Script[0].Options!.Write);
    }

    [Fact]
    public void Cell_titles_distinguish_swept_fields_that_have_the_same_name() =>
        Assert.Equal("ahead.for = 1s, 2.for = 2s", SweepCells.Of(ParseWithSweep("faults.ahead.for: [1s], faults.v1.2.for: [2s]")).Single().Title);

    [Theory]
    [InlineData("faults.ahed.clock.offset: [1s]", "", "'faults.ahed.clock.offset'", "'faults'", "'ahed'", "Did you mean 'ahead'?")]
    [InlineData("faults.ahead.clock.ofset: [1s, 2s]", "", "field 'ofset'", "Did you mean 'offset'?")]
    [InlineData("fults.ahead.for: [1s]", "", "fults.ahead.for = 1s:", "field 'fults'", "Did you mean 'faults'?")]
    [InlineData("assert.good.min: [1]", "", "'assert'", "'good'", "Expected 'ok'.")]
    [InlineData("network.links.2.add: [1ms]", "", "'network.links'", "'2'", "Expected '1'.")]
    [InlineData("by_hand.x.at: [1s]", "", "by_hand")]
    [InlineData("until.x: [1s]", "", "'until'", "'9s'", "'x'", "'until' itself")]
    [InlineData("cluster..r: [1]", "", "'cluster..r'", "full path", "cluster.quorum.r")]
    [InlineData("faults.ahead.delay: [2s]", "", "'faults.ahead.delay'", "already set")]
    [InlineData("network.latency.rate: [2]", "", "'network.latency.rate'", "already set")]
    [InlineData("cluster.hints: [off, on]", "\ncluster: { quorum: { sloppy: false }, hints: off }", "cluster.hints = on", "would drop", "'cluster' as a whole")]
    [InlineData("cluster.quorum.n: [2, 3], cluster.quorum.r: [2, 3]", "", "sweep: with cluster.quorum.n = 2, cluster.quorum.r = 3:", "'r'", "1 and 2", "3")]
    public void Rejects_an_invalid_sweep_path_with_a_helpful_error(string sweep, string extraLines, params string[] parts)
    {
        var problems =
            SampleScenarios.GetParseErrors(ScenarioTemplate.Replace("SWEEP", sweep, StringComparison.Ordinal)
                .Replace("until: 9s", $"until: 9s{extraLines}", StringComparison.Ordinal));

        MessageAssert.ContainsInOrder(problems, parts);
        Assert.Single(problems.Split('\n'));
    }

    [Fact]
    [Limit("Cells per sweep")]
    public void Error_for_an_oversized_sweep_includes_the_cell_count_and_the_limit()
    {
        var many = $"[{string.Join(", ", Enumerable.Range(1, 2_000))}]";

        var sweep = $"workload.clients: {many}, cluster.max_siblings: {many}, cluster.weights.A: {many}, cluster.weights.B: {many}";
        var problems = SampleScenarios.GetParseErrors(ScenarioTemplate.Replace("SWEEP", sweep, StringComparison.Ordinal));

        MessageAssert.ContainsInOrder(problems, " 16,000,000,000,000 cells", " 10,000.");
    }

    private static ScenarioFile ParseWithSweep(string sweep) => SampleScenarios.Parse(ScenarioTemplate.Replace("SWEEP", sweep, StringComparison.Ordinal));
}
