using DynamoKv.Tests.Lessons;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>Checks the controls in the lessons' pictures, where focus and layout need a real browser.</summary>
[Collection(LessonBrowserCollection.Name)]
public sealed class LessonFigureBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Theory]
    [InlineData("n-r-w", "Write to C", "Read from A")]
    [InlineData("merkle-trees", "Change k5", "Change k6")]
    public async Task A_toggle_keeps_the_focus_when_the_figure_changes(string lesson, string first, string next)
    {
        await using var watched = await OpenStepAsync(lesson, "figure", 1280);
        var (clicked, typed) = (FindToggle(first), FindToggle(next));

        await clicked.ClickAsync();
        await Expect(clicked).ToHaveAttributeAsync("aria-pressed", "true");
        await watched.Page.Keyboard.PressAsync("Tab");
        foreach (var (key, isPressed) in new[] { ("Space", "true"), ("Enter", "false") })
        {
            await watched.Page.Keyboard.PressAsync(key);
            await Expect(typed).ToHaveAttributeAsync("aria-pressed", isPressed);
            await Expect(typed).ToBeFocusedAsync();
            await Expect(typed).ToHaveCSSAsync("outline-style", "solid");
        }

        watched.AssertNoErrors();

        ILocator FindToggle(string name) => watched.Page.GetByRole(AriaRole.Button, new() { Name = name });
    }

    [Theory]
    [InlineData(1280)]
    [InlineData(375)]
    public async Task The_drop_downs_of_the_Merkle_view_have_space_for_the_compared_nodes(int width)
    {
        await using var watched = await OpenStepAsync("merkle-trees", "free", width);
        var values = watched.Page.Locator(".merkle-view > .merkle-choice input");

        await Expect(values.First).ToHaveValueAsync("A");
        await Expect(values.Last).ToHaveValueAsync("B");

        Assert.All(
            await values.EvaluateAllAsync<int[]>(
                "all => all.map(value => value.clientWidth - parseInt(getComputedStyle(value).paddingLeft))"),
            space => Assert.InRange(space, 10, width));
    }

    private async Task<MonitoredBrowserPage> OpenStepAsync(string lesson, string stepId, int width)
    {
        var (index, step) = LessonFiles.Load(lesson).Steps.Index().First(one => one.Item.Id == stepId);
        var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/lessons", new() { ViewportSize = new() { Width = width, Height = 720 } });
        await watched.Page.EvaluateAsync($$"""
            localStorage.setItem('dynamokv-lesson-{{lesson}}',
                JSON.stringify({ format: 2, since: 0, progress: { step: {{index}}, reached: {{index}}, marks: {} } }))
            """);
        await watched.Page.GotoAndWaitAsync($"{watched.Page.Url}/{lesson}");
        await new LessonPageDriver(watched.Page).WaitForStepAsync(step);
        return watched;
    }
}
