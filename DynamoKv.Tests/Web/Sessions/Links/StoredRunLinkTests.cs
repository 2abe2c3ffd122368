// Tests that a link to a closed run reopens that run, once, and only for a user who may see it.
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Links;

public sealed class StoredRunLinkTests : IDisposable
{
    private static readonly RunRecipeConverter Recipes = new(BuiltInScenarios.Default.Resolve);
    private static readonly ReplayMonitor NoOpMonitor = new(_ => { }, CancellationToken.None);

    private readonly TemporaryFolder _folder = new();
    private readonly ArchiveDatabase _database;
    private readonly SessionTestHarness _server;
    private readonly RunLink _link;

    public StoredRunLinkTests()
    {
        _database = ArchiveDatabase.Open(_folder.Path);
        using (var before = new SessionTestHarness(archive: new RunArchive(_database)))
        {
            var run = before.Runs.Create(seed: 5);
            _ = run.SubmitAsync(null, SessionTestHarness.CreatePut("cart", "milk"), CancellationToken.None);
            run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(1), CancellationToken.None);
            _link = RunLink.Parse($"lab/main?b={run.Name}&e={run.LastEvent}&{Recipes.GetShareQueryString(run)}");
        }

        _server = new SessionTestHarness(archive: new RunArchive(_database));
    }

    public void Dispose()
    {
        _server.Dispose();
        _database.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void A_shared_link_reopens_its_run_after_a_restart()
    {
        Assert.Equal(_link.Run, CreateResolver(_server.Runs).Open(_link, NoOpMonitor));
        Assert.Equal(2, _server.Runs.All.Count);
    }

    [Fact]
    public void A_link_with_the_same_name_and_another_history_opens_a_copy()
    {
        var foreign = _link with { Event = 10, Recipe = _link.Recipe with { Seed = 6 } };

        Assert.NotEqual(_link.Run, CreateResolver(_server.Runs).Open(foreign, NoOpMonitor));
        Assert.Null(_server.Runs.Find(_link.Run));
    }

    [Fact]
    public void Another_users_private_run_stays_closed_and_its_link_opens_a_copy()
    {
        var resolver = CreateResolver(new PrivateRunFilter(_server.Runs, () => false));

        Assert.Null(resolver.FindClosedRun(_link.Run));
        Assert.NotEqual(_link.Run, resolver.Open(_link, NoOpMonitor));
        Assert.Null(_server.Runs.Find(_link.Run));
    }

    [Fact]
    public async Task Pages_that_reload_together_share_one_reopened_run()
    {
        var id = _server.Runs.StoredRuns!.Find(_link.Run)!.Id;
        using var start = new Barrier(3);
        string Open()
        {
            start.SignalAndWait(TestContext.Current.CancellationToken);
            return _server.Runs.Open(id).Name;
        }

        var names = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => Task.Factory.StartNew(
            Open, TestContext.Current.CancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        Assert.All(names, name => Assert.Equal(_link.Run, name));
    }

    private static SharedLinkResolver CreateResolver(IRunRegistry runs) =>
        new(runs, new PageRunTracker(runs, 4), Recipes);
}
