using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>Says what a run was. The archive lists only the name of each run's scenario, which is an ID.</summary>
internal sealed class RunTitles(
    BuiltInScenarios scenarios, LessonLibrary lessons, ChallengeLibrary challenges, AuthorizedRunRegistry registry)
{
    // A stored scenario contains every request that its user sent. A larger one is too slow to parse for a title.
    private const int MaxStoredActions = 1_000;
    private const int MaxStoredCharacters = 128 * 1024;

    /// <summary>Replaces the name of the row's scenario with a title.</summary>
    public RunListItem AddTitle(RunListItem run) => run switch
    {
        { Name: RunRegistry.MainName } => run with { Title = RunsText.TitleMain },
        { Title: "" or "demo" or CartsScenario.Name } => DescribeLabRun(run),
        _ => run with { Title = Find(run.Title) },
    };

    /// <summary>Returns the title of the lesson to which a scenario belongs, or null if it belongs to none.</summary>
    public string? FindLesson(string name) =>
        scenarios.Find(name) is null && challenges.Find(name) is null ? lessons.Find(name)?.Lesson?.Title : null;

    private string Find(string name) => name switch
    {
        _ when scenarios.Find(name) is { } scenario => scenario.Title,
        _ when challenges.Find(name)?.Challenge is { } challenge =>
            TextTemplate.Format(RunsText.TitleChallenge, challenge.Title),
        _ when FindLesson(name) is { } lesson => TextTemplate.Format(RunsText.TitleLesson, lesson),
        _ => char.ToUpperInvariant(name[0]) + name[1..].Replace('-', ' '),
    };

    private RunListItem DescribeLabRun(RunListItem run)
    {
        var session = registry.All.FirstOrDefault(open => open.Name == run.Name);
        if ((session?.SaveAsScenario() ?? session?.Scenario ?? ReadStoredScenario(run)) is { } file)
        {
            var facts = $"{LabRunTitle.DescribeSettings(file, run.Members, run.Quorum)} · {run.Facts}";
            return run with { Title = LabRunTitle.Create(file, run.Members, run.Quorum), Quorum = null, Facts = facts };
        }

        return run with { Title = RunsText.TitleUnknown };
    }

    private ScenarioFile? ReadStoredScenario(RunListItem run) =>
        run.ArchiveId is { } id && registry.StoredRuns is { } archive
        && archive.Find(id) is { Interventions: <= MaxStoredActions }
        && archive.GetScenarioText(id) is { Length: <= MaxStoredCharacters } text
            ? ScenarioReader.Read(text).File
            : null;
}
