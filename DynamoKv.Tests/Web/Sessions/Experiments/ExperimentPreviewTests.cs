// Tests computing, sharing, canceling and limiting the experiments that pages show.
using System.Text.Json;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Tests.Sessions.Experiments;

public sealed class ExperimentPreviewTests : IDisposable
{
    private const string Small = """
        dynamokv: 1
        name: small
        until: 3s
        settle: 1s
        cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 2, sloppy: false } }
        workload: { clients: auto, rate: { open: 20/s }, keys: { count: 5, placement: per_seed } }
        faults: [{ id: crash, at: 1s, for: 1s, crash: { node: C } }]
        repeat: 2
        sweep: { cluster.quorum.w: [1, 3] }
        """;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly SemaphoreSlim _changed = new(0);
    private ExperimentPreviews _previews = new(new PreviewLimits { Threads = 1 });

    private static ScenarioFile Long => Vary(("until: 3s", "until: 600s"), ("repeat: 2", "repeat: 100"));

    public void Dispose() => _previews.Dispose();

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Gives_the_numbers_of_the_command_line(bool usesMessages)
    {
        Use(new PreviewLimits { Threads = 2 }, usesMessages ? new SerializingRunner() : null);
        var file = Vary(("cluster.quorum.w: [1, 3]", "faults.crash.for: [500ms, 1s]"));

        using var preview = await FinishAsync(Open(file));

        var expected = SweepResults.Run(file, TestContext.Current.CancellationToken);
        Assert.Equal(FormatRuns(expected), FormatRuns(preview.Results!));
        Assert.Equal(
            TimelineTables.FormatPeriods([("small", expected.Reports)]),
            TimelineTables.FormatPeriods([("small", preview.Results!.Reports)]));
    }

    [Slow]
    [Fact]
    public async Task Forty_pages_compute_a_question_once_even_if_the_first_one_closes()
    {
        var pages = Enumerable.Range(0, 40).Select(_ => Open(Vary())).ToArray();
        pages[0].Dispose();
        pages[0].Dispose();

        await FinishAsync(pages[1]);

        Assert.All(pages[1..], page => Assert.Same(pages[1].Results, page.Results));
        Assert.Equal(4 + 4, _previews.Activity.StartedRuns); // Each run has a baseline.
    }

    [Slow]
    [Fact]
    public async Task Reuses_runs_for_other_labels_more_seeds_and_more_values()
    {
        (await FinishAsync(Open(Vary()))).Dispose();

        using var renamed = Open(Vary(("name: small", "name: other\ntitle: Other\ncharts: [stale_reads]")));
        Assert.Equal((true, "Other"), (renamed.IsComplete, renamed.Results!.File.Title));

        using var more = await FinishAsync(Open(Vary(("repeat: 2", "repeat: 3"), ("[1, 3]", "[1, 2, 3]"))));
        Assert.Equal(9 + 9, _previews.Activity.StartedRuns);

        using var changed = await FinishAsync(Open(Vary(("node: C", "node: B"))));
        Assert.Equal(13 + 9, _previews.Activity.StartedRuns); // Another fault has the same baseline.
    }

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Adds_a_baseline_only_to_rows_with_a_marked_cell(bool usesMessages)
    {
        Use(new PreviewLimits { Threads = 1 }, usesMessages ? new SerializingRunner() : null);

        // Only timestamps depend on the clock.
        var file = Vary(
            ("r: 1, w: 2", "r: 2, w: 2"), ("crash: { node: C }", "clock: { node: all, offset: -10s }"),
            ("cluster.quorum.w: [1, 3]", "cluster.versions.mode: [vector_clock, last_write_wins]"));

        using var preview = await FinishAsync(Open(file));

        var (unharmed, harmed) = (GetRow(preview, 0), GetRow(preview, 1));
        Assert.Equal((null, null), (unharmed.Baseline, unharmed.BaselineOmission));
        Assert.Equal((2, 0), (harmed.Baseline!.Runs, harmed[Harm.StaleReads].Baseline));
        Assert.Equal(4 + 2, _previews.Activity.StartedRuns);
    }

    [Slow]
    [Fact]
    public async Task Rows_whose_faults_have_the_same_times_share_the_runs_of_their_baseline()
    {
        var file = Vary(("w: 2", "w: 3"), ("cluster.quorum.w: [1, 3]", "faults.crash.crash.node: [B, C]"));

        using var preview = await FinishAsync(Open(file));

        Assert.All([GetRow(preview, 0), GetRow(preview, 1)], row => Assert.Equal(0, row[Harm.FailedWrites].Baseline));
        Assert.Equal(4 + 2, _previews.Activity.StartedRuns);
    }

    [Slow]
    [Fact]
    public async Task Shows_the_main_results_before_the_baseline_and_keeps_them_if_it_fails()
    {
        var baseline = new TaskCompletionSource<PreviewRunResult?>();
        Use(new PreviewLimits(), new SerializingRunner { BaselineResult = baseline.Task });
        using var preview = Open(Vary());

        await WaitUntilAsync(() => preview.Results?.Seeds == 2);
        Assert.False(preview.IsComplete);
        baseline.SetResult(PreviewRunResult.Failure("Too many events."));

        await FinishAsync(preview);
        Assert.True(GetRow(preview, 1)[Harm.FailedWrites].IsMarked);
        Assert.EndsWith("Too many events.", GetRow(preview, 1).BaselineOmission, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Simulates_only_the_baseline_of_a_saved_experiment_and_only_within_the_limits()
    {
        var saved = SweepResults.Run(Vary(), TestContext.Current.CancellationToken);
        var stored = new StoredExperiment(
            1, "saved", ExperimentKind.Scenario, "", ExperimentState.Done, 8, 8, 0, 0, null);

        using var preview = await FinishAsync(_previews.OpenSaved(stored, saved, () => _changed.Release()));
        Assert.Equal((0, 4), (GetRow(preview, 1)[Harm.FailedWrites].Baseline, _previews.Activity.StartedRuns));

        Use(new PreviewLimits { MaxSeeds = 1 });
        using var refused = await FinishAsync(_previews.OpenSaved(stored, saved, () => _changed.Release()));
        Assert.Equal(ExperimentPreviews.SavedRefusal, GetRow(refused, 1).BaselineOmission);
        Assert.Equal(0, _previews.Activity.StartedRuns);
    }

    [Slow]
    [Fact]
    public void Closing_the_last_page_cancels_the_run_in_progress()
    {
        var preview = Open(Long);
        Assert.True(SpinWait.SpinUntil(() => _previews.Activity.StartedRuns > 0, Patience));

        preview.Dispose();

        Assert.True(SpinWait.SpinUntil(() => !_previews.Activity.IsBusy, Patience));
        Assert.Equal(1, _previews.Activity.StartedRuns);

        // A run that had finished would be cached.
        using var first = Open(SweepCells.Of(Long)[0].File with { Repeat = 1 });
        Assert.Null(first.Results);
    }

    [Slow]
    [Fact]
    public async Task One_thread_serves_a_new_page_before_an_older_page_finishes()
    {
        using var older = Open(Vary(("until: 3s", "until: 60s"), ("repeat: 2", "repeat: 100")));

        using var newer = await FinishAsync(Open(Vary()));

        await WaitUntilAsync(() => older.Results is not null);
        var partial = older.Results!;
        Assert.InRange(partial.Seeds, 1, 99);
        Assert.All(partial.Cells, cell => Assert.Equal(partial.Seeds, cell.Runs.Length));
    }

    [Theory]
    [InlineData("[1, 3]", "[1, 2, 3], cluster.quorum.r: [1, 2, 3], settle: [1s, 2s, 3s, 4s, 5s]", "45 combinations")]
    [InlineData("repeat: 2", "repeat: 1000000", "1,000,000 seeds")]
    [InlineData("repeat: 2\nsweep: {", "repeat: 100\nsweep: { settle: [1s, 2s, 3s, 4s],", "800 runs")]
    [InlineData("until: 3s", "until: 3600s", "3,601 simulated seconds")]
    [InlineData("20/s", "40000/s", "120,000 requests")]
    [InlineData("20/s", "20/s, changes: [{ at: 1s, to: 200000/s, over: 2s }]", "requests, but")]
    [InlineData("20/s }", "2000/s }, put: { value_bytes: 65536 }", "375 MiB")]
    [Limit("Size of an experiment that a page computes")]
    [Limit("Size of a run that an experiment page computes")]
    public void Refuses_oversized_work_before_it_starts(string from, string to, string expected)
    {
        using var preview = Open(Vary((from, to)));

        Assert.Contains(expected, preview.Problem, StringComparison.Ordinal);
        Assert.Contains("dynamokv run", preview.Problem, StringComparison.Ordinal);
        Assert.Equal((0, false), _previews.Activity);
    }

    [Fact]
    public void Refuses_too_many_nodes()
    {
        using var preview = Open(
            new ScenarioFile { Name = "large", Cluster = new() { Nodes = ClusterPart.Named(301) } });

        Assert.Contains("301 nodes", preview.Problem, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    [Limit("Events per run that an experiment page computes")]
    public async Task Stops_a_run_at_the_event_limit()
    {
        Use(new PreviewLimits { Threads = 1, MaxEvents = 2_000 });
        using var preview = Open(Long);

        await WaitUntilAsync(() => preview.Problem is not null);

        Assert.Contains("more than 2,000 events", preview.Problem, StringComparison.Ordinal);
        Assert.Equal((false, 1), (preview.IsComplete, _previews.Activity.StartedRuns));
    }

    [Slow]
    [Fact]
    [Limit("Time per run that an experiment page computes")]
    public async Task Stops_a_run_at_the_time_limit()
    {
        Use(new PreviewLimits { Threads = 1, MaxRunTime = TimeSpan.Zero });
        using var preview = Open(Long);

        await WaitUntilAsync(() => preview.Problem is not null);

        Assert.Contains("took more than 0 seconds", preview.Problem, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Reports_a_run_that_throws_and_keeps_working()
    {
        var valid = SweepCells.Of(Vary())[0].File;
        using var broken = Open(valid with { Cluster = valid.Cluster with { Nodes = ClusterPart.Named(2) } });

        await WaitUntilAsync(() => broken.Problem is not null);

        Assert.Contains("seed 42 failed", broken.Problem, StringComparison.Ordinal);
        (await FinishAsync(Open(valid))).Dispose();
    }

    [Fact]
    public void Cache_evicts_the_least_recently_used_run()
    {
        var run = SweepCellRunner.Run(SweepCells.Of(Vary())[0].File, 1, TestContext.Current.CancellationToken);
        var cache = new PreviewRunCache(maxBytes: 1 << 20);

        for (var seed = 0UL; seed < 200; seed++)
        {
            cache.Add(new PreviewRunKey("setup", seed), run);
            Assert.Same(run, cache.Find(new PreviewRunKey("setup", 0)));
        }

        Assert.Null(cache.Find(new PreviewRunKey("setup", 1)));
        Assert.Same(run, cache.Find(new PreviewRunKey("setup", 199)));
    }

    [Slow]
    [Fact]
    public void Bundled_sweeps_pass_the_checks_of_a_server()
    {
        var limits = new PreviewLimits();
        var paths = Directory.GetFiles(Repository.GetPath("scenarios/experiments"), "*.yaml");

        Assert.NotEmpty(paths);
        Assert.All(paths.Select(path => ScenarioReader.Require(File.ReadAllText(path))), file =>
        {
            Assert.Null(limits.CheckSweep(file));
            Assert.All(SweepCells.Of(file), cell => Assert.Null(limits.CheckCell(cell.File)));
        });
    }

    private static ScenarioFile Vary(params (string From, string To)[] changes) => ScenarioReader.Require(
        changes.Aggregate(Small, (text, change) => text.Replace(change.From, change.To, StringComparison.Ordinal)));

    private static ImpactRow GetRow(ExperimentPreview preview, int row) => preview.Results!.Reports[row].Impact!;

    private static string[] FormatRuns(SweepResults results) =>
        [.. results.Cells.SelectMany(cell => cell.Runs.Select(one => $"{one.Seed} {one.Run.ToLine()}"))];

    private void Use(PreviewLimits limits, IPreviewRunner? runner = null)
    {
        _previews.Dispose();
        _previews = new ExperimentPreviews(limits, runner: runner);
    }

    private ExperimentPreview Open(ScenarioFile file) => _previews.Open(file, () => _changed.Release());

    private async Task<ExperimentPreview> FinishAsync(ExperimentPreview preview)
    {
        await WaitUntilAsync(() => preview.IsComplete || preview.Problem is not null);
        Assert.Null(preview.Problem);
        return preview;
    }

    private async Task WaitUntilAsync(Func<bool> condition)
    {
        while (!condition())
        {
            Assert.True(await _changed.WaitAsync(Patience, TestContext.Current.CancellationToken));
        }
    }

    /// <summary>Passes each request and result through JSON, as the static site's Web Workers do.</summary>
    private sealed class SerializingRunner : IPreviewRunner
    {
        public int Concurrency => 2;

        /// <summary>Replaces the result of every run without faults.</summary>
        public Task<PreviewRunResult?>? BaselineResult { get; init; }

        public Task<PreviewRunResult?> RunAsync(PreviewRun run)
        {
            if (run.Cell.Faults.IsEmpty && BaselineResult is not null)
            {
                return BaselineResult;
            }

            var (requests, results) = (PreviewJson.Default.PreviewRunRequest, PreviewJson.Default.PreviewRunResult);
            var request = JsonSerializer.Serialize(PreviewRunRequest.Create(run.Cell, run.Key.Seed), requests);
            using var simulation = JsonSerializer.Deserialize(request, requests)!.Start(PreviewLimits.StaticSite);
            var result = JsonSerializer.Serialize(simulation.RunUntil(() => false)!, results);
            return Task.FromResult(JsonSerializer.Deserialize(result, results));
        }
    }
}
