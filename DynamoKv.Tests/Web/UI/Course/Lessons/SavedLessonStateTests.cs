// Tests the lesson state that is saved in browser storage.
using DynamoKv.Engine.Lessons;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class SavedLessonStateTests
{
    private static readonly Lesson Lesson = Tests.Lessons.LessonFiles.Load("two-calls");

    [Fact]
    public void Saved_lesson_state_round_trips()
    {
        var progress = LessonProgress.Begin.Next(Lesson).Choose(Lesson, 0).Choose(Lesson, 2).Next(Lesson);

        var saved = SavedLessonState.Parse(new SavedLessonState(progress, "run-7", 41).Serialize());

        Assert.Equal(("run-7", 41L, progress.Step, progress.Reached), (saved.Run, saved.Since, saved.Progress.Step, saved.Progress.Reached));
        Assert.Equal(progress.Marks, saved.Progress.Marks);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("{}")]
    [InlineData("{\"progress\":{\"step\":-1,\"reached\":2,\"marks\":{}}}")]
    [InlineData("{\"progress\":{\"step\":3,\"reached\":2,\"marks\":{}}}")]
    [InlineData("[1,2")]
    public void Invalid_saved_state_is_treated_as_empty(string? text) => Assert.Equal(SavedLessonState.None, SavedLessonState.Parse(text));

    [Fact]
    public void A_new_student_starts_at_a_first_step_that_was_added_later()
    {
        Assert.NotEqual(LessonProgressMigration.FindOriginalStepIds(Lesson.Id)![0], Lesson.Steps[0].Id);
        Assert.Equal(0, SavedLessonState.Parse(null, Lesson).Progress.Step);
    }

    [Fact]
    public void The_view_names_allowed_in_lessons_match_the_Lab_views() =>
        Assert.Equal(ViewCatalog.All.Select(view => view.UrlName), DynamoKv.Engine.Lessons.Lesson.ViewWords);
}
