using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Defines the syntax of a lesson file, for both the parser and the reference documentation.</summary>
internal static class LessonGrammar
{
    private const int MaxLessonNumber = 99;
    private const int MaxMinutes = 60;
    private const int MaxSpeed = 100;

    private static readonly MappingFieldFactory<Lesson> LessonFields = new(new Lesson());
    private static readonly MappingFieldFactory<LessonCaption> CaptionFields = new(new LessonCaption(new EventFilter(""), ""));

    public static MappingCodec<Lesson> File { get; } = new(
        "lesson", "The top-level fields of a lesson file.", LessonFields.Defaults,
        LessonFields.Define("dynamokv_lesson", "Version of the lesson format.", ScalarCodecs.Integer(Lesson.Format, Lesson.Format),
            x => x.Version, (x, v) => x with { Version = v }, isRequired: true),
        LessonFields.Define("id", "Name of the lesson, used in URLs and as the file name.", SharedLessonCodecs.Name,
            x => x.Id, (x, v) => x with { Id = v }, isRequired: true),
        LessonFields.Define("number", "Position of the lesson in the list of lessons.", ScalarCodecs.Integer(1, MaxLessonNumber),
            x => x.Number, (x, v) => x with { Number = v }, isRequired: true),
        LessonFields.Define("title", "Lesson title.", ScalarCodecs.Text, x => x.Title, (x, v) => x with { Title = v }, isRequired: true),
        LessonFields.Define("summary", "One sentence that describes what students learn.", ScalarCodecs.Text,
            x => x.Summary, (x, v) => x with { Summary = v }, isRequired: true),
        LessonFields.Define("minutes", "Number of minutes that a beginner needs for the lesson.", ScalarCodecs.Integer(1, MaxMinutes),
            x => x.Minutes, (x, v) => x with { Minutes = v }),
        LessonFields.Define("paper", "Related sections of the Dynamo paper.", SharedLessonCodecs.PaperSections,
            x => x.Paper, (x, v) => x with { Paper = v }),
        LessonFields.Define("fast_track", "Whether the lesson is included in the short course.", ScalarCodecs.Boolean,
            x => x.IsFastTrack, (x, v) => x with { IsFastTrack = v }),
        LessonFields.Define("lecture",
            "Whether the steps are slides, with pictures at full width.",
            ScalarCodecs.Boolean, x => x.IsLecture, (x, v) => x with { IsLecture = v }),
        LessonFields.Define("scenario",
            "Scenario that the lesson runs. Write it inline, or name a scenario in the library, as in "
            + "`a-full-disk.2`. Without the `.2`, the lesson gets that scenario as it was in format 1.",
            new LessonScenarioCodec(), x => new LessonScenarioSource(x.ScenarioName, x.Scenario),
            (x, v) => x with { ScenarioName = v.Name, Scenario = v.File }, isRequired: true),
        LessonFields.Define("speed", "Default playback speed, in simulated seconds per real second.", ScalarCodecs.Number,
            x => x.Speed, (x, v) => x with { Speed = v }),
        LessonFields.Define("views", "Views that are open when the lesson starts.", SharedLessonCodecs.Views, x => x.Views, (x, v) => x with { Views = v }),
        LessonFields.Define("captions", "Captions to show when specific events occur.",
            new ListCodec<LessonCaption>(CreateCaptionCodec()), x => x.Captions, (x, v) => x with { Captions = v }),
        LessonFields.Define("steps", "Steps of the lesson, in order.", new ListCodec<LessonStep>(StepGrammar.Step),
            x => x.Steps, (x, v) => x with { Steps = v }, isRequired: true))
    {
        Validator = Validate,
    };

    private static MappingCodec<LessonCaption> CreateCaptionCodec() => new(
        "captions", "A caption triggered by an event.", CaptionFields.Defaults,
        CaptionFields.Define("on", "Event that triggers the caption. Its `nth` field is ignored.", FaultGrammar.EventFilterCodec,
            x => x.On, (x, v) => x with { On = v }, isRequired: true),
        CaptionFields.Define("says", "Caption text. For a read, the placeholder `{context}` (or `{receipt}`) is replaced with the vector clock that the read returned.", ScalarCodecs.Text,
            x => x.Says, (x, v) => x with { Says = v }, isRequired: true));

    private static string? Validate(Lesson lesson) =>
        lesson.Steps.Select(step => step.Speed ?? lesson.Speed).Append(lesson.Speed).Any(speed => speed is not (> 0 and <= MaxSpeed))
            ? $"'speed' must be greater than 0 and at most {MaxSpeed}."
        : (lesson.IsLecture ? ValidateSlides(lesson) : ValidateSteps(lesson)) ?? ValidateIds(lesson);

    private static string? ValidateIds(Lesson lesson) =>
        lesson.Steps.GroupBy(step => step.Id).FirstOrDefault(group => group.Count() > 1) is { } duplicate
            ? $"More than one step has the id '{duplicate.Key}'. Step ids must be unique."
            : null;

    private static string? ValidateSlides(Lesson lesson) =>
        lesson.Steps.All(step => step.IsOptional) ? "A lecture needs at least one step that is not optional."
        : !lesson.Captions.IsEmpty ? "A lecture shows no captions. Remove 'captions'."
        : null;

    private static string? ValidateSteps(Lesson lesson) =>
        lesson.Steps.IsEmpty ? "A lesson needs at least one step."
        : lesson.Steps.Any(step => step.OpensChapter) ? "Only a lecture can have a 'chapter'. Add 'lecture: true'."
        : null;
}
