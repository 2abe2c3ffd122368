using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>Checks the canvas of a step that is opened from saved progress, without any playback.</summary>
[Collection(LessonBrowserCollection.Name)]
public sealed class LessonResumeBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string RecordLabelsScript =
        """
        const { clearRect, fillText } = CanvasRenderingContext2D.prototype;
        Object.assign(CanvasRenderingContext2D.prototype, {
          clearRect(...args) { window.labels = []; clearRect.apply(this, args); },
          fillText(text, ...args) { window.labels?.push(text); fillText.call(this, text, ...args); },
        });
        """;

    [Fact]
    public async Task A_step_that_is_opened_directly_draws_the_value_in_flight()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/help", new() { ViewportSize = new() { Width = 1280, Height = 720 } });
        var step = LessonFiles.Load("two-calls").Steps.TakeWhile(one => one.Id != "copies").Count();
        var state = new SavedLessonState(LessonProgress.Begin with { Step = step, Reached = step }, null, 0).Serialize();
        await watched.Page.EvaluateAsync(
            "([key, state]) => localStorage.setItem(key, state)",
            new[] { SavedLessonState.GetStorageKey("two-calls"), state });
        await watched.Page.AddInitScriptAsync(RecordLabelsScript);

        await watched.Page.GotoAndWaitAsync(new Uri(new Uri(fixture.Address), "lessons/two-calls").ToString());

        await watched.Page.Locator(".lesson[data-step=copies] .picture-surface[data-size]").WaitForAsync();
        await watched.Page.WaitForFunctionAsync("() => window.labels?.includes('tea')");
        watched.AssertNoErrors();
    }
}
