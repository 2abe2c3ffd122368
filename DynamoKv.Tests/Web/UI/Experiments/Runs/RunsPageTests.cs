// Tests the page that opens, compares and deletes stored runs.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Experiments.Runs;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments.Runs;

public sealed class RunsPageTests : ComponentTestBase
{
    private static readonly ScenarioFile SmallScenario = ScenarioReader.Require("""
        dynamokv: 1
        name: small
        until: 2s
        settle: 1s
        cluster: { quorum: { n: 3, r: 1, w: 2 } }
        workload: { clients: 2, rate: { open: 20/s } }
        assert:
          - { id: a1, kind: no_lost_acked_writes }
        """);

    private readonly ArchiveDatabase _archive = ArchiveDatabase.InMemory();
    private readonly SessionTestHarness _archiveHarness;

    public RunsPageTests() => _archiveHarness = new SessionTestHarness(archive: new RunArchive(_archive));

    private string CurrentPath => new Uri(BunitContext.Services.GetRequiredService<NavigationManager>().Uri).PathAndQuery;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        BunitContext.Services.AddSingleton<IRunRegistry>(_archiveHarness.Runs);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _archiveHarness.Dispose();
        _archive.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public void A_stored_run_can_be_reopened_from_the_list()
    {
        var id = CreateStoredRun(seed: 7);
        var stored = _archiveHarness.Runs.StoredRuns!.Find(id)!;
        var page = BunitContext.Render<RunsPage>();

        var (row, events) = (FindRow(page, "stored-1"), TextTemplate.Format("{0:N0}", stored.Events));
        Assert.Equal(
            [
                "Small", $"N = 3, R = 1, W = 2 · seed 7 · {events} events · stored-1, formerly run-2", "✓ as expected",
            ],
            row.QuerySelectorAll(".run-title, .run-facts, .verdict").Select(part => part.TextContent));
        Assert.Contains(RunsText.ReplayOnOpen, row.TextContent, StringComparison.Ordinal);

        FindControl(page, RunArchiveService.FormatRunName(id), "Open").Click();
        page.WaitForAssertion(() => Assert.StartsWith("/lab/run-", CurrentPath, StringComparison.Ordinal));
        Assert.Equal((stored.Events, 7ul), (OpenedRun.LastEvent, OpenedRun.Seed!.Value));
    }

    [Theory]
    [InlineData("five-siblings", "Challenge: Five siblings")]
    [InlineData("demo-join", "Keys move to a new node")]
    [InlineData("my-own-scenario", "My own scenario")]
    public void A_row_says_what_the_run_was_and_gives_the_name_that_messages_use(string scenario, string title)
    {
        var session = _archiveHarness.Runs.Create(SmallScenario with { Name = scenario }, seed: 1);

        var page = BunitContext.Render<RunsPage>();

        Assert.Equal(title, FindRow(page, session.Name).QuerySelector(".run-title")!.TextContent);
        Assert.Equal(
            ["main", "run-2"], page.FindAll(".run-facts").Select(facts => facts.TextContent.Split(" · ")[^1]));
    }

    [Theory]
    [InlineData(false)]
    [SlowData(true)]
    public void A_Lab_run_is_named_by_the_faults_of_its_user(bool isClosed)
    {
        var session = _archiveHarness.Runs.Create(CartsScenario.Create(seed: 1, new Quorum(3, 1, 2)), seed: 1);
        session.Controls!.AdvanceTo(CartsScenario.ReadyAt, TestContext.Current.CancellationToken);
        session.Controls.Apply(new PauseAction(new NodeId("C")));
        if (isClosed)
        {
            _archiveHarness.Runs.Close(session.Name);
        }

        var page = BunitContext.Render<RunsPage>();

        Assert.Equal(
            [RunsText.TitleMain, "C pauses"], page.FindAll(".run-title").Select(title => title.TextContent));
        Assert.StartsWith(
            "5 nodes, N = 3, R = 1, W = 2, sloppy quorum · seed 1", page.FindAll(".run-facts")[1].TextContent,
            StringComparison.Ordinal);
        Assert.Empty(page.FindAll(".verdict")[1].TextContent);
    }

    [Theory]
    [InlineData(false)]
    [SlowData(true)]
    public void A_row_gives_the_cluster_that_a_run_has_reached_and_ignores_rejected_requests(bool isClosed)
    {
        var (session, a) = (_archiveHarness.Runs.CreateDemo(seed: 1), new NodeId("A"));
        NodeCommand[] commands =
        [
            new NodeCommand.StageLeave(1, new NodeId("E")), new NodeCommand.CommitPlan(2),
            new NodeCommand.StageQuorum(3, new Quorum(3, 1, 3)), new NodeCommand.CommitPlan(4),
            new NodeCommand.StageLeave(5, new NodeId("Z")),
        ];
        foreach (var command in commands)
        {
            session.Controls!.AdvanceTo(session.Now + TimeSpan.FromSeconds(15), TestContext.Current.CancellationToken);
            session.Controls.Apply(new CommandAction(a, command));
        }

        if (isClosed)
        {
            _archiveHarness.Runs.Close(session.Name);
        }

        var row = FindRow(BunitContext.Render<RunsPage>(), isClosed ? "stored-1" : session.Name);

        Assert.Equal("E leaves · Changed to N = 3, R = 1, W = 3", row.QuerySelector(".run-title")!.TextContent);
        Assert.StartsWith(
            "4 nodes, N = 3, R = 1, W = 3", row.QuerySelector(".run-facts")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_title_lists_three_distinct_changes_and_counts_the_rest()
    {
        var (a, b) = (new NodeId("A"), new NodeId("B"));
        ScenarioAction[] actions =
        [
            new CrashAction(a, CrashLoss.Memory), new RestartAction(a), new CrashAction(a, CrashLoss.Memory),
            new PartitionAction("split", [[a], [b]]), new CommandAction(b, new NodeCommand.StageLeave(1, a)),
            new FullDiskAction("full", b), new PauseAction(b), new PauseAction(a),
        ];
        var lines = actions.Select(action => new ManualAction(Instant.Zero, null, action));

        var title = LabRunTitle.Create(SmallScenario with { ManualActions = [.. lines] }, members: null, quorum: null);

        Assert.Equal(["A crashes", "Partition A | B", "Disk fault on B", "2 more"], title.Split(" · "));
    }

    [Fact]
    public void The_open_and_closed_runs_of_a_lesson_form_one_collapsed_group()
    {
        CreateStoredRun(seed: 1, scenario: "n-r-w");
        _archiveHarness.Runs.Create(SmallScenario with { Name = "n-r-w" }, seed: 2);
        var page = BunitContext.Render<RunsPage>();
        Assert.Equal(RunsText.TitleMain, Assert.Single(page.FindAll(".run-title")).TextContent);

        var group = Assert.Single(page.FindAll(".run-group > button"));
        Assert.Equal("Quorums 2 runs", group.TextContent.Trim());
        group.Click();

        Assert.Equal(
            ["Lesson: Quorums", "Lesson: Quorums"],
            page.FindAll(".run-group .run-title").Select(title => title.TextContent));
    }

    [Fact]
    public void A_run_with_unchecked_assertions_has_an_unknown_verdict()
    {
        var session = _archiveHarness.Runs.Create(SmallScenario, seed: 1);
        var page = BunitContext.Render<RunsPage>();

        Assert.Equal("? unknown", FindRow(page, session.Name).QuerySelector(".verdict")!.TextContent);
    }

    [Fact]
    public void A_run_that_replays_differently_is_shown_as_a_recording()
    {
        var id = CreateStoredRun(seed: 7);
        _archive.Change(connection => Dapper.SqlMapper.Execute(
            connection, "UPDATE runs SET engine = '0.0.1', log_hash = 'other', events = events + 1 WHERE id = @id",
            new { id }));
        var page = BunitContext.Render<RunsPage>();
        Assert.Contains(TextTemplate.Format(RunsText.OtherEngine, "0.0.1"), FindRow(page, RunArchiveService.FormatRunName(id)).TextContent, StringComparison.Ordinal);

        FindControl(page, RunArchiveService.FormatRunName(id), "Open").Click();
        page.WaitForAssertion(() => Assert.StartsWith("/lab/run-", CurrentPath, StringComparison.Ordinal));

        var again = BunitContext.Render<RunsPage>();
        Assert.Contains(RunsText.Recorded, FindRow(again, OpenedRun.Name).TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void Compare_is_enabled_only_once_two_runs_are_selected()
    {
        var (one, other) = (RunArchiveService.FormatRunName(CreateStoredRun(seed: 7)), RunArchiveService.FormatRunName(CreateStoredRun(seed: 8)));
        var page = BunitContext.Render<RunsPage>();
        FindControl(page, one, "Select").Change(true);
        Assert.True(FindCompareButton(page).IsDisabled());
        FindControl(page, other, "Select").Change(true);

        FindCompareButton(page).Click();

        page.WaitForAssertion(() => Assert.StartsWith("/compare?a=run-", CurrentPath, StringComparison.Ordinal));
        Assert.Equal([7ul, 8ul], _archiveHarness.Runs.All.Where(run => run.Name != "main").Select(run => run.Seed!.Value));
    }

    [Fact]
    public void Deleting_a_run_requires_confirmation_and_keeps_the_focus_on_the_page()
    {
        var id = CreateStoredRun(seed: 7);
        var page = BunitContext.Render<RunsPage>();
        Assert.Empty(page.FindAll("[data-run=main] [aria-label^=Delete]"));

        FindControl(page, RunArchiveService.FormatRunName(id), "Delete").Click();
        Assert.NotNull(_archiveHarness.Runs.StoredRuns!.Find(id));
        BunitContext.JSInterop.VerifyFocusAsyncInvoke();
        FindRow(page, RunArchiveService.FormatRunName(id)).QuerySelectorAll("button").Single(button => button.TextContent.Trim() == ControlText.DeleteYes).Click();

        Assert.Null(_archiveHarness.Runs.StoredRuns.Find(id));
        BunitContext.JSInterop.VerifyFocusAsyncInvoke(calledTimes: 2);
        Assert.Contains(RunsText.None, page.Markup, StringComparison.Ordinal);
    }

    private IClusterSession OpenedRun => _archiveHarness.Runs.All.Single(run => run.Name != "main");

    private long CreateStoredRun(ulong seed, string scenario = "small")
    {
        var session = _archiveHarness.Runs.Create(SmallScenario with { Name = scenario }, seed);
        using (session.KeepAwake())
        {
            _archiveHarness.Time.Advance(TimeSpan.FromSeconds(6));
        }

        _archiveHarness.Runs.Close(session.Name);
        return session.ArchiveStatus.ArchiveId!.Value;
    }

    private static IElement FindRow(IRenderedComponent<RunsPage> page, string name) =>
        page.Find($"[data-run={name}]");

    private static IElement FindControl(IRenderedComponent<RunsPage> page, string name, string action) =>
        page.Find($"[data-run={name}] [aria-label^={action}]");

    private static IElement FindCompareButton(IRenderedComponent<RunsPage> page) =>
        page.FindAll("button").Single(button => button.TextContent.Trim() == RunsText.Compare);
}
