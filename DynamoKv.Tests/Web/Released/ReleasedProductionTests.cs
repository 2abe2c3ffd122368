using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Experiments.Page;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Released;

/// <summary>
/// Opens the runs and sweeps that released versions saved with the production profile. Its results can change, so no
/// test expects a replay to match.
/// </summary>
public sealed class ReleasedProductionTests : IDisposable
{
    private const long SavedRun = 2;
    private const long FinishedSweep = 1;
    private const long CanceledSweep = 2;

    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Archives => ReleasedFiles.GetTieredCommitsWithFile("production.db");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Archives))]
    public async Task A_server_has_the_saved_run_with_its_owner_and_the_keys_of_the_main_run(string commit)
    {
        await using var server = await RealServer.StartAsync($"--DynamoKv:Simulation:DataFolder={Unpack(commit)}");
        using var client = new HttpClient { BaseAddress = new Uri($"{server.Address}/api/v1/") };
        Task<JsonElement> GetAsync(string path) => client.GetFromJsonAsync<JsonElement>(path, Cancellation);

        var stored = Assert.Single((await GetAsync("runs")).GetProperty("stored").EnumerateArray());
        var log = await client.GetByteArrayAsync("runs/stored-2/export/log", Cancellation);
        Assert.Equal(stored.GetProperty("log_hash").GetString(), Convert.ToHexStringLower(SHA256.HashData(log)));
        Assert.Single((await GetAsync("runs/stored-2/verdicts")).GetProperty("verdicts").EnumerateArray());
        Assert.Equal("milk", (await GetAsync("data/cart")).GetProperty("value").GetString());

        var privacy = server.Services.GetRequiredService<IRunRegistry>().Open(SavedRun).Privacy;
        var owners = server.Services.GetRequiredService<RunOwnershipRegistry>();
        Assert.True(new RunOwner(owners) { BrowserKey = "example-browser-key" }.Owns(privacy));
        Assert.False(new RunOwner(owners).Owns(privacy));
    }

    [Theory]
    [MemberData(nameof(Archives))]
    public void A_run_whose_replay_differs_opens_as_a_whole_recording(string commit)
    {
        using var database = ArchiveDatabase.Open(Unpack(commit));
        database.Change(connection => connection.Execute(
            "UPDATE runs SET log_hash = 'other', steps = steps / 2 WHERE id = @SavedRun", new { SavedRun }));
        var archive = new RunArchive(database);
        var stored = archive.Find(SavedRun)!;
        using var harness = new SessionTestHarness(archive: archive);

        var run = harness.Runs.Open(SavedRun);

        Assert.Null(run.Controls);
        Assert.Equal(stored.Events, run.LastEvent);
        Assert.Equal(stored.Events, harness.Runs.StoredRuns!.ReadLog(SavedRun).LongCount());
        Assert.NotNull(run.Privacy.Owner);
        var scenario = ScenarioWriter.Write(ScenarioReader.Require(archive.ScenarioOf(SavedRun)!));
        Assert.Contains("key: cart, value: tea", scenario, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Archives))]
    public void A_sweep_shows_its_stored_results(string commit)
    {
        using var database = ArchiveDatabase.Open(Unpack(commit));
        using var scheduler = new ExperimentScheduler(new ExperimentStore(database), TimeProvider.System);

        var results = scheduler.GetResults(scheduler.Find(FinishedSweep)!)!;

        // Later releases may append columns.
        var before = File.ReadAllLines(ReleasedFiles.Unpack(commit, "sweep-means.csv", _folder.Path));
        var now = SweepTables.Means([(results.File.Name, results.Reports)]).TrimEnd().Split('\n');
        Assert.Equal([2, 2], results.Cells.Select(cell => cell.Runs.Length));
        Assert.Equal(before.Length, now.Length);
        Assert.All(
            before.Zip(now), row => Assert.StartsWith(row.First + ",", row.Second + ",", StringComparison.Ordinal));
    }

    [Fact]
    public void A_sweep_keeps_its_copied_keys_and_whether_its_waits_grew()
    {
        using var database = ArchiveDatabase.Open(Unpack("d2f2eac4c"));
        using var scheduler = new ExperimentScheduler(new ExperimentStore(database), TimeProvider.System);

        var runs = scheduler.GetResults(scheduler.Find(FinishedSweep)!)!.Cells.SelectMany(cell => cell.Runs);

        (int?, bool?)[] stored = [(10, false), (8, false), (10, false), (8, false)];
        Assert.Equal(stored, runs.Select(one => one.Run.Impact!).Select(run => (run.CopiedKeys, run.WaitsGrow)));
    }

    [Theory]
    [MemberData(nameof(Archives))]
    public void The_page_of_a_sweep_adds_no_baselines_of_this_version(string commit)
    {
        using var database = ArchiveDatabase.Open(Unpack(commit));
        using var scheduler = new ExperimentScheduler(new ExperimentStore(database), TimeProvider.System);
        using var previews = new ExperimentPreviews(new PreviewLimits());
        using var source = new ExperimentResultSource(previews, scheduler, () => { });

        source.Show(ScenarioReader.Require(scheduler.Find(FinishedSweep)!.Definition), FinishedSweep);

        var harmed = source.Outcome!.Results.Reports[1].Impact!;
        Assert.Equal((null, ExperimentPreviews.OtherVersionRefusal), (harmed.Baseline, harmed.BaselineOmission));
        Assert.Equal((false, 0), (source.IsRunning, previews.Activity.StartedRuns));
    }

    [Theory]
    [MemberData(nameof(Archives))]
    public async Task An_unfinished_sweep_keeps_its_runs_and_gets_no_more(string commit)
    {
        using var database = ArchiveDatabase.Open(Unpack(commit));
        using var scheduler = new ExperimentScheduler(new ExperimentStore(database), TimeProvider.System);
        var done = scheduler.Find(CanceledSweep)!.Done;

        scheduler.Resume(CanceledSweep);
        await scheduler.RunAsync(scheduler.TakeNext()!, 1, Cancellation);

        var stored = scheduler.Find(CanceledSweep)!;
        Assert.Equal((ExperimentState.Failed, ExperimentScheduler.OtherVersionRefusal), (stored.State, stored.Message));
        Assert.Equal(done, scheduler.GetResults(stored)!.Cells.Sum(cell => cell.Runs.Length));
    }

    [Slow]
    [Fact]
    public async Task The_API_refuses_to_resume_an_unfinished_sweep()
    {
        await using var server = await RealServer.StartAsync($"--DynamoKv:Simulation:DataFolder={Unpack("40f31f2e5")}");
        using var client = new HttpClient { BaseAddress = new Uri($"{server.Address}/api/v1/") };

        using var answer =
            await client.PostAsJsonAsync("experiments/2/control", new { action = "resume" }, Cancellation);

        Assert.Equal(HttpStatusCode.Conflict, answer.StatusCode);
        var body = await answer.Content.ReadAsStringAsync(Cancellation);
        Assert.Contains("another version", body, StringComparison.Ordinal);
    }

    private string Unpack(string commit)
    {
        ReleasedArchive.Unpack(commit, _folder.Path, "production.db");
        return _folder.Path;
    }
}
