using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Tests.Sessions.Experiments;

/// <summary>Tests writing and reading the results that are published with the static site.</summary>
[Slow]
public sealed class PrecomputedRunTests : IDisposable
{
    private static readonly ScenarioFile Question = ScenarioReader.Require("""
        dynamokv: 1
        name: small
        until: 3s
        settle: 1s
        cluster: { nodes: 3 }
        workload: { clients: auto, rate: { open: 10/s }, keys: { count: 3 } }
        faults: [{ id: skew, at: 1s, for: 1s, clock: { node: all, offset: -10s } }]
        repeat: 10
        sweep: { cluster.versions.mode: [vector_clock, last_write_wins] }
        """);

    private readonly string _site = Directory.CreateTempSubdirectory("dynamokv-results-").FullName;
    private readonly List<string> _downloads = [];

    private static ScenarioFile FirstCell => SweepCells.Of(Question)[0].File;

    public void Dispose() => Directory.Delete(_site, recursive: true);

    [Fact]
    public async Task Every_run_equals_a_fresh_run_and_each_file_is_downloaded_once()
    {
        ScenarioFile[] questions = [Question, Question with { Name = "other-seeds", Seed = 47 }];
        PrecomputedRunWriter.Write(_site, questions);
        var runs = new PrecomputedRuns(DownloadAsync);

        var fresh = questions.SelectMany(file => SweepResults.Run(file, TestContext.Current.CancellationToken).Cells);
        foreach (var cell in fresh)
        {
            foreach (var (seed, run) in cell.Runs)
            {
                Assert.Equal(run.ToLine(), (await runs.FindAsync(GetKey(cell.Cell.File, seed)))?.ToLine());
            }
        }

        Assert.Equal(3, _downloads.Count);
    }

    [Fact]
    public void A_page_finds_every_run_of_a_published_question_including_its_baseline()
    {
        PrecomputedRunWriter.Write(_site, [Question]);
        var runner = new DownloadingRunner(new PrecomputedRuns(DownloadAsync));
        using var previews = new ExperimentPreviews(PreviewLimits.StaticSite, runner: runner);

        using var preview = previews.Open(Question, () => { });

        Assert.True(SpinWait.SpinUntil(() => preview.IsComplete || preview.Problem is not null, Eventually.Timeout));
        Assert.Equal([null, 10], preview.Results!.Reports.Select(report => report.Impact!.Baseline?.Runs));
        Assert.Equal(3, File.ReadAllLines(Path.Combine(_site, PrecomputedRuns.IndexPath)).Length);
    }

    [Fact]
    public async Task Has_no_run_for_an_edited_cell_or_another_seed()
    {
        PrecomputedRunWriter.Write(_site, [FirstCell]);
        var runs = new PrecomputedRuns(DownloadAsync);

        Assert.Null(await runs.FindAsync(GetKey(FirstCell with { Until = TimeSpan.FromSeconds(4) }, Question.Seed)));
        Assert.Equal([PrecomputedRuns.IndexPath], _downloads);
        Assert.Null(await runs.FindAsync(GetKey(FirstCell, Question.Seed + PrecomputedRuns.Seeds)));
    }

    [Fact]
    public async Task Ignores_a_missing_or_damaged_file()
    {
        PrecomputedRunWriter.Write(_site, [FirstCell]);
        var key = GetKey(FirstCell, Question.Seed);
        foreach (var damaged in new[] { PrecomputedRuns.IndexPath, PrecomputedRuns.GetPath(key.Setup) })
        {
            var intact = (await DownloadAsync(damaged))!;
            byte[]?[] responses = [null, [], intact[..(intact.Length / 2)], [.. "<p>Not found</p>"u8]];
            foreach (var bytes in responses)
            {
                var runs = new PrecomputedRuns(path => path == damaged ? Task.FromResult(bytes) : DownloadAsync(path));
                Assert.Null(await runs.FindAsync(key));
            }
        }
    }

    [Fact]
    public void Every_question_passes_the_checks_of_the_static_site()
    {
        var paths = Directory.GetFiles(Repository.GetPath($"scenarios/{PrecomputedRuns.LibraryFolder}"));

        Assert.NotEmpty(paths);
        Assert.All(paths.Select(path => ScenarioReader.Require(File.ReadAllText(path))), file =>
        {
            Assert.Null(PreviewLimits.StaticSite.CheckSweep(file));
            Assert.All(SweepCells.Of(file), cell => Assert.Null(PreviewLimits.StaticSite.CheckCell(cell.File)));
        });
    }

    private static PreviewRunKey GetKey(ScenarioFile cell, ulong seed) => new(PreviewRunKey.HashSetup(cell), seed);

    private async Task<byte[]?> DownloadAsync(string path)
    {
        _downloads.Add(path);
        return await File.ReadAllBytesAsync(Path.Combine(_site, path), TestContext.Current.CancellationToken);
    }

    /// <summary>Fails every run that was not published.</summary>
    private sealed class DownloadingRunner(PrecomputedRuns runs) : IPreviewRunner
    {
        public int Concurrency => 1;

        public async Task<PreviewRunResult?> RunAsync(PreviewRun run) => await runs.FindAsync(run.Key) is { } metrics
            ? new PreviewRunResult(metrics, Events: 0)
            : PreviewRunResult.Failure("The run was not published.");
    }
}
