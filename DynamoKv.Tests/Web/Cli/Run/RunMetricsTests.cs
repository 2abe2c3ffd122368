using System.Text.Json.Nodes;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Run;

/// <summary>Tests the metrics in the files that 'run', 'merge' and 'experiment' write.</summary>
public sealed class RunMetricsTests : IDisposable
{
    private const string Scenario = """
        dynamokv: 1
        name: outage
        seed: 1
        until: 6s
        settle: 1s
        cluster: { nodes: { count: 3 }, ring: { tokens: 4 }, quorum: { sloppy: false } }
        workload: { clients: 30, stop: 1500ms, rate: { open: 20/s }, keys: { count: 3 }, mix: { put: 1 } }
        faults: [ { id: down, at: 1s, crash: { node: C } } ]
        assert:
          - { id: before, kind: availability, window: [0s, 900ms] }
          - { id: during, kind: availability, window: [1s, 1500ms] }
        repeat: 2
        sweep: { cluster.quorum.w: [1, 3] }
        """;

    private readonly RunCommandWorkspace _workspace = new();

    private string ScenarioPath => _workspace.WriteScenario("source.yaml", Scenario);

    public void Dispose() => _workspace.Dispose();

    [Slow]
    [Fact]
    public async Task Windowed_assertion_is_a_column_a_number_and_a_plot()
    {
        var run = await RunAsync("out", "--figure", "assert_during,hints_kept");

        Assert.Equal(["1", "1", "0", "0"], ReadColumn("out/results.csv", "assert_during_share"));
        Assert.Equal(["", "", "during", "during"], ReadColumn("out/results.csv", "failed_assertions"));
        Assert.Equal(["1", "1"], ReadColumn("out/means.csv", "assert_before_share"));
        Assert.Equal(["", "during"], ReadColumn("out/means.csv", "unexpected_assertions"));
        Assert.StartsWith("0.", ReadColumn("out/means.csv", "assert_during_share_high")[1], StringComparison.Ordinal);
        var files = _workspace.ReadAllFiles("out");
        Assert.Equal(0, (double)JsonNode.Parse(files["runs/outage-w---3-seed-1/verdicts.json"])![1]!["value"]!);
        Assert.Contains("Success rate, 1 to 1.5 s by w", files["outage-assert_during_share.svg"], StringComparison.Ordinal);
        Assert.Contains("outage-hints_kept.svg", files.Keys);
        Assert.Matches(@"w = 3 +during +availability +2 +2 +0% \(0 to ", run.Output);
    }

    [Fact]
    public async Task Measurement_is_not_shown_as_failed_but_keeps_its_outcome()
    {
        var path = _workspace.WriteScenario("tail.yaml", """
            dynamokv: 1
            name: tail
            until: 1s
            settle: 1s
            workload: { clients: 2 }
            assert: [ { id: tail, kind: latency, max: 1us, expect: any } ]
            """);

        var run = await RunCommandWorkspace.RunAsync(path, "--out", _workspace.GetPath("out"));

        Assert.Contains("tail latency: measured. ", run.Output, StringComparison.Ordinal);
        Assert.Equal([""], ReadColumn("out/results.csv", "failed_assertions"));
        var verdicts = _workspace.ReadAllFiles("out").Single(file => file.Key.EndsWith("/verdicts.json", StringComparison.Ordinal));
        Assert.Equal("fail", (string?)JsonNode.Parse(verdicts.Value)![0]!["outcome"]);
    }

    [Fact]
    public async Task Unknown_assertion_metric_is_rejected_before_anything_runs()
    {
        var error = await Assert.ThrowsAsync<SettingException>(() => RunAsync("out", "--figure", "assert_after"));

        Assert.Matches("'assert_after'.*assert_before_share, assert_during_share", error.Message);
        Assert.False(Directory.Exists(_workspace.GetPath("out")));
    }

    [Slow]
    [Fact]
    public async Task Run_and_experiment_write_identical_results()
    {
        await RunAsync("run");
        await RunExperimentAsync(ScenarioPath, "experiment");

        var files = _workspace.ReadResultFiles("experiment");
        Assert.True(files.Remove("outage.parts.jsonl") && files.Remove("outage.setup.yaml"));
        Assert.Equal(_workspace.ReadResultFiles("run"), files);
    }

    [Slow]
    [Fact]
    public async Task Experiment_moves_the_runs_of_a_changed_scenario_aside()
    {
        await RunExperimentAsync(ScenarioPath, "out");
        var before = _workspace.ReadAllFiles("out");
        var changed = Scenario.Replace("[1, 3]", "[2]", StringComparison.Ordinal);

        await RunExperimentAsync(_workspace.WriteScenario("source.yaml", changed), "out");

        Assert.Equal(["2", "2"], ReadColumn("out/results.csv", "cluster.quorum.w"));
        Assert.Equal(before["results.jsonl"], _workspace.ReadAllFiles("out")["before-1/results.jsonl"]);
    }

    [Slow]
    [Fact]
    public async Task Experiment_keeps_another_scenario_file_of_the_same_name()
    {
        var other = Scenario.Replace("[1, 3]", "[2]", StringComparison.Ordinal);
        var path = _workspace.WriteScenario("outage.yaml", other);
        await RunExperimentAsync(path, "");

        var errors = await RunExperimentAsync(ScenarioPath, "");

        Assert.Equal(other, File.ReadAllText(path));
        Assert.Contains("different version", errors, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Runs_of_an_older_version_resume_and_merge_with_missing_metrics()
    {
        await RunAsync("old", "--repeat", "1");
        await RunAsync("new");
        RewriteLines("old/results.jsonl", line => RemoveProperty(line, "metrics"));

        await RunCommandWorkspace.MergeAsync(
            _workspace.GetPath("old"), _workspace.GetPath("new"), "--out", _workspace.GetPath("merged"));
        var resumed = await RunAsync("old", "--resume");

        Assert.Equal(_workspace.ReadResultFiles("new"), _workspace.ReadResultFiles("merged"));
        Assert.Equal(["", "1", "", "0"], ReadColumn("old/results.csv", "assert_during_share"));
        Assert.Equal(["", ""], ReadColumn("old/means.csv", "hints_kept"));
        Assert.Equal(ReadColumn("new/means.csv", "put_p50_ms"), ReadColumn("old/means.csv", "put_p50_ms"));
        Assert.Contains("older version", resumed.Errors, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Sampled_convergence_time_of_an_older_experiment_is_missing()
    {
        await RunExperimentAsync(ScenarioPath, "out");
        var gossip = ReadColumn("out/outage-means.csv", "gossip_messages");
        RewriteLines(
            "out/outage.parts.jsonl",
            line => line[..line.IndexOf('{')] + RemoveProperty(line[line.IndexOf('{')..], "Quantiles"));

        await RunExperimentAsync(ScenarioPath, "out");

        Assert.Equal(["", "", "", ""], ReadColumn("out/outage-runs.csv", "replicas_equal_after_s"));
        Assert.Equal(gossip, ReadColumn("out/outage-means.csv", "gossip_messages"));
    }

    private static string RemoveProperty(string json, string name)
    {
        var document = JsonNode.Parse(json)!.AsObject();
        Assert.True(document.Remove(name));
        return document.ToJsonString();
    }

    private void RewriteLines(string name, Func<string, string> rewrite) =>
        File.WriteAllLines(_workspace.GetPath(name), File.ReadAllLines(_workspace.GetPath(name)).Select(rewrite));

    private Task<(int Code, string Output, string Errors)> RunAsync(string folder, params string[] options) =>
        RunCommandWorkspace.RunAsync([ScenarioPath, "--out", _workspace.GetPath(folder), .. options]);

    private async Task<string> RunExperimentAsync(string scenario, string folder)
    {
        using var errors = new StringWriter();
        await CliRunner.RunAsync(
            ["experiment", scenario, "--out", _workspace.GetPath(folder)], TextWriter.Null, errors);
        return errors.ToString();
    }

    private string[] ReadColumn(string name, string column)
    {
        var rows = File.ReadAllLines(_workspace.GetPath(name)).Select(line => line.Split(',')).ToArray();
        return [.. rows.Skip(1).Select(row => row[Array.IndexOf(rows[0], column)])];
    }
}
