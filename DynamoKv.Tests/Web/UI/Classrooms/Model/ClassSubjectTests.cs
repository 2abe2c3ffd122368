// Tests the subjects that a teacher can choose: the demo, lessons and scenarios.
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.UI.Classrooms.Model;

public sealed class ClassSubjectTests
{
    private static readonly ScenarioLibrary Scenarios = ScenarioLibrary.Create(Path.Combine(Path.GetTempPath(), "dynamokv-no-such-folder"));
    private static readonly ClassSubjectCatalog Subjects = new(LessonLibrary.BuiltInOnly, Scenarios);

    [Fact]
    public void Every_subject_can_be_found_by_its_id()
    {
        var all = Subjects.GetAll();
        Assert.Equal(SubjectGroup.Demo, all[0].Group);
        Assert.Contains(all, subject => subject.Group == SubjectGroup.Lesson);
        Assert.Contains(all, subject => subject.Group == SubjectGroup.Scenario);
        Assert.Equal(all.Count, all.Select(subject => subject.Id).Distinct().Count());
        Assert.All(all, subject => Assert.Equal(subject.Title, Subjects.Find(subject.Id)?.Title));
        Assert.Null(Subjects.Find("no such thing"));
        Assert.Null(Subjects.Find("lesson:no such lesson"));
    }

    [Fact]
    public void Every_lesson_prediction_can_be_used_in_a_class()
    {
        var lessons = Subjects.GetAll().Where(subject => subject.Group == SubjectGroup.Lesson).ToArray();
        Assert.All(lessons, lesson =>
        {
            Assert.NotEmpty(lesson.Predictions);
            Assert.NotEmpty(lesson.Steps);
            Assert.All(lesson.Predictions, prediction =>
            {
                Assert.Equal(ClassroomError.None, prediction.ValidationError);
                Assert.NotNull(prediction.CorrectOption);
                Assert.Equal(prediction.Options.Length, prediction.Explanations.Length);
                Assert.NotEmpty(prediction.Introduction);
            });
        });
    }

    [Fact]
    public void A_teachers_own_prediction_has_no_place_in_a_lesson() =>
        Assert.Null(Subjects.FindLocation(new PredictionDefinition("Mine?", ["yes", "no"], null)));

    [Fact]
    public void A_prediction_uses_the_views_that_are_open_at_its_lesson_step() =>
        Assert.Equal(
            ["versions"],
            Subjects.FindLocation(
                Subjects.Find("lesson:siblings-and-a-final")!.Predictions.Single(
                    prediction => prediction.StepId.EndsWith("/delete-and-put", StringComparison.Ordinal)))!.Views);

    [Fact]
    public void A_lesson_subject_opens_a_run_with_the_lessons_scenario_and_speed()
    {
        using var bench = new SessionTestHarness();
        var lesson = Subjects.GetAll().First(subject => subject.Group == SubjectGroup.Lesson);
        var session = lesson.OpenRun(bench.Runs);
        var definition = LessonLibrary.BuiltInOnly.Find(lesson.LessonId!)!.Lesson!;
        Assert.Equal((definition.Scenario.Name, definition.Speed), (session.Title, session.Current.Playback.Speed));
    }
}
