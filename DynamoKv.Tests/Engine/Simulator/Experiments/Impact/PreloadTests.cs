using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests "workload.keys.preload".</summary>
public sealed class PreloadTests
{
    private const string LostDisk = "faults: [ { id: f, at: 500ms, for: 500ms, crash: { node: C, lose: disk } } ]";

    [Slow]
    [Fact]
    public void A_rebuild_pays_for_every_key_and_an_empty_cluster_gets_a_warning()
    {
        var cells = ImpactScenario.Run(
            "cluster: { profile: production, nodes: 3, service: { time: 2ms, background: 2ms } }", Reads(1_000),
            LostDisk, "settle: 5s", "repeat: 1", "sweep: { workload.keys.preload: [false, true] }").Reports;

        Assert.Equal([true, false], cells.Select(cell => cell.Warnings.Contains(ModelWarnings.MissingKeys)));
        Assert.Equal(0, cells[0].Impact![Harm.Recovery].Value);
        Assert.InRange(cells[1].Impact![Harm.Recovery].Value!.Value, 2, 5);
        Assert.Equal(
            ["0 keys copied", "1,000 keys copied"],
            cells.Select(cell => new ImpactCell(cell.Impact!, Harm.Recovery).Lines[1].Text));
    }

    [Fact]
    public void A_preloaded_value_that_is_on_no_disk_is_a_lost_write()
    {
        var row = ImpactScenario.Run(
            "cluster: { profile: production, nodes: [C], quorum: { n: 1, r: 1, w: 1 } }", Reads(20), LostDisk,
            "repeat: 1").Reports[0].Impact!;

        Assert.Equal(20, row[Harm.LostWrites].Value);
        Assert.Equal(1, row[Harm.StaleReads].Value);
        Assert.Equal("no writes", row[Harm.FailedWrites].Note);
    }

    [Theory]
    [InlineData("profile: production")]
    [SlowData("versions: { mode: vector_clock }")]
    [SlowData("versions: { mode: last_write_wins }")]
    public void The_checkers_know_the_preloaded_values(string cluster)
    {
        var file = ImpactScenario.Read(
            $"cluster: {{ {cluster} }}",
            "workload: { clients: 1, keys: { count: 20, preload: true }, put: { modify: replace } }",
            "assert: [ { id: a, kind: linearizable }, { id: b, kind: no_lost_acked_writes }, "
            + "{ id: c, kind: converged, within: 1s } ]");

        var outcome = ScenarioRunner.RunToEnd(file, seed: 1);

        Assert.True(outcome.IsAsExpected, string.Join('\n', outcome.Verdicts));
        Assert.All(outcome.History.Keys.SelectMany(key => key.Reads), read => Assert.Equal(1, read.LiveCount));
    }

    [Theory]
    [InlineData("100000", "value_bytes: 268", true)]
    [InlineData("100001", "value_bytes: 0", false)]
    [InlineData("100000", "value_bytes: 269", false)]
    [InlineData("10", "modify: add_to_set", false)]
    [Limit("Preloaded keys")]
    public void Too_much_data_and_sets_are_refused(string count, string put, bool isValid)
    {
        var problems = ScenarioReader.Read(ImpactScenario.Write(
            "cluster: { quorum: { n: 5 } }",
            $"workload: {{ clients: 1, keys: {{ count: {count}, preload: true }}, put: {{ {put} }} }}")).Problems;

        Assert.Equal(isValid ? 0 : 1, problems.Length);
        Assert.All(problems, one => Assert.StartsWith("workload.keys.preload", one.Reason, StringComparison.Ordinal));
    }

    private static string Reads(int keys) => string.Create(
        CultureInfo.InvariantCulture,
        $"workload: {{ clients: auto, mix: {{ get: 1 }}, keys: {{ count: {keys}, preload: true }} }}");
}
