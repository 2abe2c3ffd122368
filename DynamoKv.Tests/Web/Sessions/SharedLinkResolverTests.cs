// Tests that a link contains enough data to reproduce its run on another server.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions;

public sealed class SharedLinkResolverTests : IDisposable
{
    private static readonly BuiltInScenarios Library = new(Repository.GetPath("scenarios"));
    private static readonly RunRecipeConverter RecipeConverter = new(Library.Resolve);
    private static readonly ReplayMonitor NoOpMonitor = new(_ => { }, CancellationToken.None);

    private readonly SessionTestHarness _sourceServer = new();
    private readonly SessionTestHarness _otherServer = new();

    public void Dispose()
    {
        _sourceServer.Dispose();
        _otherServer.Dispose();
    }

    [Fact]
    public async Task Link_reproduces_a_run_with_manual_actions_on_another_server()
    {
        await PutCartAsync(_sourceServer.Main, "milk");
        await PutCartAsync(_sourceServer.Main, "bread");
        var eventNumber = _sourceServer.Main.LastEvent;
        await PutCartAsync(_sourceServer.Main, "eggs");

        var opened = OpenLink(_otherServer, CreateLink(_sourceServer.Main, eventNumber));

        Assert.NotEqual("main", opened.Name);
        Assert.Equal(ReadLogLines(_sourceServer.Main, eventNumber), ReadLogLines(opened, eventNumber));
    }

    [Fact]
    public async Task Link_reuses_an_open_run_unless_its_history_differs()
    {
        await PutCartAsync(_sourceServer.Main, "milk");
        var link = CreateLink(_sourceServer.Main, _sourceServer.Main.LastEvent);
        await PutCartAsync(_sourceServer.Main, "bread"); // A later action does not change the history up to the linked event.

        Assert.Same(_sourceServer.Main, OpenLink(_sourceServer, link));

        await PutCartAsync(_otherServer.Main, "eggs");
        Assert.NotSame(_otherServer.Main, OpenLink(_otherServer, link));
    }

    [Fact]
    public void Link_reuses_an_open_run_that_has_no_manual_actions()
    {
        // Advance past the demo's own scheduled actions.
        _sourceServer.Main.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(2)), TestContext.Current.CancellationToken);

        Assert.Same(_sourceServer.Main, OpenLink(_sourceServer, CreateLink(_sourceServer.Main, _sourceServer.Main.LastEvent)));
    }

    [Fact]
    public void Link_to_an_event_beyond_the_scenario_opens_the_run_at_its_end()
    {
        var opened = OpenLink(_otherServer, "lab/run-9?e=900000&s=stale-read-under-partition");

        Assert.Equal(opened.EndTime, opened.Now);
    }

    [Theory]
    [InlineData("stale-read-under-partition")]
    [InlineData("a-storm-of-faults")]
    public void Link_identifies_a_built_in_scenario_by_name_and_seed(string scenario)
    {
        var run = _sourceServer.Runs.Create(Library.All.Single(entry => entry.Id == scenario).ParseResult.File!, 7);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(3)), TestContext.Current.CancellationToken);
        var link = CreateLink(run, run.LastEvent);

        Assert.Contains($"&s={scenario}.2&seed=7", link, StringComparison.Ordinal);
        Assert.Equal(ReadLogLines(run, run.LastEvent), ReadLogLines(OpenLink(_otherServer, link), run.LastEvent));
    }

    // These scenarios now use the production profile or the .NET client, but links of 0.11.0 name them as they were.
    [Slow]
    [Theory]
    [InlineData("an-isolated-node", "117e0587129a73e52beaf7e618b4e58a2ac48bc9d8292601e0bdb157e5f1e26c")]
    [InlineData("a-full-disk", "dbe7ec523ed3e794d471502582ba2d1b7c90052f16d58de25289da3964a25768")]
    [InlineData("a-rolling-restart", "eaec09263061cddb9140c89d180959364bcadb246c635532674a7dce369707ca")]
    public void Link_with_a_bare_name_keeps_the_defaults_of_format_1(string name, string hash)
    {
        var file = RecipeConverter.ToScenario(new RunRecipe(name, null, null, null));

        Assert.Equal(hash, ScenarioRunner.RunToEnd(file, file.Seed).Hash);
        Assert.False(RunRecipeConverter.HaveSameSetup(file, Library.Find(name)!.ParseResult.File!));
    }

    [Fact]
    public void Link_embeds_a_custom_scenario()
    {
        var own = ScenarioReader.Read("dynamokv: 1\nname: mine\nuntil: 9s\ncluster: { nodes: [X, Y, Z] }\n").File!;
        var run = _sourceServer.Runs.Create(own, null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(2)), TestContext.Current.CancellationToken);

        Assert.Equal(ReadLogLines(run, run.LastEvent), ReadLogLines(OpenLink(_otherServer, CreateLink(run, run.LastEvent)), run.LastEvent));
    }

    [Theory]
    [InlineData("lab/run-9?e=5&s=no-such-thing", "'no-such-thing'.*newer version")]
    [InlineData("lab/run-9?e=5&did=zzzz", "incomplete.*Copy")]
    public void Invalid_link_fails_with_an_explanation(string link, string errorPattern) =>
        Assert.Matches(errorPattern, Assert.Throws<InvalidDataException>(() => OpenLink(_otherServer, link)).Message);

    [Theory]
    [InlineData("lab/main?b=run-4&e=5&v=ring&s=x&seed=3&k=a%26b", "lab/run-7?e=5&v=ring&k=a%26b")]
    [InlineData("lab/main?b=run-7&e=5&s=x", "lab/main?b=run-7&e=5")]
    [InlineData("lab/main?e=5&picture=embed&s=x", "lab/run-7?e=5&picture=embed&s=x")]
    [InlineData("?run=run-2&e=5&did=abc", "?run=run-7&e=5")]
    [InlineData("lessons/two-calls?step=2&s=x", "lessons/two-calls?run=run-7&step=2")]
    public void Url_is_rewritten_to_use_the_local_run_name(string address, string expected) =>
        Assert.Equal(expected, RunLink.RewriteForLocalRun(address, "run-7"));

    [Fact]
    public async Task Readers_of_an_embedded_picture_share_a_run_until_it_is_changed()
    {
        await PutCartAsync(_sourceServer.Main, "milk");
        var eventNumber = _sourceServer.Main.LastEvent / 2;
        await PutCartAsync(_sourceServer.Main, "bread");
        var link = CreateLink(_sourceServer.Main, eventNumber) + "&picture=embed";
        var first = OpenLink(_otherServer, link);

        Assert.Same(first, OpenLink(_otherServer, link));

        await PutCartAsync(first, "eggs");
        Assert.NotSame(first, OpenLink(_otherServer, link));
    }

    private static string CreateLink(IClusterSession run, long eventNumber) =>
        $"lab/{run.Name}?e={eventNumber}&{RecipeConverter.GetShareQueryString(run)}";

    private static IClusterSession OpenLink(SessionTestHarness server, string link) =>
        server.Runs.Find(new SharedLinkResolver(server.Runs, new PageRunTracker(server.Runs, 4), RecipeConverter).Open(RunLink.Parse(link), NoOpMonitor))!;

    private static string[] ReadLogLines(IClusterSession run, long eventNumber) =>
        [.. run.ReadLog(1, (int)eventNumber).Select(LogLine.Format)];

    private static async Task PutCartAsync(IClusterSession run, string value)
    {
        var answer = run.SubmitAsync(null, SessionTestHarness.CreatePut("cart", value), TestContext.Current.CancellationToken);
        run.Controls!.AdvanceTo(run.Current.Playback.Now + TimeSpan.FromSeconds(1));
        await SessionTestHarness.WithTimeout(answer);
    }
}
