using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Tests.Scenarios.Library;

/// <summary>
/// Tests that each scenario's assertion is sensitive to the setting that the scenario demonstrates. An assertion that
/// holds for every value proves nothing.
/// </summary>
[Slow]
public sealed class AssertionSensitivityTests
{
    [Theory]
    [InlineData("a-burst-waits-in-line", "cluster.service.time", "200us", "a2")]
    [InlineData("a-coordinator-ahead-of-its-time", "faults.ahead.clock.offset", "0ms", "a2")]
    [InlineData("a-damaged-row-is-repaired", "cluster.anti_entropy", "off", "a1")]
    [InlineData("a-rack-is-lost", "cluster.racks", "{}", "a1")]
    [InlineData("a-fast-clock-does-no-harm", "cluster.versions.mode", "last_write_wins", "a2")]
    [InlineData("a-retry-storm", "workload.retry.max", "0", "a2")]
    [InlineData("a-retry-storm-is-held-back", "workload.retry", "{ policy: timeouts, max: 5, timeout: 300ms }", "a2")]
    [InlineData("a-rolling-restart", "workload.retry.max", "0", "a1")]
    [InlineData("a-slow-node", "faults.gray.slow.by", "1ms", "a2")]
    [InlineData("a-slow-node-is-gone-around", "workload.retry.timeout", "5s", "a2")]
    [InlineData("a-slow-disk-hides-behind-the-quorum", "cluster.quorum.w", "3", "a1")]
    [InlineData("anti-entropy-alone", "cluster.anti_entropy", "off", "a1")]
    [InlineData("anti-entropy-mends-what-hints-dropped", "cluster.anti_entropy", "off", "a2")]
    [InlineData("availability-with-one-node-down", "cluster.quorum", "{ n: 3, r: 2, w: 3, sloppy: false }", "a1")]
    [InlineData("both-sides-of-a-partition-accept", "cluster.quorum.sloppy", "false", "a1")]
    [InlineData("bounded-staleness", "cluster.quorum.r", "3", "a2")]
    [InlineData("buffered-writes-lose-the-unflushed", "cluster.buffered_writes", "off", "a1")]
    [InlineData("client-driven-coordination", "workload.coordination", "server_driven", "a1")]
    [InlineData("dotted-versions-with-merge-lose-nothing", "cluster.versions.mode", "last_write_wins", "a1")]
    [InlineData("figure-three", "cluster.versions.mode", "last_write_wins", "a1")]
    [InlineData("hinted-handoff", "cluster.hints", "off", "a2")]
    [InlineData("hints-that-overflow", "cluster.hints.max", "10000", "a2")]
    [InlineData("last-write-wins-loses-concurrent-writes", "cluster.versions.mode", "dotted", "a1")]
    [InlineData("last-write-wins-and-a-clock-that-lags", "cluster.versions.mode", "dotted", "a1")]
    [InlineData("new-old-inversion", "cluster.read_repair", "sync", "a1")]
    [InlineData("no-sibling-explosion", "cluster.versions.mode", "vector_clock", "a1")]
    [InlineData("quorum-overlap-reads-fresh", "cluster.quorum.r", "1", "a1")]
    [InlineData("read-repair-alone", "cluster.read_repair", "off", "a1")]
    [InlineData("read-your-writes-broken", "cluster.quorum", "{ n: 3, r: 3, w: 3 }", "a1")]
    [InlineData("session-guarantees-kept", "cluster.quorum", "{ n: 3, r: 1, w: 1, sloppy: false }", "a1")]
    [InlineData("sibling-explosion", "cluster.versions.mode", "dotted", "a1")]
    [InlineData("stale-read-under-partition", "cluster.quorum.r", "2", "a1")]
    [InlineData("strict-quorum-refuses-a-minority", "cluster.quorum.r", "1", "a3")]
    [InlineData("sync-repair-removes-inversion", "cluster.read_repair", "off", "a1")]
    [InlineData("two-sites-apart-for-43-seconds", "faults.apart.for", "100ms", "a2")]
    [InlineData("two-sites-apart-keep-both", "cluster.versions.mode", "last_write_wins", "a2")]
    [InlineData("truncated-clocks-make-false-siblings", "cluster.versions.max_entries", "200", "a1")]
    public void Changing_the_demonstrated_setting_flips_the_assertion_result(string name, string path, string value, string id)
    {
        var file = ScenarioLibraryFixture.LoadScenario(name) with { Repeat = 1, Sweep = [new SweepAxis(path, [ParseYamlValue(value)])] };

        var verdict = ScenarioRunner.RunToEnd(SweepCells.Of(file).Single().File, file.Seed).Verdicts.Single(one => one.Id == id);

        Assert.True(verdict.IsAsExpected == false, string.Create(CultureInfo.InvariantCulture, $"With {path} = {value}: {verdict}"));
    }

    private static TextNode ParseYamlValue(string text) => ((TextNode.Mapping)YamlText.Parse($"value: {text}")).Find("value")!;
}
