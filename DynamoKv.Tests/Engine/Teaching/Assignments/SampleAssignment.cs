using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Lessons;

namespace DynamoKv.Tests.Assignments;

/// <summary>Reads assignments against the repository's library, and produces right answers for them.</summary>
internal static class SampleAssignment
{
    public const string Header = "dynamokv_assignment: 1\nid: week-1\ntitle: Week 1\n";

    public static AssignmentSources Sources { get; } = new(
        id => ReadLibrary($"challenges/{id}") is { } text ? ChallengeReader.Read(text).Challenge : null,
        id => id == SampleLesson.Lesson.Id ? SampleLesson.Lesson
            : ReadLibrary($"lessons/{id}") is { } text ? LessonFiles.Parse(text).Lesson : null,
        name => ReadLibrary(name) is { } text ? ScenarioReader.Read(text).File : null);

    public static string ExampleText => File.ReadAllText(Repository.GetPath("docs/examples/quorums-homework.yaml"));

    public static Assignment Require(string text)
    {
        var (assignment, problems) = AssignmentReader.Read(text, Sources);
        Assert.Empty(problems);
        return assignment!;
    }

    public static Assignment WithItems(string items) => Require($"{Header}items: [{items}]");

    /// <summary>Returns a submission that solves every item of the student's variant.</summary>
    public static Submission Solve(Assignment assignment, string student)
    {
        var variant = new AssignmentVariant(assignment, student);
        return assignment.Items.Aggregate(new Submission(assignment.Id, student), (submission, item) => submission.With(
            item.Id,
            item switch
            {
                AssignmentItem.OfChallenge one => new ItemAnswer.ToChallenge(variant.ChallengeOf(one).Solution!),
                AssignmentItem.OfLesson one => Solve(variant.LessonOf(one)),
                _ => new ItemAnswer.ToQuestions(
                    [.. variant.QuestionsOf((AssignmentItem.OfQuestions)item).Select(question => question.Answer)]),
            }));
    }

    /// <summary>Plays actions in a task, and records them as the homework page does.</summary>
    public static LessonStepAnswer.Moves Play(Lesson lesson, int step, IEnumerable<LessonAct> acts)
    {
        using var player = LessonPlayer.At(lesson, step);
        var since = player.Head;
        player.Play(acts);
        return LessonTaskReplay.Capture(lesson, step, player.Look(since), player.Run.Now);
    }

    private static ItemAnswer.ToLesson Solve(Lesson lesson) => lesson.Steps.Index().Aggregate(
        ItemAnswer.ToLesson.Empty,
        (answer, step) => step.Item switch
        {
            LessonStep.Prediction bet => answer.With(bet.Id, new LessonStepAnswer.Choice(bet.Right)),
            LessonStep.Quiz quiz => answer.With(quiz.Id, Answer(lesson, step.Index, quiz)),
            LessonStep.Do task => answer.With(task.Id, Play(lesson, step.Index, task.Good)),
            _ => answer,
        });

    private static LessonStepAnswer.Choice Answer(Lesson lesson, int step, LessonStep.Quiz quiz)
    {
        using var player = LessonPlayer.At(lesson, step);
        return new(quiz.Ask.Ask(player.Look(player.Head))!.Options.Index().Single(option => option.Item.IsRight).Index);
    }

    private static string? ReadLibrary(string name) =>
        Repository.GetPath($"scenarios/{name}.yaml") is var path && File.Exists(path) ? File.ReadAllText(path) : null;
}
