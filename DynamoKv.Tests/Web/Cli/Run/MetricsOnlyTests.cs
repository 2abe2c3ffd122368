using DynamoKv.Engine.RunRecords;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Run;

/// <summary>Tests the --metrics-only option and the timeline files.</summary>
public sealed class MetricsOnlyTests : IDisposable
{
    private static readonly string[] SharedFiles =
    [
        "means.csv", "timeline.csv", "periods.csv", "impact.csv", "nodes.csv", "conclusion.txt", "summary.txt",
        "quick-timeline-operations_done.svg",
    ];

    private readonly TemporaryFolder _folder = new();

    public MetricsOnlyTests() => File.WriteAllText(GetPath("quick.yaml"), """
        dynamokv: 1
        name: quick
        until: 3s
        settle: 1s
        workload: { clients: auto, rate: { open: 20/s } }
        faults: [ { id: out, at: 1s, for: 1s, crash: { node: C } } ]
        repeat: 2
        sweep: { faults.out.for: [1s, 500ms] }
        """);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("run")]
    [SlowData("experiment")]
    public async Task Writes_the_same_tables_and_plots_without_run_folders_and_hashes(string command)
    {
        await RunAsync("run", "full");
        var output = await RunAsync(command, "metrics", "--metrics-only");

        Assert.All(SharedFiles, name => Assert.Equal(Read("full", name), Read("metrics", name)));
        Assert.Equal(1 + (2 * 30), Read("metrics", "timeline.csv").Count(character => character == '\n'));
        Assert.Matches(@"out\.for = 500ms +during +1 to 1\.5 ", output);
        Assert.False(Directory.Exists(GetPath("metrics", "runs")));
        Assert.All(ResultsFolder.ReadRecords(GetPath("metrics")), record => Assert.Empty(record.Hash));
    }

    [Slow]
    [Fact]
    public async Task Resuming_or_merging_with_full_runs_adds_the_hashes()
    {
        await RunAsync("run", "full");
        await RunAsync("run", "metrics", "--metrics-only");
        using var output = new StringWriter();

        string[] merge = ["merge", GetPath("metrics"), GetPath("full"), "--out", GetPath("merged")];
        Assert.Equal(0, await CliRunner.RunAsync(merge, output, output));
        await RunAsync("run", "metrics", "--resume");

        Assert.All((string[])[.. SharedFiles, "results.jsonl"], name =>
            Assert.Equal([Read("full", name), Read("full", name)], [Read("metrics", name), Read("merged", name)]));
        Assert.Equal(2, Directory.GetDirectories(GetPath("metrics", "runs")).Length);
    }

    [Slow]
    [Fact]
    public async Task Merged_shards_give_the_same_impact_table_and_conclusion()
    {
        var printed = await RunAsync("run", "whole", "--metrics-only");
        await RunAsync("run", "first", "--metrics-only", "--shard", "1/2");
        await RunAsync("run", "second", "--metrics-only", "--shard", "2/2");

        string[] merge = ["merge", GetPath("second"), GetPath("first"), "--out", GetPath("merged")];
        Assert.Equal(0, await CliRunner.RunAsync(merge, TextWriter.Null, TextWriter.Null));

        Assert.All(SharedFiles, name => Assert.Equal(Read("whole", name), Read("merged", name)));
        Assert.Contains(Read("whole", "conclusion.txt").Split(" Clients: ")[0], printed, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Runs_that_were_stored_without_their_impact_are_not_measured()
    {
        await RunAsync("run", "old", "--metrics-only");
        var older = Read("old", "results.jsonl").Replace("\"impact\":", "\"ignored\":", StringComparison.Ordinal);
        await File.WriteAllTextAsync(GetPath("old", "results.jsonl"), older, TestContext.Current.CancellationToken);

        var printed = await RunAsync("run", "old", "--metrics-only", "--resume", "--repeat", "3");

        Assert.Matches("out.for = 1s( +not measured){7}", printed);
        Assert.Matches(",3,+false,+false,+not measured,+\n$", Read("old", "impact.csv"));
    }

    [Theory]
    [InlineData("for = 500ms")]
    [SlowData("out.for = 500ms")]
    public async Task A_cell_can_be_selected_by_its_key_or_its_label(string name)
    {
        await RunAsync("run", "one", "--metrics-only", "--cell", name);

        Assert.Equal(["for = 500ms", "for = 500ms"], ResultsFolder.ReadRecords(GetPath("one")).Select(run => run.Cell));
    }

    [Theory]
    [InlineData("--keep=all")]
    [InlineData("--logs=gzip")]
    [InlineData("--real")]
    public async Task Refuses_options_that_need_run_folders(string option)
    {
        var error = await Assert.ThrowsAsync<SettingException>(() => RunAsync("run", "none", "--metrics-only", option));

        Assert.Contains("--metrics-only", error.Message, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Pooled_runs_keep_no_histograms_or_timelines()
    {
        await RunAsync("run", "metrics", "--metrics-only");

        var pooled = new PooledRuns(ResultsFolder.ReadRecords(GetPath("metrics")));

        Assert.All(pooled.Records, run => Assert.Equal((0, 0), (run.Waits!.Count, run.Metrics!.Timeline!.Intervals.Length)));
        Assert.All(pooled.GetPool("quick", "for = 1s").Timeline.Intervals, slice => Assert.Equal(2, slice.Runs));
    }

    [Slow]
    [Fact]
    public async Task Pooled_runs_keep_only_the_sentences_that_a_report_can_quote()
    {
        await RunAsync("run", "metrics", "--metrics-only");
        var template = ResultsFolder.ReadRecords(GetPath("metrics"))[0];
        ulong[] completionOrder = [3, 1, 2, 4, 5, 6];
        ulong[] unexpectedSeeds = [1, 5];

        var pooled = new PooledRuns(
            from seed in completionOrder
            let isExpected = !unexpectedSeeds.Contains(seed)
            let verdict = new VerdictRecord("a", "durable", "pass", isExpected ? "pass" : "fail", isExpected, "Why", [])
            select template with { Seed = seed, AsExpected = isExpected, Verdicts = [verdict] });

        var withSentence = pooled.Records.Where(run => run.Verdicts[0].Sentence.Length > 0);
        Assert.Equal([1UL, 2UL, 3UL, 5UL], withSentence.Select(run => run.Seed).Order());
    }

    [Slow]
    [Fact]
    public async Task A_resumed_folder_does_not_keep_its_runs_in_memory()
    {
        await RunAsync("run", "metrics", "--metrics-only");
        var folder = ResultsFolder.Open(GetPath("metrics"), [], resumes: true, new RunOutputOptions());
        var timelines = new List<WeakReference>();
        var pooled = new PooledRuns([]);

        foreach (var run in folder.ReadRuns())
        {
            timelines.Add(new WeakReference(run.Metrics!.Timeline));
            pooled.Add(run);
        }

        GC.Collect();

        // The loop's variable may still refer to the last run.
        Assert.Equal([false, false, false], timelines.SkipLast(1).Select(timeline => timeline.IsAlive));
        GC.KeepAlive(folder);
        GC.KeepAlive(pooled);
    }

    [Slow]
    [Fact]
    public async Task Resuming_keeps_only_the_last_complete_line_of_each_run()
    {
        await RunAsync("run", "metrics", "--metrics-only");
        var repeated = ResultsFolder.ReadRecords(GetPath("metrics"))[0] with { Hash = "later" };
        File.AppendAllText(GetPath("metrics", "results.jsonl"), repeated.ToJsonLine() + "\n{\"scenario\":");

        var folder = ResultsFolder.Open(GetPath("metrics"), [], resumes: true, new RunOutputOptions());

        Assert.Equal(["later", "", "", ""], folder.ReadRuns().Select(run => run.Hash));
    }

    private async Task<string> RunAsync(string command, string folder, params string[] options)
    {
        using var output = new StringWriter();
        var code = await CliRunner.RunAsync([command, GetPath("quick.yaml"), "--out", GetPath(folder), .. options], output, output);
        return code == 0 ? output.ToString() : throw new SettingException(output.ToString());
    }

    private string Read(string folder, string name) => File.ReadAllText(GetPath(folder, name));

    private string GetPath(params string[] parts) => Path.Combine([_folder.Path, .. parts]);
}
