using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Runs;

/// <summary>Says what a run was. The archive lists only the name of each run's scenario, which is an ID.</summary>
internal sealed class RunTitles(BuiltInScenarios scenarios, LessonLibrary lessons, ChallengeLibrary challenges)
{
    public string Find(RunListItem run) => run.Name == RunRegistry.MainName ? RunsText.TitleMain : Find(run.Title);

    private string Find(string name) => name switch
    {
        "demo" or "carts" => RunsText.TitleLab,
        _ when scenarios.Find(name) is { } scenario => scenario.Title,
        _ when challenges.Find(name)?.Challenge is { } challenge =>
            TextTemplate.Format(RunsText.TitleChallenge, challenge.Title),
        _ when lessons.Find(name)?.Lesson is { } lesson => TextTemplate.Format(RunsText.TitleLesson, lesson.Title),
        [var first, .. var rest] => char.ToUpperInvariant(first) + rest.Replace('-', ' '),
        _ => RunsText.TitleLab,
    };
}
