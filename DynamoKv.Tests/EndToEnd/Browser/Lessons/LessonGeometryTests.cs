using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Course.Lessons;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>Measures the picture of every lesson step, before and after its outcome.</summary>
[Collection(LessonBrowserCollection.Name)]
public sealed class LessonGeometryTests(BrowserFixture fixture) : BrowserTest
{
    // Navigating inside the app keeps the connection, which is much faster than a reload.
    private const string OpenStepScript =
        """
        async ([path, key, state]) => {
          Blazor.navigateTo('settings');
          while (document.querySelector('.lesson') || !document.querySelector('.key-said')) await new Promise(requestAnimationFrame);
          localStorage.setItem(key, state);
          Blazor.navigateTo(path);
        }
        """;

    private const string FindHiddenNodesScript =
        """
        () => [...document.querySelectorAll('.ring .node.is-named')].filter(node =>
          node.getBoundingClientRect().bottom > node.closest('.picture-surface').getBoundingClientRect().bottom + 4)
          .map(node => node.querySelector('.badge-name').textContent)
        """;

    public static TheoryData<string> PhoneLessonNames => [.. BrowserBreadth.SelectLessons("two-calls", "how-stale")];

    public static TheoryData<string> LessonNames =>
        [.. BrowserBreadth.SelectLessons("gossip", "even-load", "how-stale", "siblings-and-a-final")];

    [Theory]
    [MemberData(nameof(LessonNames))]
    public Task Every_step_is_readable(string name) => CheckStepsAsync(name, new() { Width = 1280, Height = 720 });

    [Theory]
    [MemberData(nameof(PhoneLessonNames))]
    public Task Every_step_is_readable_on_a_phone(string name) => CheckStepsAsync(name, new() { Width = 375, Height = 667 });

    private async Task CheckStepsAsync(string name, ViewportSize size)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/settings", new() { ViewportSize = size });
        await watched.Page.Locator("main h1").WaitForAsync();
        var (problems, marks) = (new List<string>(), LessonProgress.Begin.Marks);
        foreach (var (index, step) in LessonFiles.Load(name).Steps.Index())
        {
            problems.AddRange(await MeasureAsync(watched.Page, name, step, new(index, index, marks)));
            if (step.HasTask)
            {
                marks = marks.SetItem(step.Id, new StepMark(Choice: (step as LessonStep.Bet)?.Right, IsPassed: true));
                problems.AddRange(await MeasureAsync(watched.Page, name, step, new(index, index, marks)));
            }
        }

        ProblemAssert.None(problems);
        watched.AssertNoErrors();
    }

    private async Task<IEnumerable<string>> MeasureAsync(
        IPage page, string name, LessonStep step, LessonProgress progress)
    {
        var earlier = fixture.Runs.All.Select(run => run.Name).ToArray();
        var state = new SavedLessonState(progress, null, 0) { Seed = 1 }.Serialize();
        await page.EvaluateAsync(
            OpenStepScript, new[] { $"lessons/{name}", SavedLessonState.GetStorageKey(name), state });
        var driver = new LessonPageDriver(page);
        await driver.WaitForStepAsync(step);
        await driver.AssertRingIsWholeAsync(step);
        var problems = await PictureGeometry.FindProblemsAsync(page, step.Id);
        var hidden = await page.EvaluateAsync<string[]>(FindHiddenNodesScript);
        foreach (var opened in fixture.Runs.All.Select(run => run.Name).Except(earlier).ToArray())
        {
            fixture.Runs.Close(opened);
        }

        return problems.Concat(hidden.Select(node => $"{step.Id}: Node {node} is out of sight."));
    }
}
