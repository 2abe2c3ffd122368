// Tests saving and deleting user-written lessons.
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.Sessions.Library;

public sealed class CustomLessonTests : IDisposable
{
    private static readonly BuiltInScenarios Scenarios = new(BuiltInScenarios.DefaultRoot);
    private readonly string _folder = Directory.CreateTempSubdirectory("dynamokv-lessons-").FullName;

    private LessonLibrary Library => new(BuiltInScenarios.DefaultRoot, Scenarios, Path.Combine(_folder, "lessons"));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Slow]
    [Fact]
    public void Saved_lesson_persists_across_restarts()
    {
        var library = Library;
        var before = library.All.Count;

        var saved = library.Save(CreateLessonText("my-own"), replacedId: null);

        Assert.True(saved.IsUserSaved);
        Assert.Equal(before + 1, library.All.Count);
        Assert.Equal(saved.Text, Library.Find("my-own")!.Text);
        var subjects = new ClassSubjectCatalog(library, new ScenarioLibrary(Scenarios, new SavedScenarioStore(Path.Combine(_folder, "scenarios"))));
        Assert.NotEmpty(subjects.Find("lesson:my-own")!.Predictions);

        library.Delete("my-own");
        Assert.Null(library.Find("my-own"));
        Assert.Equal(before, Library.All.Count);
    }

    [Fact]
    public void Save_overwrites_only_the_lesson_being_edited()
    {
        var library = Library;
        library.Save(CreateLessonText("mine"), replacedId: null);

        Assert.Contains("already", GetSaveError(() => library.Save(CreateLessonText("mine") + "# other", replacedId: null)), StringComparison.Ordinal);
        Assert.Contains("already", GetSaveError(() => library.Save(CreateLessonText("two-calls"), replacedId: "mine")), StringComparison.Ordinal);
        library.Save(CreateLessonText("mine") + "# other", replacedId: "mine");

        Assert.EndsWith("# other", library.Find("mine")!.Text, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    [Limit("Saved lessons")]
    public void Save_rejects_lessons_that_are_invalid_or_exceed_a_limit()
    {
        var library = Library;
        Assert.Contains("invalid: line 1,", GetSaveError(() => library.Save("dynamokv_lesson: 1\nid: torn\nnumbre: 3\n", replacedId: null)), StringComparison.Ordinal);
        Assert.Contains(
            "limit is 32,000",
            GetSaveError(
                () =>
                    library.Save(
                        CreateLessonText("long") + new string('#', SavedScenarioStore.MaxTextLength),
                            replacedId: null)),
            StringComparison.Ordinal);
        Assert.Contains("Download", GetSaveError(() => LessonLibrary.BuiltInOnly.Save(CreateLessonText("nowhere"), replacedId: null)), StringComparison.Ordinal);

        Directory.CreateDirectory(Path.Combine(_folder, "lessons"));
        foreach (var number in Enumerable.Range(0, LessonLibrary.MaxSavedLessons))
        {
            File.WriteAllText(Path.Combine(_folder, "lessons", $"l{number}.yaml"), "dynamokv_lesson: 1");
        }

        Assert.Contains(
            $"limit of {LessonLibrary.MaxSavedLessons} saved",
            GetSaveError(() => Library.Save(CreateLessonText("one-more"), replacedId: null)), StringComparison.Ordinal);
        Assert.Equal(LessonLibrary.MaxSavedLessons, Library.All.Count(entry => entry.IsUserSaved));
    }

    private static string GetSaveError(Action save) => Assert.Throws<SaveRejectedException>(save).Message;

    private static string CreateLessonText(string id) => LessonFiles.ReadText("two-calls").Replace("id: two-calls", $"id: {id}", StringComparison.Ordinal);
}
