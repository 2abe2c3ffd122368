// Tests which files are saved for each run in a results folder.
using System.IO.Compression;
using System.Security.Cryptography;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Web.Cli.Run;

namespace DynamoKv.Tests.Cli.Run;

public sealed class RunOutputOptionsTests : IDisposable
{
    private readonly RunCommandWorkspace _workspace = new();

    public void Dispose() => _workspace.Dispose();

    [Slow]
    [Fact]
    public async Task Resuming_with_the_keep_all_option_adds_the_missing_histories()
    {
        var scenario = _workspace.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario);

        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out"));
        Assert.Equal(2, ListHistoryFiles("out").Length); // By default, only the first run of each cell keeps its history.
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("out"), "--resume", "--keep", "all");
        await RunCommandWorkspace.RunAsync(scenario, "--out", _workspace.GetPath("whole"), "--keep", "all");

        Assert.Equal(6, ListHistoryFiles("out").Length);
        Assert.Equal(_workspace.ReadResultFiles("whole"), _workspace.ReadResultFiles("out"));
    }

    /// <summary>
    /// Output is saved for the first run and the next 10 failed runs, so 3 of 14 failed runs are omitted.
    /// </summary>
    [Slow]
    [Theory]
    [InlineData(11, 0)]
    [InlineData(14, 3)]
    public async Task Saves_output_for_a_limited_number_of_failed_runs(int runs, int omitted)
    {
        var run = await RunCommandWorkspace.RunAsync(AddFailingScenario(), "--repeat", $"{runs}", "--out", _workspace.GetPath("out"));

        Assert.Equal(Enumerable.Range(3, 11).Select(seed => $"failing-seed-{seed}").Order(StringComparer.Ordinal), ListRunFolders("out"));
        Assert.Equal(omitted > 0, run.Errors.Contains($" {omitted} more runs ", StringComparison.Ordinal));
    }

    [Slow]
    [Fact]
    public async Task Resumed_and_merged_sweeps_match_an_uninterrupted_sweep()
    {
        var scenario = AddFailingScenario();
        string[] arguments = [scenario, "--repeat", "14"];
        await RunCommandWorkspace.RunAsync([.. arguments, "--out", _workspace.GetPath("whole")]);
        // Later runs finish before the first run.
        await RunCommandWorkspace.RunAsync([.. arguments, "--out", _workspace.GetPath("out"), "--shard", "2/2"]);
        await RunCommandWorkspace.RunAsync([.. arguments, "--out", _workspace.GetPath("rest"), "--shard", "1/2"]);
        Assert.Contains("failing-seed-16", ListRunFolders("out"));

        await RunCommandWorkspace.MergeAsync(_workspace.GetPath("out"), _workspace.GetPath("rest"), "--out", _workspace.GetPath("joined"));
        await RunCommandWorkspace.RunAsync([.. arguments, "--out", _workspace.GetPath("out"), "--resume"]);

        Assert.Equal(_workspace.ReadResultFiles("whole"), _workspace.ReadResultFiles("out"));
        Assert.Equal(_workspace.ReadResultFiles("whole"), _workspace.ReadResultFiles("joined"));
    }

    [Slow]
    [Fact]
    public async Task Resuming_with_the_keep_all_option_preserves_failed_run_histories()
    {
        string[] arguments = [AddFailingScenario(), "--repeat", "14", "--keep", "all"];
        await RunCommandWorkspace.RunAsync([.. arguments, "--out", _workspace.GetPath("whole")]);
        await RunCommandWorkspace.RunAsync([.. arguments, "--out", _workspace.GetPath("out"), "--shard", "2/2"]);
        await RunCommandWorkspace.RunAsync([.. arguments, "--out", _workspace.GetPath("out"), "--resume"]);

        Assert.Equal(14, ListHistoryFiles("out").Length);
        Assert.Equal(_workspace.ReadResultFiles("whole"), _workspace.ReadResultFiles("out"));
    }

    [Theory]
    [InlineData("plain", "in log.jsonl,")]
    [SlowData("gzip", "in log.jsonl.gz,")]
    [SlowData("none", "replay.html")]
    public async Task Failure_message_points_to_a_log_file_only_if_one_was_written(string logs, string expected)
    {
        var run = await RunCommandWorkspace.RunAsync(AddFailingScenario(), "--out", _workspace.GetPath("out"), "--logs", logs);
        Assert.Contains(expected, run.Errors, StringComparison.Ordinal);
        Assert.Equal(logs != "none", run.Errors.Contains("log.jsonl", StringComparison.Ordinal));
    }

    [Slow]
    [Fact]
    public async Task Decompressed_log_matches_the_hash_of_its_run()
    {
        await RunCommandWorkspace.RunAsync(_workspace.WriteScenario("sweep.yaml", RunCommandWorkspace.SweepScenario),
            "--repeat", "1", "--out", _workspace.GetPath("out"), "--logs", "gzip");
        var record = RunRecord.FromJsonLine(File.ReadLines(_workspace.GetPath("out/results.jsonl")).First())!;

        Assert.Empty(Directory.GetFiles(_workspace.GetPath("out"), "log.jsonl", SearchOption.AllDirectories));
        using var log = new GZipStream(File.OpenRead(_workspace.GetPath("out/runs/small-sweep-r---1-seed-3/log.jsonl.gz")),
            CompressionMode.Decompress);
        Assert.Equal(record.Hash, Convert.ToHexStringLower(
            await SHA256.HashDataAsync(log, TestContext.Current.CancellationToken)));
    }

    [Theory]
    [InlineData(null, "log")]
    [InlineData("gzip", "log.gz")]
    [InlineData("none", null)]
    public void Logs_are_written_uncompressed_by_default(string? format, string? file)
    {
        var folder = Directory.CreateDirectory(_workspace.GetPath("logs")).FullName;
        (format is null
                ? new RunOutputOptions()
                : new RunOutputOptions(LogFormat: RunOutputOptions.ParseLogFormat(format)!.Value)).WriteLog(
            folder, "log", text => text.WriteLine("a line"));
        Assert.Equal(file, Directory.GetFiles(folder).Select(Path.GetFileName).SingleOrDefault());
    }

    private string AddFailingScenario() => _workspace.WriteScenario("failing.yaml", """
        dynamokv: 1
        name: failing
        seed: 3
        until: 200ms
        settle: 100ms
        cluster: { nodes: { count: 3 }, ring: { tokens: 4 }, anti_entropy: off }
        workload: { script: [ { at: 100ms, id: w1, client: ann, put: { key: k, value: milk } } ] }
        assert: [ { id: a1, kind: latency, max: 1us } ]
        """);

    private IEnumerable<string?> ListRunFolders(string name) =>
        Directory.GetDirectories(_workspace.GetPath($"{name}/runs")).Select(Path.GetFileName).Order(StringComparer.Ordinal);

    private string[] ListHistoryFiles(string name) =>
        Directory.GetFiles(_workspace.GetPath(name), "history.csv", SearchOption.AllDirectories);
}
