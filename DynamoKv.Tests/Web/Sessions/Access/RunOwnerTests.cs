// Tests that visitors of a shared server can modify only their own runs.
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Tests.Sessions.Access;

public sealed class RunOwnerTests : IDisposable
{
    private readonly SessionTestHarness _harness = new();
    private readonly RunOwnershipRegistry _owners;

    public RunOwnerTests() => _owners = new RunOwnershipRegistry(_harness.Runs, new HostingMode(AllowsRemoteClients: true));

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Other_visitors_have_read_only_access_to_a_run()
    {
        var (mine, theirs) = (CreatePage(), CreatePage());
        var own = mine.Open(() => _harness.Runs.Create(null));
        var seen = theirs.Find(own.Name)!;

        Assert.Same(own, mine.Find(own.Name));
        Assert.Same(seen, theirs.Find(own.Name));
        Assert.True(seen.IsOwnedByAnotherVisitor);
        Assert.Throws<RunReservedException>(() => seen.Controls!.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory)));
        Assert.Matches("another visitor.*Fork", seen.Restrictions.SpeedDisabledReason);
        await Assert.ThrowsAsync<RunReservedException>(() => seen.SubmitAsync(null, SessionTestHarness.CreatePut("k", "v"), null, TestContext.Current.CancellationToken));
        Assert.Throws<RunReservedException>(() => theirs.Close(own.Name));

        var fork = await theirs.OpenAsync(() => seen.ForkAsync(seen.LastEvent));
        Assert.False(theirs.Find(fork.Name)!.IsOwnedByAnotherVisitor);
        mine.Close(own.Name);
        Assert.Null(mine.Find(own.Name));
    }

    [Fact]
    public void Returning_browser_regains_ownership_of_its_runs()
    {
        var before = new RunOwner(_owners);
        var run = CreatePage(before).Open(() => _harness.Runs.Create(null));

        Assert.Same(run, CreatePage(new RunOwner(_owners) { BrowserKey = before.BrowserKey }).Find(run.Name));
    }

    [Fact]
    public void Ownership_is_not_enforced_on_a_single_user_server_or_for_the_main_run()
    {
        var alone = new RunOwnershipRegistry(_harness.Runs, new HostingMode(AllowsRemoteClients: false));
        var run = CreatePage(new RunOwner(alone)).Open(() => _harness.Runs.Create(null));

        Assert.Same(run, CreatePage(new RunOwner(alone)).Find(run.Name));
        Assert.Same(_harness.Main, CreatePage().Find(_harness.Main.Name));
    }

    [Fact]
    public void Link_to_another_visitors_run_opens_that_run_only_if_it_specifies_an_event()
    {
        var (mine, theirs) = (CreateHomeRunSelector(), CreateHomeRunSelector());
        var own = mine.SelectRun(null, linksToEvent: false);

        Assert.True(theirs.SelectRun(own.Name, linksToEvent: true).IsOwnedByAnotherVisitor);
        var other = theirs.SelectRun(own.Name, linksToEvent: false);
        Assert.NotEqual(own.Name, other.Name);
        Assert.Same(other, theirs.SelectRun(own.Name, linksToEvent: false));
    }

    private PageRunTracker CreatePage(RunOwner? owner = null) => new(_harness.Runs, 4) { Owner = owner ?? new RunOwner(_owners) };

    private HomeRunSelector CreateHomeRunSelector() => new(_harness.Runs, CreatePage(), new HostingMode(AllowsRemoteClients: true));
}
