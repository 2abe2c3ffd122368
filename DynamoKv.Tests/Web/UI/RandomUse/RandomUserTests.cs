using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Tests.UI.RandomUse;

/// <summary>Lets a seeded random user operate the main pages.</summary>
/// <remarks>
/// A seed selects a sequence of ten actions on enabled controls, including double clicks and changes that change
/// nothing. The user does not drag, press shortcuts, follow links or start hunts. bUnit delivers both clicks of a
/// double click, so <c>DoubleClickBrowserTests</c> double-clicks random buttons in Chromium, and checks that the page
/// receives one click.
/// </remarks>
[Slow]
[Collection(RandomUserCollection.Name)]
public sealed class RandomUserTests
{
    private const int ActionsPerSequence = 10;

    private const string SmallExperiment = """
        dynamokv: 1
        name: small
        until: 6s
        settle: 1s
        workload:
          clients: auto
          rate: { open: 5/s }
          keys: { count: 20 }
        sweep:
          cluster.quorum.w: [1, 2]
        """;

    private static readonly IEnumerable<int> Seeds =
        Enumerable.Range(ReadSetting("DYNAMOKV_FIRST_SEQUENCE", 1), ReadSetting("DYNAMOKV_SEQUENCES", 4));

    private static readonly string[] ExpectedRefusals =
    [
        .. File.ReadLines(Repository.GetPath("DynamoKv.Tests/Web/UI/RandomUse/expected-refusals.txt"))
            .Where(line => line is [not '#', ..]),
    ];

    private readonly CachingPreviewRunner _runner = new();

    [Fact]
    public Task The_start_page_survives_random_use() => RunAsync(_ => new Visit("/", ".start-page header"));

    [Fact]
    public Task The_Lab_survives_random_use() => RunAsync(_ => new Visit(
        "/lab/main", ".where-run, .where-seed, .lab-settings .exports-text, .lab-views .pane-head h2, .view-now"));

    [Theory]
    [InlineData("/cluster", ".where-run, .cluster-health, .member-state")]
    [InlineData("/keys/cart%3Ahome", ".where-run, .key-editor h2")]
    [InlineData("/cluster/membership", ".where-run, .cluster-health, .member-state, .member-share")]
    [InlineData("/cluster/repairs", ".where-run, .cluster-health")]
    public Task The_Cluster_tab_survives_random_use(string address, string linkedContent) =>
        RunAsync(_ => new Visit(address, linkedContent) { ShowsLatestState = true });

    [Fact]
    public Task The_experiment_page_survives_random_use() => RunAsync(_ => new Visit(
        ExperimentLink.Create(SmallExperiment)!,
        "h1, .experiment-setup footer, .experiment-headline, .impact-value, .fault-label", ComputesExperiments: true));

    [Fact]
    public Task A_lesson_survives_random_use_from_any_step() => RunAsync(random =>
    {
        var lesson = LessonLibrary.BuiltInOnly.Find("versions-that-disagree")!.Lesson!;
        var step = random.NextInt32(lesson.Steps.Length);
        var saved = new SavedLessonState(LessonProgress.Begin with { Step = step, Reached = step }, null, 0);
        return new Visit($"/lessons/{lesson.Id}", ".lesson-where, #lesson-step-title")
        {
            Storage = [(SavedLessonState.GetStorageKey(lesson.Id), saved.Serialize(lesson))],
        };
    });

    private static int ReadSetting(string name, int fallback) =>
        Environment.GetEnvironmentVariable(name) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : fallback;

    private Task RunAsync(Func<DeterministicRandom, Visit> plan) => Task.Factory.StartNew(
        () => RunSequences(plan), TestContext.Current.CancellationToken, TaskCreationOptions.LongRunning,
        TaskScheduler.Default);

    /// <summary>Runs every seed, and reports the shortest sequence for each distinct failure.</summary>
    private void RunSequences(Func<DeterministicRandom, Visit> plan)
    {
        var pool = new ThreadPoolWatcher();
        var failures = new List<(int Seed, Exception Error, List<string> Actions)>();
        foreach (var seed in Seeds)
        {
            var (random, actions) = (new DeterministicRandom((ulong)seed), new List<string>());
            if (Record.Exception(() => RunSequence(plan(random), random, pool, actions)) is { } error)
            {
                failures.Add((seed, error.GetBaseException(), actions));
            }
        }

        var reports = failures.OrderBy(one => one.Actions.Count).DistinctBy(one => one.Error.Message)
            .Select(one => $"Sequence {one.Seed}:\n  {string.Join("\n  ", one.Actions)}\n{one.Error}");
        Assert.True(failures.Count == 0, string.Join("\n\n", reports));
    }

    private void RunSequence(Visit visit, DeterministicRandom random, ThreadPoolWatcher pool, List<string> actions)
    {
        using var server = new SessionTestHarness(usesCarts: true);
        var refusal = visit.ComputesExperiments ? null : "The sequence ends when the user leaves the page.";
        using var previews = new ExperimentPreviews(CachingPreviewRunner.Limits, refusal, _runner, server.Time);
        using var tab = new SimulatedTab(server, previews, pool);
        tab.Open(visit.Address, visit.Storage);
        var user = new RandomUser(tab, random, actions);
        for (var count = 0; count < ActionsPerSequence; count++)
        {
            user.Act();
            if (tab.HasLeftPage)
            {
                return;
            }

            var complaint = tab.ReadComplaints()
                .FirstOrDefault(text => !ExpectedRefusals.Any(pattern => Regex.IsMatch(text, pattern)));
            Assert.True(complaint is null, $"The page complains: {complaint}");
        }

        if (visit.ShowsLatestState)
        {
            server.Runs.Main.Controls!.Pause();
            tab.Wait(TimeSpan.FromSeconds(1)); // The page draws its last frame.
        }

        var (link, shown) = (tab.Share(), visit.ReadLinkedContent(tab));
        actions.Add($"Open {link}");
        using var second = new SimulatedTab(server, previews, pool);
        second.Open(link, [.. visit.Storage, .. tab.StorageWrites]);
        var linked = visit.ReadLinkedContent(second);
        Assert.NotEmpty(shown);
        Assert.True(shown.SequenceEqual(linked), $"The link shows '{string.Join(" | ", linked.Except(shown))}' "
            + $"instead of '{string.Join(" | ", shown.Except(linked))}'.");
    }

    /// <param name="LinkedContent">Selects the elements whose text the page's link must reproduce.</param>
    private sealed record Visit(string Address, string LinkedContent, bool ComputesExperiments = false)
    {
        public (string Name, string Text)[] Storage { get; init; } = [];

        /// <summary>True if the link names no event, so two tabs agree only while the run is paused.</summary>
        public bool ShowsLatestState { get; init; }

        // Only the tab that sent a request calls its client "You".
        public string[] ReadLinkedContent(SimulatedTab tab) =>
            [.. tab.Read(LinkedContent).Select(text => text.Replace("You:", "Client:", StringComparison.Ordinal))];
    }
}
