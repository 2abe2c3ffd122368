using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions.Recordings;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Access;

/// <summary>Tests who can see and delete private runs during a class.</summary>
public sealed class PrivateRunFilterTests : IDisposable
{
    private static readonly ScenarioFile Homework = ScenarioReader.Require("dynamokv: 1\nname: homework\nuntil: 5s\n");

    private readonly ArchiveDatabase _archive = ArchiveDatabase.InMemory();
    private SessionTestHarness _server;
    private RunOwnershipRegistry _owners;

    public PrivateRunFilterTests() => (_server, _owners) = StartServer();

    public void Dispose()
    {
        _server.Dispose();
        _archive.Dispose();
    }

    [Fact]
    public void Another_student_cannot_find_or_close_an_open_run()
    {
        var (run, bob) = (Solve(Student("ann")), Student("bob"));

        Assert.Null(bob.Find(run.Name));
        Assert.Equal("main", Assert.Single(bob.All).Name);
        Assert.Throws<ArgumentException>(() => Filter("bob").Close(run.Name));
        Assert.NotNull(Student("ann").Find(run.Name));
        Assert.NotNull(Filter("teacher").Find(run.Name));
    }

    [Fact]
    public void After_a_restart_only_the_owner_and_the_teacher_have_the_stored_run()
    {
        var id = Solve(Student("ann")).ArchiveStatus.ArchiveId!.Value;
        _server.Dispose();
        (_server, _owners) = StartServer();

        AssertHidden(Filter("bob"), id);
        var reopened = Filter("teacher").Open(id);
        Assert.Null(Student("bob").Find(reopened.Name));
        Student("ann").Close(reopened.Name);
        Assert.Equal(SessionRestrictions.None, Student("ann").Open(id).Restrictions);
        Assert.True(Student("ann").DeleteStored(id));
    }

    [Fact]
    public void A_run_that_was_stored_without_details_belongs_to_the_teacher()
    {
        var run = Solve(Student("ann"));
        var id = run.ArchiveStatus.ArchiveId!.Value;
        _server.Runs.Close(run.Name);
        _archive.Change(connection => connection.Execute("DELETE FROM run_details"));

        AssertHidden(Filter("ann"), id);
        Assert.Null(Student("ann").Find(Filter("teacher").Open(id).Name));
    }

    [Fact]
    public async Task Forks_and_copies_are_private_too()
    {
        var ann = Student("ann");
        var run = Solve(ann);

        string[] copies = [(await run.ForkAsync(run.LastEvent)).Name, ann.Create(run.SaveAsScenario()!, null).Name];

        Assert.All(copies, name => Assert.NotNull(ann.Find(name)));
        Assert.All(copies, name => Assert.Null(Student("bob").Find(name)));
    }

    [Fact]
    public async Task A_presented_run_is_public_and_a_students_fork_of_it_is_not()
    {
        var presented = _server.Runs.Create(Homework, null);
        using var reservation = _server.Runs.Reserve(presented, () => SessionRestrictions.None);

        var fork = await Student("ann").Find(presented.Name)!.ForkAsync(0);

        Assert.NotNull(Student("ann").Find(fork.Name));
        Assert.Equal(["main", presented.Name], Student("bob").All.Select(run => run.Name));
    }

    [Theory]
    [InlineData("default", false)]
    [InlineData("demo", true)]
    [InlineData("bundled demo", true)]
    [InlineData("file", false)]
    [InlineData("link", false)]
    [InlineData("recording", false)]
    [InlineData("fork of main", false)]
    [InlineData("file named like a demo", false)]
    [InlineData("bundled scenario", false)]
    [InlineData("fork of a lesson", false)]
    [InlineData("file with moves", false)]
    [InlineData("link with moves", false)]
    public void Every_run_is_private_except_the_teachers_demo(string way, bool isPublicForTeacher)
    {
        var (anns, teachers) = (Create(Tab("ann"), way).Name, Create(Tab("teacher"), way).Name);

        Assert.NotNull(Tab("ann").Find(anns));
        Assert.NotNull(Tab("teacher").Find(anns));
        Assert.Null(Tab("bob").Find(anns));
        Assert.Equal(isPublicForTeacher, Tab("bob").Find(teachers) is not null);
    }

    [Fact]
    public void A_run_or_fork_that_no_caller_claims_is_hidden()
    {
        _server.Runs.Create(Homework, null);
        _server.Main.Fork(0);

        Assert.Equal("main", Assert.Single(Tab("bob").All).Name);
    }

    [Fact]
    public void The_teachers_fork_of_a_students_run_is_private()
    {
        var teacher = Tab("teacher");

        var fork = teacher.Adopt(teacher.Find(Tab("ann").Create(null).Name)!.Fork(0));

        Assert.Null(Tab("bob").Find(fork.Name));
    }

    [Theory]
    [InlineData("NULL")] // 0.12.0
    [InlineData("'everyone'")] // 0.13.0
    public void A_public_run_of_an_older_release_is_the_teachers_until_it_is_shared(string owner)
    {
        var run = Tab("teacher").CreateDemo(null);
        run.Controls!.Apply(new PauseAction(SessionTestHarness.NodeA));
        var id = run.ArchiveStatus.ArchiveId!.Value;
        _server.Runs.Close(run.Name);
        Assert.NotNull(Filter("bob").StoredRuns!.Find(id));

        _archive.Change(connection => connection.Execute($"UPDATE run_details SET is_coursework = 0, owner = {owner}"));

        AssertHidden(Filter("bob"), id);
        Sharing("teacher").SetShared(run.Name, id, isShared: true);
        Assert.NotNull(Filter("bob").StoredRuns!.Find(id));
    }

    [Fact]
    public void A_shared_run_stays_shared_after_a_restart_until_the_teacher_stops_sharing()
    {
        var run = Solve(Tab("teacher"));
        var id = run.ArchiveStatus.ArchiveId!.Value;
        Sharing("teacher").SetShared(run.Name, id, isShared: true);
        Assert.NotNull(Tab("bob").Find(run.Name));
        Assert.Null(Tab("bob").Find(Tab("teacher").Adopt(run.Fork(0)).Name));

        _server.Dispose();
        (_server, _owners) = StartServer();
        var bob = Filter("bob");
        Assert.NotNull(bob.Find(bob.Open(id).Name));
        Assert.False(bob.HasShownHiddenRuns);

        Sharing("teacher").SetShared($"stored-{id}", id, isShared: false);
        Assert.True(bob.HasShownHiddenRuns);
        Assert.Equal("main", Assert.Single(bob.All).Name);
        AssertHidden(bob, id);
    }

    [Theory]
    [InlineData("ann", "ann")]
    [InlineData("ann", "teacher")]
    [InlineData("teacher", "ann")]
    public void Only_the_teacher_shares_and_only_the_teachers_runs(string creator, string sharer)
    {
        var run = Solve(Tab(creator));

        Sharing(sharer).SetShared(run.Name, run.ArchiveStatus.ArchiveId, isShared: true);

        Assert.Null(Tab("bob").Find(run.Name));
        Assert.Null(Sharing(sharer).IsShared(run.Name, run.ArchiveStatus.ArchiveId));
        Assert.Null(Sharing(sharer).IsShared("main", null));
    }

    [Fact]
    public void The_teacher_can_close_a_students_run()
    {
        var run = Solve(Student("ann"));
        Owner("ann").ClaimOwnership(run.Name);

        new PageRunTracker(Filter("teacher"), 4) { Owner = Owner("teacher"), IsTeacher = () => true }.Close(run.Name);

        Assert.Null(_server.Runs.Find(run.Name));
    }

    private static IClusterSession Create(AuthorizedRunRegistry runs, string way)
    {
        var monitor = new ReplayMonitor(_ => { }, TestContext.Current.CancellationToken);
        return way switch
        {
            "default" => runs.Create(null),
            "demo" => runs.CreateDemo(null),
            "bundled demo" => runs.Create(BuiltInScenarios.Default.Find("demo-anti-entropy")!.ParseResult.File!, null),
            "file" => runs.Create(Homework, null),
            "link" => runs.CreateAtEvent(Homework, 5, monitor),
            "recording" => ((IRunRegistry)runs).OpenRecording(SampleRecording.Default),
            "fork of main" => runs.Adopt(runs.Main.Fork(0)),
            "file named like a demo" => runs.Create(Homework with { Name = "demo-anti-entropy" }, null),
            "bundled scenario" => runs.Create(BuiltInScenarios.Default.Find("a-hot-key")!.ParseResult.File!, null),
            "fork of a lesson" => runs.Adopt(Solve(runs).Fork(0)),
            "file with moves" => runs.Create(Solve(runs).SaveAsScenario()!, null),
            "link with moves" => runs.CreateAtEvent(Solve(runs).SaveAsScenario()!, 5, monitor),
            _ => throw new ArgumentOutOfRangeException(nameof(way)),
        };
    }

    private static IClusterSession Solve(AuthorizedRunRegistry student)
    {
        var run = student.Create(Homework, null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(1)), TestContext.Current.CancellationToken);
        run.Controls.Apply(new PauseAction(SessionTestHarness.NodeA));
        return run;
    }

    private void AssertHidden(PrivateRunFilter runs, long id)
    {
        var (stored, archive) = (_server.Runs.StoredRuns!.Find(id)!, runs.StoredRuns!);
        Assert.DoesNotContain(archive.All, run => run.Id == id);
        Assert.Null(archive.Find(id));
        Assert.Null(archive.Find(stored.Name!));
        Assert.Null(archive.GetScenarioText(id));
        Assert.Empty(archive.ReadLog(id));
        Assert.Throws<KeyNotFoundException>(() => runs.Open(id));
        Assert.False(runs.DeleteStored(id));
    }

    private (SessionTestHarness, RunOwnershipRegistry) StartServer()
    {
        var server = new SessionTestHarness(archive: new RunArchive(_archive));
        return (server, new RunOwnershipRegistry(server.Runs, new HostingMode(AllowsRemoteClients: true)));
    }

    private RunOwner Owner(string browser) =>
        new(_owners) { BrowserKey = browser, IsTeacher = () => browser == "teacher" };

    private RunSharing Sharing(string browser) => new(_server.Runs, Owner(browser));

    private PrivateRunFilter Filter(string browser) => new(_server.Runs, () => browser == "teacher", Owner(browser));

    // Without a teacher password or tokens, every browser has all scopes.
    private AuthorizedRunRegistry Tab(string browser) => new(Filter(browser), new FakeVisitor(), Owner(browser));

    private AuthorizedRunRegistry Student(string browser) => new(
        Filter(browser),
        new FakeVisitor { Scopes = AccessScope.Read },
        Owner(browser));
}
