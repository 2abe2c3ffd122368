using System.Net;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Help;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>
/// Simulates a student who completes a lesson in the browser, getting one prediction wrong and making one mistake in a
/// task. Everything that the student does comes from the lesson's data.
/// </summary>
internal sealed partial class SimulatedStudent(IPage page, Lesson lesson)
{
    private readonly LessonPageDriver _driver = new(page);
    private bool _hasMadeWrongPrediction;
    private bool _hasMadeMistake;

    /// <summary>Completes every step of the lesson, and then opens the list of lessons.</summary>
    public async Task CompleteLessonAsync()
    {
        foreach (var (index, step) in lesson.Steps.Index())
        {
            if (index > 0)
            {
                await _driver.GetButton(LessonText.Next).ClickAsync();
                await Expect(_driver.Pane.Locator("h2:focus")).ToContainTextAsync(step.Title);
            }

            await _driver.WaitForStepAsync(step);
            await _driver.AssertRingIsWholeAsync(step);
            await (step switch
            {
                LessonStep.Prediction prediction => PredictAsync(prediction),
                LessonStep.Quiz => AnswerQuizAsync(),
                LessonStep.Do task => SolveAsync(task),
                _ => Task.CompletedTask,
            });
        }

        await (await _driver.OpenMenuAsync(ClassAccessText.ToLessons)).ClickAsync();
    }

    private async Task PredictAsync(LessonStep.Prediction prediction)
    {
        var index = _hasMadeWrongPrediction ? prediction.Right : (prediction.Right + 1) % prediction.Options.Length;
        var option = prediction.Options[index];
        _hasMadeWrongPrediction = true;
        await _driver.GetOption(index).ClickAsync();
        await Expect(_driver.GetOption(index)).ToHaveAttributeAsync("aria-pressed", "true");
        await _driver.SkipAsync();
        await Expect(_driver.Feedback).ToContainTextAsync(option.IsRight ? LessonText.Right : LessonText.Wrong);
        await Expect(_driver.Feedback).ToContainTextAsync(ToDisplayText(option.Says));
        await Expect(_driver.Feedback).ToContainTextAsync(ToDisplayText(prediction.Options[prediction.Right].Says));
    }

    // The question is generated from the run, so the student tries each option until one is correct.
    private async Task AnswerQuizAsync()
    {
        for (var index = 0; await _driver.GetButton(LessonText.Next).IsDisabledAsync(); index++)
        {
            await _driver.GetOption(index).ClickAsync();
            await Expect(_driver.GetOption(index)).ToHaveAttributeAsync("aria-pressed", "true");
        }

        await Expect(_driver.Feedback).ToContainTextAsync(LessonText.Right);
    }

    private async Task SolveAsync(LessonStep.Do task)
    {
        if (!_hasMadeMistake && task.Mistakes.FirstOrDefault(known => IsSingleRequest(known, task)) is { } mistake)
        {
            _hasMadeMistake = true;
            await PerformAsync(mistake.Path);
            await _driver.GetButton(LessonText.Check).ClickAsync();
            await Expect(_driver.Feedback).ToContainTextAsync(ToDisplayText(mistake.Says));
            await Expect(_driver.GetButton(LessonText.Next)).ToBeDisabledAsync();
            await _driver.ActAsync(await _driver.OpenMenuAsync(LessonText.RestartStep));
        }

        await PerformAsync(task.Good);
        if (task.Check.RunsAgain)
        {
            await _driver.GetButton(LessonText.Check).ClickAsync();
        }

        await Expect(_driver.Feedback).ToContainTextAsync(LessonText.Done);
    }

    // A task can be complete before the last action of its solution, which removes the controls.
    private async Task PerformAsync(IEnumerable<LessonAct> actions)
    {
        foreach (var action in actions)
        {
            if (await _driver.GetButton(LessonText.Next).IsEnabledAsync())
            {
                return;
            }

            await (action switch
            {
                LessonAct.Ask request => new StudentRequestForm(_driver, lesson.Scenario.Cluster.Node.Quorum).SendAsync(request),
                LessonAct.Act done => new StudentClusterControls(_driver).PerformAsync(done.Action),
                _ => _driver.ActAsync(_driver.GetButton(LessonText.AdvanceTime)),
            });
        }
    }

    private static bool IsSingleRequest(LessonMistake mistake, LessonStep.Do task) =>
        mistake.Path is [LessonAct.Ask { Client: LessonAct.Student } request] && task.Allow.Contains(ActKinds.Of(request.Kind));

    // Converts lesson markup to the plain text that the page displays.
    private static string ToDisplayText(string text) => WebUtility.HtmlDecode(HtmlTagRegex().Replace(Glossary.ToHtml(text).Value, ""));

    [GeneratedRegex("<[^>]+>")]
    private static partial Regex HtmlTagRegex();
}
