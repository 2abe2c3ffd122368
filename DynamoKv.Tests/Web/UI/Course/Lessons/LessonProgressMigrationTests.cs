// Tests that saved progress survives changes to a lesson's steps.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class LessonProgressMigrationTests
{
    /// <summary>A save without step IDs, at the third step, after a correct prediction in the second.</summary>
    private const string IndexOnlySave = """
        {"progress":{"step":2,"reached":2,"marks":{"homes":{"tries":0,"choice":0,"first_choice":0,"is_passed":true,
        "is_shown":false,"told":"Old feedback","is_over":true}}},"run":"run-7","since":41}
        """;

    private static readonly Lesson RewrittenRing = CreateLesson("the-ring", "watch new homes newer at-b b-dies free");

    public static TheoryData<string> OriginalLessons =>
        [.. LessonFiles.Names.Where(name => LessonProgressMigration.FindOriginalStepIds(name) is not null)];

    [Theory]
    [MemberData(nameof(OriginalLessons))]
    public void A_finished_built_in_lesson_stays_finished(string name)
    {
        var (lesson, last) = (LessonFiles.Load(name), LessonProgressMigration.FindOriginalStepIds(name)!.Length - 1);

        var saved = SavedLessonState.Parse(
            $$$"""{"progress":{"marks":{},"step":{{{last}}},"reached":{{{last}}} }}""", lesson);

        Assert.True(saved.Progress.IsDone(lesson));
        Assert.IsType<LessonStep.Sandbox>(saved.Progress.StepOf(lesson));
    }

    [Fact]
    public void An_index_only_save_resumes_at_the_same_step_in_a_new_run()
    {
        var saved = SavedLessonState.Parse(IndexOnlySave, RewrittenRing);

        Assert.Equal(("at-b", 4, null), (saved.Progress.StepOf(RewrittenRing).Id, saved.Progress.Reached, saved.Run));
        Assert.False(saved.Progress.CanGoOn(RewrittenRing));
    }

    [Fact]
    public void Earlier_inserted_tasks_neither_block_the_student_nor_count_as_solved()
    {
        var progress = SavedLessonState.Parse(IndexOnlySave, RewrittenRing).Progress;

        Assert.All(Enumerable.Range(0, progress.Step), step => Assert.True(progress.GoTo(step).CanGoOn(RewrittenRing)));
        Assert.Equal(["homes"], progress.Marks.Where(mark => mark.Value.IsPassed).Select(mark => mark.Key));
    }

    [Fact]
    public void A_correct_prediction_follows_the_correct_option_of_the_rewritten_step() => Assert.Equal(
        new StepMark(Choice: 1, IsPassed: true),
        SavedLessonState.Parse(IndexOnlySave, RewrittenRing).Progress.Marks["homes"]);

    [Fact]
    public void An_index_only_save_of_a_custom_lesson_is_kept()
    {
        var saved = SavedLessonState.Parse(IndexOnlySave, RewrittenRing with { Id = "custom" });

        Assert.Equal((2, "run-7", 41L, 0), (saved.Progress.Step, saved.Run, saved.Since, saved.Seed));
        Assert.Equal(0, saved.Progress.Marks["homes"].Choice);
    }

    [Fact]
    public void A_current_save_is_not_migrated_again()
    {
        var text = new SavedLessonState(LessonProgress.Begin with { Step = 2, Reached = 3 }, "run-7", 41)
            .Serialize(StudentQuestions.Vary(RewrittenRing, 99));

        var saved = SavedLessonState.Parse(text, RewrittenRing);

        Assert.Equal((2, 3, "run-7", 99), (saved.Progress.Step, saved.Progress.Reached, saved.Run, saved.Seed));
    }

    [Theory]
    [InlineData("watch new one two three free", "two")]
    [InlineData("watch two three free", "two")]
    [InlineData("watch one three free", "one")]
    [InlineData("intro other free", "intro")]
    public void Progress_follows_the_step_id_when_a_teacher_edits_a_lesson(string editedSteps, string expectedStep)
    {
        var text = new SavedLessonState(LessonProgress.Begin with { Step = 2, Reached = 2 }, "run-7", 41)
            .Serialize(CreateLesson("custom", "watch one two three free"));
        var edited = CreateLesson("custom", editedSteps);

        var saved = SavedLessonState.Parse(text, edited);

        Assert.Equal((expectedStep, null), (saved.Progress.StepOf(edited).Id, saved.Run));
    }

    [Theory]
    [InlineData("""{"progress":{"step":40,"reached":40,"marks":{}}}""")]
    [InlineData("""{"progress":{"step":1,"reached":1,"marks":{"homes":null}}}""")]
    [InlineData("""{"format":2,"step_ids":[],"progress":{"step":1,"reached":1,"marks":{}}}""")]
    public void A_damaged_save_starts_the_lesson_again(string text) =>
        Assert.Equal(0, SavedLessonState.Parse(text, RewrittenRing).Progress.Reached);

    [Theory]
    [InlineData("the-ring")]
    [InlineData("custom")]
    public void New_students_get_different_question_seeds(string id)
    {
        var seeds = Enumerable.Range(0, 3)
            .Select(_ => SavedLessonState.Parse(null, RewrittenRing with { Id = id }).Seed);

        Assert.InRange(seeds.Distinct().Count(), 2, 3);
    }

    /// <summary>Creates a lesson whose steps are all predictions, except for the first and the last.</summary>
    private static Lesson CreateLesson(string id, string stepIds)
    {
        var ids = stepIds.Split(' ');
        var prediction = new LessonStep.Prediction { Options = [new("No", false, "Wrong"), new("Yes", true, "Right")] };
        return new Lesson
        {
            Id = id,
            Steps =
            [
                new LessonStep.Demonstration(TimeSpan.Zero) { Id = ids[0] },
                .. ids[1..^1].Select(step => prediction with { Id = step }),
                new LessonStep.Sandbox([]) { Id = ids[^1] },
            ],
        };
    }
}
