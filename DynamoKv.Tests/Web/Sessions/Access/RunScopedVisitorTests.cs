// Tests that a token with only the read scope controls the runs that its browser created, and no others.
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Tests.Sessions.Access;

public sealed class RunScopedVisitorTests : IDisposable
{
    private static readonly CrashAction Crash = new(SessionTestHarness.NodeA, CrashLoss.Memory);

    private readonly SessionTestHarness _harness = new();
    private readonly FakeVisitor _student = new() { Scopes = AccessScope.Read };
    private readonly RunOwnershipRegistry _owners;

    public RunScopedVisitorTests() => _owners = new(_harness.Runs, new HostingMode(AllowsRemoteClients: false));

    public void Dispose() => _harness.Dispose();

    [Fact]
    public void A_browser_controls_forks_and_closes_its_own_run_from_any_tab()
    {
        var name = OpenTab("ann").Create(null).Name;
        var runs = OpenTab("ann");
        var fork = runs.Find(name)!.Fork(0);

        fork.Controls!.SetSpeed(2);
        fork.Controls.Apply(Crash);
        runs.Close(name);

        Assert.Equal(SessionRestrictions.None, fork.Restrictions);
        Assert.Null(_harness.Runs.Find(name));
    }

    [Fact]
    public async Task The_same_token_cannot_change_the_main_run_or_the_run_of_another_browser()
    {
        var runs = OpenTab("bob");
        foreach (var run in new[] { runs.Main, runs.Find(OpenTab("ann").Create(null).Name)! })
        {
            Assert.Throws<ScopeMissingException>(() => run.Controls!.Apply(Crash));
            Assert.Throws<ScopeMissingException>(() => run.Controls!.Pause());
            Assert.Throws<ScopeMissingException>(() => runs.Close(run.Name));
            await Assert.ThrowsAsync<ScopeMissingException>(() => run.ForkAsync(0));
            await Assert.ThrowsAsync<ScopeMissingException>(
                () => run.SubmitAsync(null, SessionTestHarness.CreatePut("k", "v"), CancellationToken.None));
        }
    }

    [Fact]
    public void Signing_out_ends_control_of_a_run()
    {
        var run = OpenTab("ann").Create(null);

        _student.Scopes = AccessScope.None;

        Assert.Throws<ScopeMissingException>(() => run.Controls!.Apply(Crash));
    }

    private AuthorizedRunRegistry OpenTab(string browser) =>
        new(_harness.Runs, _student, new RunOwner(_owners) { BrowserKey = browser });
}
