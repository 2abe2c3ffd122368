// Runs that visitors of a shared server have opened: each acts in his own.

namespace DynamoKv.Tests.Sessions;

public sealed class RunOwnerTests : IDisposable
{
    private readonly SessionBench _bench = new();
    private readonly RunOwners _owners;

    public RunOwnerTests() => _owners = new RunOwners(_bench.Runs, new ServerReach(HasOthers: true));

    public void Dispose() => _bench.Dispose();

    [Fact]
    public async Task Others_look_at_a_run_fork_it_and_neither_break_nor_end_it()
    {
        var (mine, theirs) = (Page(), Page());
        var own = mine.Open(() => _bench.Runs.Create(null));
        var seen = theirs.Find(own.Name)!;

        Assert.Same(own, mine.Find(own.Name));
        Assert.Same(seen, theirs.Find(own.Name));
        Assert.True(seen.IsOthers);
        Assert.Throws<RunReservedException>(() => seen.Controls!.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory)));
        Assert.Matches("another visitor.*Fork", seen.Limits.Speed);
        await Assert.ThrowsAsync<RunReservedException>(() => seen.SubmitAsync(null, SessionBench.Put("k", "v"), null, TestContext.Current.CancellationToken));
        Assert.Throws<RunReservedException>(() => theirs.Close(own.Name));

        var fork = await theirs.OpenAsync(() => seen.ForkAsync(seen.LastEvent));
        Assert.False(theirs.Find(fork.Name)!.IsOthers);
        mine.Close(own.Name);
        Assert.Null(mine.Find(own.Name));
    }

    [Fact]
    public void A_browser_that_is_known_again_has_its_runs_again()
    {
        var before = new RunOwner(_owners);
        var run = Page(before).Open(() => _bench.Runs.Create(null));

        Assert.Same(run, Page(new RunOwner(_owners) { Key = before.Key }).Find(run.Name));
    }

    [Fact]
    public void On_ones_own_machine_and_in_the_run_that_all_share_everybody_acts()
    {
        var alone = new RunOwners(_bench.Runs, new ServerReach(HasOthers: false));
        var run = Page(new RunOwner(alone)).Open(() => _bench.Runs.Create(null));

        Assert.Same(run, Page(new RunOwner(alone)).Find(run.Name));
        Assert.Same(_bench.Main, Page().Find(_bench.Main.Name));
    }

    [Fact]
    public void Somebodys_link_shows_his_moment_and_leads_else_to_a_run_of_ones_own()
    {
        var (mine, theirs) = (First(), First());
        var own = mine.Choose(null, isMoment: false);

        Assert.True(theirs.Choose(own.Name, isMoment: true).IsOthers);
        var other = theirs.Choose(own.Name, isMoment: false);
        Assert.NotEqual(own.Name, other.Name);
        Assert.Same(other, theirs.Choose(own.Name, isMoment: false));
    }

    private PageRuns Page(RunOwner? owner = null) => new(_bench.Runs, 4) { Owner = owner ?? new RunOwner(_owners) };

    private FirstRun First() => new(_bench.Runs, Page(), new ServerReach(HasOthers: true));
}
