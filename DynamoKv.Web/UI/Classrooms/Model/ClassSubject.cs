// The subjects that a teacher can choose for a class.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>A subject for a class: the demo, a lesson or a scenario.</summary>
public sealed record ClassSubject(string Id, SubjectGroup Group, string Title, Func<IRunRegistry, IClusterSession> OpenRun)
{
    /// <summary>The ID of the lesson, or null if the subject is not a lesson.</summary>
    public string? LessonId { get; init; }

    /// <summary>The step that the class opens on, or null if the subject is not a lesson.</summary>
    public PredictionLocation? FirstStep { get; init; }

    public ImmutableArray<LessonStep> Figures { get; init; } = [];

    public ImmutableArray<ClassStep> Steps { get; init; } = [];

    public ImmutableArray<PredictionDefinition> Predictions { get; init; } = [];
}

/// <summary>The headings under which class subjects are listed.</summary>
public enum SubjectGroup
{
    Demo,

    Lesson,

    Scenario,
}

/// <summary>Lists and finds the subjects available on this server.</summary>
public sealed class ClassSubjectCatalog(LessonLibrary lessons, ScenarioLibrary library)
{
    private const string DemoId = "demo";
    private const string LessonPrefix = "lesson:";

    private static ClassSubject Demo { get; } = new(DemoId, SubjectGroup.Demo, "", registry =>
        registry.CreateDemo(null));

    /// <summary>Returns the subjects in display order: the demo, lessons, then scenarios.</summary>
    /// <exception cref="IOException">The scenario folder cannot be read.</exception>
    public IReadOnlyList<ClassSubject> GetAll() =>
        [Demo, .. lessons.All.Select(entry => entry.Lesson).OfType<Lesson>().Select(CreateFrom), .. library.GetAll().Where(entry => entry.ParseResult.File is not null).Select(CreateFrom)];

    public ClassSubject? Find(string id)
    {
        return id == DemoId ? Demo
            : id.StartsWith(LessonPrefix, StringComparison.Ordinal) ? lessons.Find(id[LessonPrefix.Length..])?.Lesson is { } lesson ? CreateFrom(lesson) : null
            : library.Find(id) is { ParseResult.File: not null } entry ? CreateFrom(entry) : null;
    }

    /// <summary>Finds a prediction's position in its lesson, or null if no lesson scripts its outcome.</summary>
    public PredictionLocation? FindLocation(PredictionDefinition prediction)
    {
        var lesson = lessons.Presentable.FirstOrDefault(one => one.Id == prediction.StepId.Split('/')[0]);
        var step = lesson?.Steps.FirstOrDefault(one => ToClassStep(lesson, one).Id == prediction.StepId);
        return lesson is null || step is not LessonStep.Prediction ? null : new PredictionLocation(lesson, lesson.Steps.IndexOf(step));
    }

    public static ClassStep ToClassStep(Lesson lesson, LessonStep step) => new(
        $"{lesson.Id}/{step.Id}",
        lesson.IsLecture ? step.Title : string.Create(CultureInfo.InvariantCulture, $"{lesson.Number}: {step.Title}"),
        lesson.IsLecture ? null : lesson.Number);

    private static ClassSubject CreateFrom(ScenarioEntry entry) =>
        new(entry.Id, SubjectGroup.Scenario, entry.Name, registry => registry.Create(entry.ParseResult.File!, seed: null));

    public static ClassSubject CreateFrom(Lesson lesson) => new(
        LessonPrefix + lesson.Id, SubjectGroup.Lesson,
        lesson.IsLecture ? lesson.Title
            : string.Create(CultureInfo.InvariantCulture, $"{lesson.Number}. {lesson.Title}"),
        registry => LessonRunFactory.Create(registry, lesson, lesson.Speed))
    {
        LessonId = lesson.Id,
        FirstStep = new PredictionLocation(lesson, 0),
        Figures = [.. lesson.Steps.Where(step => step.Figure is not null)],
        Steps = [.. lesson.Steps.Where(step => step.HasTask).Select(step => ToClassStep(lesson, step))],
        Predictions = [.. lesson.Steps.OfType<LessonStep.Prediction>().Select(prediction => CreatePrediction(lesson, prediction))],
    };

    public static PredictionDefinition CreatePrediction(Lesson lesson, LessonStep.Prediction prediction) => new(
        prediction.Question, [.. prediction.Options.Select(option => option.Text)], prediction.Right)
    {
        Explanations = [.. prediction.Options.Select(option => option.Says)],
        Introduction = prediction.Text,
        StepId = ToClassStep(lesson, prediction).Id,
    };
}
