// Tests the 'run' command: exit codes, the results folder, sharding, merging and resuming.
using System.Security.Cryptography;
using System.Text.Json;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Run;

public sealed class RunCommandTests : IDisposable
{
    private const string ScenarioHeader = "dynamokv: 1\nname: tiny\nuntil: 1s\nsettle: 1s\ncluster: { nodes: { count: 3 }, ring: { tokens: 4 } }\n";
    private const string SinglePutWorkload = "workload: { script: [ { at: 100ms, id: w1, client: ann, put: { key: k, value: milk } } ] }\n";

    private readonly RunCommandWorkspace _workspace = new();

    public void Dispose() => _workspace.Dispose();

    [Theory]
    [InlineData("{ id: a1, kind: no_lost_acked_writes }", 0, "a1 no_lost_acked_writes: pass (expected: pass). 1 acknowledged write ")]
    [InlineData("{ id: a1, kind: no_lost_acked_writes, expect: fail }", ExitCodes.Failure, "a1 no_lost_acked_writes: pass (expected: fail)")]
    [InlineData("{ id: a1, kind: latency, op: put, p: 100, max: 1us }", ExitCodes.Failure, "a1 latency: fail (expected: pass)")]
    [InlineData("{ id: a1, kind: siblings, max: 1 }", ExitCodes.Inconclusive, "a1 siblings: unknown (expected: pass). No read")]
    public async Task Exit_code_reflects_the_assertion_results(string assertion, int code, string expectedOutput)
    {
        var run = await RunCommandWorkspace.RunAsync(_workspace.WriteScenario("tiny.yaml", $"{ScenarioHeader}{SinglePutWorkload}assert: [ {assertion} ]\n"));

        Assert.Contains(expectedOutput, run.Output, StringComparison.Ordinal);
        Assert.Equal((code, code == ExitCodes.Failure), (run.Code, run.Errors.Contains("'--out results'", StringComparison.Ordinal)));
        Assert.True(code == ExitCodes.Failure || run.Errors.Length == 0, run.Errors);
    }

    [Fact]
    public async Task Omits_a_percentile_when_there_are_too_few_operations()
    {
        var run = await RunCommandWorkspace.RunAsync(_workspace.WriteScenario("tiny.yaml", ScenarioHeader + SinglePutWorkload), "--out", _workspace.GetPath("out"));
        Assert.Matches($@"\ntiny +1 +{ReportText.NothingAsserted} +- +- .* -\s+{SweepMetrics.TooFewSamplesText}\r?\n", run.Output);
        var row = _workspace.ReadAllFiles("out")["results.csv"].Split('\n')[1].Split(',');
        Assert.Equal((true, ""), (double.Parse(row[13], CultureInfo.InvariantCulture) > 0, row[14]));
    }

    [Fact]
    public async Task Failed_assertion_reports_the_fault_that_was_active()
    {
        const string PauseFault = "faults: [ { id: p1, at: 50ms, for: 900ms, pause: { node: C } } ]\n";
        var run =
            await RunCommandWorkspace.RunAsync(
                _workspace.WriteScenario(
                    "tiny.yaml",
                    $"{ScenarioHeader}{SinglePutWorkload}{PauseFault}assert: [ {{ id: a1, kind: latency, max: 1us }} ]\n"));
        Assert.Matches(@"a1 latency: fail .* Active fault at the time: [^.]*\bC\b[^.]*\.", run.Output);
    }

    [Fact]
    public async Task Output_lists_sweep_cells_in_order_with_links_to_failure_logs()
    {
        var text = RunCommandWorkspace.SweepScenario.Replace("cluster.quorum.r: [1, 2]", "cluster.timeout: [2s, 10s]", StringComparison.Ordinal)
            .Replace("max: 100%", "max: 100%, expect: fail", StringComparison.Ordinal);
        var run = await RunCommandWorkspace.RunAsync(_workspace.WriteScenario("small.yaml", text), "--out", _workspace.GetPath("out"));

        Assert.Matches("(?s)timeout = 2s .*timeout = 10s ", run.Output[run.Output.IndexOf("Scenario  ", StringComparison.Ordinal)..]);
        Assert.Contains("in log.jsonl,", run.Errors, StringComparison.Ordinal);
        Assert.Contains(_workspace.GetPath("out/runs"), run.Errors, StringComparison.Ordinal);
        Assert.NotEmpty(Directory.GetFiles(_workspace.GetPath("out/runs"), "log.jsonl", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Invalid_scenario_reports_each_error_with_its_position()
    {
        _workspace.WriteScenario("good.yaml", ScenarioHeader + SinglePutWorkload);
        var bad = _workspace.WriteScenario("bad.yaml", $"{ScenarioHeader}seeds: 3\ncluster: {{ quorums: {{}} }}\nassert: [ {{ id: a1, kind: lost_writes }} ]\n");

        var run = await RunCommandWorkspace.RunAsync(_workspace.GetPath("."), "--out", _workspace.GetPath("out"));

        Assert.Equal((ExitCodes.Inconclusive, ""), (run.Code, run.Output));
        Assert.All(run.Errors.Trim().Split('\n'), line => Assert.Matches(@"bad\.yaml: line \d+, column \d+: .*[.?]$", line.TrimEnd('\r')));
        Assert.Matches("line 6, column 1: .*'seeds'.*Did you mean 'seed'", run.Errors);
        Assert.False(Directory.Exists(_workspace.GetPath("out")));
        Assert.True(File.Exists(bad));
    }

    /// <summary>
    /// Regression test: two keys that differed only by an umlaut were decoded as one key, which changed the verdict.
    /// </summary>
    [Fact]
    public async Task Rejects_a_latin1_scenario_but_accepts_utf16_with_a_byte_order_mark()
    {
        var text = $"{ScenarioHeader}workload: {{ script: [ {{ at: 100ms, id: w1, client: ann, via: A, put: {{ key: \"k\u00E4se\", value: milk }} }},\n"
            + "    { after: w1.ok, id: w2, client: ann, via: A, put: { key: \"k\u00F6se\", value: bread } }, { after: w2.ok, id: d2, client: ann, via: A, delete: { key: \"k\u00F6se\" } } ] }\n"
            + "assert: [ { id: a1, kind: eventually, state: \"A.has('k\u00E4se')\", within: 1s } ]\n";
        var path = _workspace.GetPath("umlauts.yaml");

        await File.WriteAllTextAsync(path, text, Encoding.Latin1, TestContext.Current.CancellationToken);
        var ansi = await RunCommandWorkspace.RunAsync(path);
        Assert.Equal((ExitCodes.Inconclusive, ""), (ansi.Code, ansi.Output));
        Assert.StartsWith($"{path}: line 6, column 79: ", ansi.Errors, StringComparison.Ordinal);
        Assert.Matches("0xE4.*UTF-8", ansi.Errors);

        await File.WriteAllTextAsync(path, text, Encoding.Unicode, TestContext.Current.CancellationToken);
        Assert.Equal(0, (await RunCommandWorkspace.RunAsync(path)).Code);
    }

    [Theory]
    [InlineData("requires a scenario.*run --help")]
    [InlineData("'nowhere.yaml' does not exist", "nowhere.yaml")]
    [InlineData("'--sed'.*Did you mean '--seed'", "x.yaml", "--sed", "3")]
    [InlineData("'-3' for --seed.*non-negative", "x.yaml", "--seed", "-3")]
    [InlineData("'often' for --repeat.* 1 to 1000000", "x.yaml", "--repeat", "often")]
    [InlineData("'0' for --parallel.* 1 to 256", "x.yaml", "--parallel", "0")]
    [InlineData("'3/2' for --shard.*2/4", "x.yaml", "--shard", "3/2")]
    [InlineData("--resume requires --out", "x.yaml", "--resume")]
    [InlineData("'\u2013seed'.*Character 1 .*U\\+2013.*'-'", "\u2013seed", "3")]
    [InlineData("--out requires a value.*run --help", "x.yaml", "--out")]
    [InlineData("'some' for --keep.*'all'", "x.yaml", "--keep", "some")]
    [InlineData("'zip' for --logs.*plain, gzip or none", "x.yaml", "--logs", "zip")]
    [InlineData("'stale_read'.*Did you mean 'stale_reads'", "x.yaml", "--figure", "get_p50_ms,stale_read")]
    public async Task Invalid_run_arguments_are_rejected_with_a_specific_message(string pattern, params string[] arguments) =>
        Assert.Matches(pattern, (await Assert.ThrowsAsync<SettingException>(() => RunCommandWorkspace.RunAsync(arguments))).Message);

    [Fact]
    public async Task Results_folder_contains_all_output_files_of_a_run()
    {
        await RunCommandWorkspace.RunAsync(
            _workspace.WriteScenario(
                "tiny.yaml",
                $"{ScenarioHeader}{SinglePutWorkload}assert: [ {{ id: a1, kind: no_lost_acked_writes }} ]\n"),
            "--out", _workspace.GetPath("out"));

        var files = _workspace.ReadAllFiles("out");
        var record = RunRecord.FromJsonLine(files["results.jsonl"].Trim())!;
        var log = files["runs/tiny-seed-42/log.jsonl"];
        Assert.Equal(
            ["history.csv", "latency.svg", "log.jsonl", "operations.csv", "replay.html", "rest.csv", "shiviz.log", "throughput.svg", "verdicts.json"],
            files.Keys.Where(name => name.StartsWith("runs", StringComparison.Ordinal)).Select(Path.GetFileName));
        Assert.Equal((record.LogLines, record.Hash), (log.Count(c => c == '\n'), Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(log)))));
        Assert.Equal("pass", JsonElement.Parse(files["runs/tiny-seed-42/verdicts.json"])[0].GetProperty("outcome").GetString());
        Assert.Equal(2, files["runs/tiny-seed-42/history.csv"].Split("put,k,milk", StringSplitOptions.None).Length);
        Assert.Equal(2, files["results.csv"].Trim().Split('\n').Length);
        Assert.Contains("tiny", files["summary.txt"], StringComparison.Ordinal);
        Assert.All(files.Where(file => file.Key.EndsWith(".html", StringComparison.Ordinal) || file.Key.EndsWith(".svg", StringComparison.Ordinal)),
            file => Assert.DoesNotMatch("(src|href|url)\\s*[=(]\\s*[\"']?https?:", file.Value));
    }

    [Slow]
    [Fact]
    public async Task Merged_shards_are_byte_identical_to_an_unsharded_run()
    {
        var scenario = _workspace.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);
        Assert.Equal(0, (await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("whole"))).Code);
        // Six runs in four shards, so two shards get two runs each.
        string[] shardFolders = [.. Enumerable.Range(1, 4).Select(shard => _workspace.GetPath($"part-{shard}"))];
        for (var shard = 1; shard <= 4; shard++)
        {
            Assert.Equal(0, (await RunCommandWorkspace.RunAsync(scenario, "--out", shardFolders[shard - 1], "--shard", $"{shard}/4", "--parallel", "1")).Code);
        }

        Assert.Equal(0, await RunCommandWorkspace.MergeAsync([.. shardFolders, "--out", _workspace.GetPath("joined")]));

        Assert.Equal(_workspace.ReadResultFiles("whole"), _workspace.ReadResultFiles("joined"));
        Assert.Equal(6, File.ReadAllLines(_workspace.GetPath("joined/results.jsonl")).Length);
        var rows = File.ReadAllLines(_workspace.GetPath("joined/results.csv")).Select(line => line.Split(',')).ToArray();
        Assert.Equal("hash,attempts,cluster.quorum.r", string.Join(',', rows[0][19..22]));
        Assert.Equal(["1", "1", "1", "2", "2", "2"], rows[1..].Select(row => row[21]));
        Assert.Equal(3, File.ReadAllLines(_workspace.GetPath("joined/means.csv")).Length);
        Assert.True(File.Exists(_workspace.GetPath("joined/small-sweep-stale_reads.svg")));
        Assert.Equal([1, 1, 2, 2], shardFolders.Select(shard => File.ReadAllLines(Path.Combine(shard, "results.jsonl")).Length).Order());
    }

    [Slow]
    [Fact]
    public async Task Resume_restores_the_full_results_after_an_interrupted_write()
    {
        var scenario = _workspace.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out"));
        var (completeResults, results) = (_workspace.ReadResultFiles("out"), _workspace.GetPath("out/results.jsonl"));
        var lines = File.ReadAllLines(results);
        // Simulates a process that was killed mid-line.
        File.WriteAllText(results, $"{lines[0]}\n{lines[4]}\n{lines[2][..100]}");
        File.Delete(_workspace.GetPath("out/results.csv"));

        var error = await Assert.ThrowsAsync<SettingException>(() => RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out")));
        using var originalFileReader = new StreamReader(new FileStream(results, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
        var run = await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out"), "--resume");

        // The file was replaced, not truncated in place.
        Assert.EndsWith(lines[2][..100], await originalFileReader.ReadToEndAsync(TestContext.Current.CancellationToken), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_workspace.GetPath("out"), "*.half"));
        Assert.Contains("--resume", error.Message, StringComparison.Ordinal);
        Assert.Equal(0, run.Code);
        Assert.Equal(completeResults, _workspace.ReadResultFiles("out"));
    }

    [Slow]
    [Fact]
    public async Task Resume_with_more_seeds_extends_the_existing_results()
    {
        var scenario = _workspace.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("whole"));
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out"), "--repeat", "1");

        Assert.Equal(0, (await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out"), "--resume")).Code);
        Assert.Equal(_workspace.ReadResultFiles("whole"), _workspace.ReadResultFiles("out"));
    }

    [Slow]
    [Fact]
    public async Task Resuming_with_a_different_seed_is_rejected()
    {
        var scenario = _workspace.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);
        // This shard does not contain the first run.
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out"), "--shard", "2/2", "--repeat", "1");

        string[] arguments = [scenario, "--out", _workspace.GetPath("out"), "--resume", "--seed"];
        var error = await Assert.ThrowsAsync<SettingException>(() => RunCommandWorkspace.RunAsync([.. arguments, "50"]));

        Assert.Matches("seed 3,.* seed 50.*'--seed 3'", error.Message);
        Assert.Equal(0, (await RunCommandWorkspace.RunAsync([.. arguments, "3"])).Code);
    }

    [Slow]
    [Fact]
    public async Task Resuming_with_fewer_seeds_preserves_existing_results()
    {
        var scenario = _workspace.WriteScenario("sweep.yaml", "# A comment of its author.\n" + RunCommandWorkspace.SweepScenario);
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out"));

        Assert.Equal(0, (await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out"), "--resume", "--keep", "all", "--repeat", "2")).Code);

        Assert.Equal(6, File.ReadAllLines(_workspace.GetPath("out/results.jsonl")).Length);
        Assert.Equal(4, Directory.GetFiles(_workspace.GetPath("out/runs"), "history.csv", SearchOption.AllDirectories).Length);
    }

    [Slow]
    [Fact]
    public async Task Scenario_file_in_the_results_folder_is_not_overwritten()
    {
        var scenario = _workspace.WriteScenario("small-sweep.yaml", "# A comment of its author.\n" + RunCommandWorkspace.SweepScenario);

        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath(""), "--repeat", "1");

        Assert.StartsWith("# A comment", File.ReadAllText(scenario), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--keep", "all", "--keep requires --out")]
    [InlineData("--figure", "hints_kept", "--figure requires --out")]
    public async Task Rejects_options_that_would_have_no_effect(string option, string value, string pattern) =>
        Assert.Matches(pattern, (await Assert.ThrowsAsync<SettingException>(() => RunCommandWorkspace.RunAsync("a.yaml", option, value))).Message);

    [Slow]
    [Fact]
    public async Task A_new_title_or_summary_does_not_prevent_resuming()
    {
        var results = _workspace.GetPath("results");
        await RunCommandWorkspace.RunAsync(_workspace.WriteScenario("old.yaml", RunCommandWorkspace.SweepScenario), "--out", results, "--repeat", "1");
        var reworded = RunCommandWorkspace.SweepScenario.Replace("summary: \"Two", "title: Read quorums\nsummary: \"Compares two", StringComparison.Ordinal);

        var (code, _, _) = await RunCommandWorkspace.RunAsync(_workspace.WriteScenario("new.yaml", reworded), "--out", results, "--repeat", "2", "--resume");

        Assert.Equal((0, 4), (code, File.ReadAllLines(Path.Combine(results, "results.jsonl")).Length));
        Assert.Equal(GetSetup(RunCommandWorkspace.SweepScenario), GetSetup(reworded));

        static string GetSetup(string text) => new SweepExperiment(Engine.Scenarios.ScenarioReader.Require(text)).Setup;
    }

    [Slow]
    [Fact]
    public async Task Resume_and_merge_reject_results_from_a_different_scenario_version()
    {
        var scenario = _workspace.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("one"), "--repeat", "1");
        await RunCommandWorkspace.RunAsync(
            _workspace.WriteScenario(
                "other.yaml", RunCommandWorkspace.SweepScenario.Replace("40/s", "41/s", StringComparison.Ordinal)),
            "--out", _workspace.GetPath("two"), "--repeat", "1");

        var resumeError = await Assert.ThrowsAsync<SettingException>(() => RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("two"), "--repeat", "1", "--resume"));
        var mergeError =
            await Assert.ThrowsAsync<SettingException>(
                () =>
                    RunCommandWorkspace.MergeAsync(
                        _workspace.GetPath("one"), _workspace.GetPath("two"), "--out", _workspace.GetPath("both")));
        File.WriteAllText(_workspace.GetPath("two/small-sweep.yaml"), File.ReadAllText(_workspace.GetPath("one/small-sweep.yaml")));
        var resultMismatchError =
            await Assert.ThrowsAsync<SettingException>(
                () =>
                    RunCommandWorkspace.MergeAsync(
                        _workspace.GetPath("one"), _workspace.GetPath("two"), "--out", _workspace.GetPath("both")));

        Assert.Contains("different version of the scenario 'small-sweep'", resumeError.Message, StringComparison.Ordinal);
        Assert.Matches("Cannot merge.*different version of the scenario 'small-sweep.yaml'", mergeError.Message);
        Assert.Contains("has a different result", resultMismatchError.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Progress_shows_the_simulation_rate_and_the_remaining_time() => Assert.Equal(
        "12 of 61 runs, 20.0 simulated seconds per second, 18 s remaining",
        RunProgressReporter.FormatProgress(12, 61, TimeSpan.FromSeconds(240), TimeSpan.FromSeconds(600), TimeSpan.FromSeconds(12)));
}
