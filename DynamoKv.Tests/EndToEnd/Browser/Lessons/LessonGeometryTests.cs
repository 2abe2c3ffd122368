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
          Blazor.navigateTo('help');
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

    public static TheoryData<string> PhoneLessonNames => [.. BrowserBreadth.SelectLessons("how-stale")];

    public static TheoryData<string> LessonNames => [.. BrowserBreadth.SelectLessons("gossip", "siblings-and-a-final")];

    [Theory]
    [MemberData(nameof(LessonNames))]
    public Task Every_step_is_readable(string name) => CheckStepsAsync(name, new() { Width = 1280, Height = 720 });

    [Theory]
    [MemberData(nameof(PhoneLessonNames))]
    public Task Every_step_is_readable_on_a_phone(string name) => CheckStepsAsync(name, new() { Width = 375, Height = 667 });

    [Theory]
    [InlineData("versions-that-disagree", "happens-before", new[] { "v1", "v2" })]
    [InlineData("versions-that-disagree", "cem", new[] { "v2", "v3", "v4", "milk, bread, ham" })]
    [InlineData("siblings-and-a-final", "conflict", new[] { "v2", "v3", "milk, eggs, ham" })]
    [InlineData("siblings-and-a-final", "comes-back", new[] { "eggs, ham, milk" })]
    public async Task A_phone_shows_the_versions_and_values_that_a_step_refers_to(
        string name, string id, string[] texts)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/help", new() { ViewportSize = new() { Width = 375, Height = 667 } });
        await watched.Page.Locator("main h1").WaitForAsync();
        var steps = LessonFiles.Load(name).Steps;
        var (index, step) = steps.Index().Single(one => one.Item.Id == id);
        var marks = LessonProgress.Begin.Marks.SetItems(steps.Take(index + 1).Where(one => one.HasTask).Select(one =>
            KeyValuePair.Create(one.Id, new StepMark(Choice: (one as LessonStep.Prediction)?.Right, IsPassed: true))));
        var state = new SavedLessonState(new(index, index, marks), null, 0).Serialize();

        await watched.Page.EvaluateAsync(
            OpenStepScript, new[] { $"lessons/{name}", SavedLessonState.GetStorageKey(name), state });
        await new LessonPageDriver(watched.Page).WaitForStepAsync(step);
        await PictureGeometry.WaitUntilSettledAsync(watched.Page);

        var drawn = string.Join(' ', await watched.Page.Locator(".version text").AllTextContentsAsync());
        Assert.All(texts, text => Assert.Contains(text, drawn, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("save")]
    [InlineData("with-context")]
    public async Task A_phone_shows_the_put_button_of_a_task_without_scrolling(string id)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/help", new() { ViewportSize = new() { Width = 375, Height = 667 } });
        await watched.Page.Locator("main h1").WaitForAsync();
        var (index, step) = LessonFiles.Load("two-calls").Steps.Index().Single(one => one.Item.Id == id);
        var state = new SavedLessonState(new(index, index, LessonProgress.Begin.Marks), null, 0).Serialize();

        await watched.Page.EvaluateAsync(
            OpenStepScript, new[] { "lessons/two-calls", SavedLessonState.GetStorageKey("two-calls"), state });
        await new LessonPageDriver(watched.Page).WaitForStepAsync(step);

        await Assertions.Expect(watched.Page.GetByRole(AriaRole.Button, new() { Name = "Put", Exact = true }))
            .ToBeInViewportAsync(new() { Ratio = 1 });
    }

    private async Task CheckStepsAsync(string name, ViewportSize size)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help", new() { ViewportSize = size });
        await watched.Page.Locator("main h1").WaitForAsync();
        var (problems, marks) = (new List<string>(), LessonProgress.Begin.Marks);
        foreach (var (index, step) in LessonFiles.Load(name).Steps.Index())
        {
            problems.AddRange(await MeasureAsync(watched.Page, name, step, new(index, index, marks)));
            if (step.HasTask)
            {
                marks = marks.SetItem(step.Id, new StepMark(Choice: (step as LessonStep.Prediction)?.Right, IsPassed: true));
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
