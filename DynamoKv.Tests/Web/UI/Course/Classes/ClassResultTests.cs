// Tests that a student cannot rewrite the results that the teacher sees.
using Bunit;
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Classes;
using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.UI.Classrooms.Model;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Course.Teach;
using DynamoKv.Web.UI.Layout;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

public sealed class ClassResultTests : ClassroomPageTestBase
{
    private const int PredictionStep = 1;
    private const int TaskStep = 2;

    private readonly TemporaryFolder _folder = new();
    private readonly ArchiveDatabase _database = ArchiveDatabase.InMemory();
    private Classroom _classroom = null!;

    private ClassMember Student => Assert.Single(_classroom.State.Members);

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        var lessons = LessonLibrary.Create(_folder.Path);
        lessons.Save(ClassLesson.Text, null);
        BunitContext.Services.AddSingleton(lessons);
        var subject = BunitContext.Services.GetRequiredService<ClassSubjectCatalog>().Find(ClassLesson.SubjectId)!;
        Classrooms.Restore(new ClassArchive(_database), (_, error) => throw error);
        _classroom = Classrooms.Start()!;
        _classroom.Apply(now => now.Join(MemberId, StudentName, "s-17"));
        _classroom.Apply(now => now.StartSubject(subject.Id, subject.Title, subject.Steps));
        SetUpBrowserIdentity(null, "id-1", _classroom);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _database.Dispose();
        _folder.Dispose();
    }

    [Slow]
    [Fact]
    public void Restarting_the_lesson_keeps_the_first_answer_and_counts_the_second_try()
    {
        var page = OpenLesson(PredictionStep);
        Choose(page, "No");

        Click(page, LessonText.Restart);
        Click(page, LessonText.Next);
        Choose(page, "Yes");

        Assert.Equal(["✓ after 2 tries", "First answer: No"], ReadCell(0));
        Assert.Equal("Yes", Student.StepResults["class-test/overwrite"].LastAnswer);
    }

    [Slow]
    [Fact]
    public async Task A_lesson_file_with_the_id_of_the_class_lesson_earns_no_result()
    {
        var page = OpenLesson(PredictionStep);
        var launcher = BunitContext.Services.GetRequiredService<LessonFileLauncher>();
        await page.InvokeAsync(() => launcher.PlayAsync(ClassLesson.Text));
        page.WaitForElement(".lesson:not([data-step=overwrite])");
        Click(page, LessonText.Next);

        Choose(page, "Yes");

        page.WaitForElement(".option[aria-pressed=true]");
        Assert.Empty(Student.StepResults);
    }

    [Slow]
    [Fact]
    public async Task Tries_hints_and_the_solution_add_up_across_cleared_progress()
    {
        var page = OpenLesson(TaskStep);
        Click(page, LessonText.Check);
        Click(page, LessonText.RestartStep);
        await BunitContext.DisposeComponentsAsync();

        page = OpenLesson(TaskStep);
        for (var attempt = 0; attempt < LessonProgress.TriesBeforeShow; attempt++)
        {
            Click(page, LessonText.Check);
        }

        Click(page, LessonText.ShowMe);

        Assert.Equal(["✗ incorrect (tries: 4)", "Hints: 4", "Solution shown"], ReadCell(0));
    }

    [Fact]
    public void An_answer_counts_in_a_tab_that_was_opened_before_the_student_joined()
    {
        SetUpBrowserIdentity(null, null);
        var page = OpenLesson(PredictionStep);
        SetUpBrowserIdentity(null, "id-1", _classroom);

        Choose(page, "No");

        page.WaitForAssertion(() => Assert.Single(Student.StepResults));
        Assert.Equal(["✗ incorrect", "First answer: No"], ReadCell(0));
    }

    [Fact]
    public async Task A_student_who_returns_from_another_class_has_the_same_record()
    {
        var other = Classrooms.Start()!;
        var page = Open($"/class/{other.Code}");
        page.WaitForElement("form.join");
        page.Interact(it => it.Find("form.join input").Change("Zeb"));
        page.Interact(it => it.Find("form.join").Submit());
        page.WaitForElement(".student");
        Assert.Equal(MemberId, Assert.Single(other.State.Members).Id);
        await BunitContext.DisposeComponentsAsync();
        SetUpBrowserIdentity(null, "id-1", other);

        page = Open($"/class/{_classroom.Code}");

        page.WaitForAssertion(() => Assert.Contains(
            TextTemplate.Format(ClassroomText.JoinedAs, StudentName), page.Markup, StringComparison.Ordinal));
    }

    [Fact]
    public void The_table_points_out_a_student_id_that_was_entered_twice()
    {
        _classroom.Apply(now => now.Join("second browser", StudentName, "S-17"));
        var table = RenderTable();
        Assert.Empty(table.FindAll("tbody th small"));

        table.Find("header button").Click();

        Assert.Equal(
            ["s-17 (entered more than once)", "S-17 (entered more than once)"],
            table.FindAll("tbody th small").Select(note => note.TextContent));
    }

    [Slow]
    [Fact]
    public async Task A_vote_that_cannot_be_saved_is_refused_and_reported_to_the_teacher()
    {
        _classroom.Apply(now => now.OpenPrediction(ClassStateHelpers.SamplePrediction));
        _database.Ask(connection => connection.Execute("PRAGMA query_only = ON"));
        var page = Open($"/class/{_classroom.Code}");
        page.WaitForElements(".bet-choice");

        page.Interact(it => it.FindAll(".bet-choice")[1].Click());

        page.WaitForAssertion(
            () => Assert.Contains(ClassroomText.RefusedNotSaved, page.Markup, StringComparison.Ordinal));
        Assert.Equal(ClassroomText.AnswerNow, page.Find(".bet-state").TextContent);
        await BunitContext.DisposeComponentsAsync();
        SetUpBrowserIdentity(_classroom.TeacherKey, null, _classroom);
        var alert = Open("/class/teach").WaitForElement(".save-problem");
        Assert.Contains(_classroom.SaveError!, alert.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_question_that_the_teacher_types_is_plain_text()
    {
        const string Question = "Is 2*3*64 `more` than <b>9</b>?";
        _classroom.Apply(now => now.OpenPrediction(new PredictionDefinition(Question, ["2*3*64", "9"], null)));
        _classroom.Apply(now => now.RecordAnswer(MemberId, 0));

        var page = Open($"/class/{_classroom.Code}");

        Assert.Equal(Question, page.WaitForElement(".bet-question").TextContent);
        Assert.Contains("2*3*64", page.Find(".bet-choice").TextContent, StringComparison.Ordinal);
        Assert.Equal(Question, RenderTable().Find("th.wide").TextContent);
        _classroom.Apply(now => now.ClosePrediction().State.RevealPrediction());
        Assert.Contains("2*3*64", ReadCell(0)[0], StringComparison.Ordinal);
    }

    private IRenderedComponent<Routes> OpenLesson(int step)
    {
        var browser = BunitContext.JSInterop.SetupModule("./js/settings.js");
        browser.Mode = JSRuntimeMode.Loose;
        var progress = new LessonProgress(step, step, LessonProgress.Begin.Marks);
        browser.Setup<string?>("readKept", SavedLessonState.GetStorageKey("class-test"))
            .SetResult(new SavedLessonState(progress, null, 0).Serialize());
        var page = Open("/lessons/class-test");
        page.WaitForElement(".lesson-pane");
        return page;
    }

    private static void Choose(IRenderedComponent<Routes> page, string answer) => page.Interact(it =>
        it.FindAll(".option")
            .Single(option => option.TextContent.Trim().EndsWith(answer, StringComparison.Ordinal)).Click());

    private static void Click(IRenderedComponent<Routes> page, string name) => page.Interact(it =>
        it.FindAll(".lesson-pane button").Single(button => button.TextContent.Trim() == name).Click());

    private IRenderedComponent<ProgressGridTable> RenderTable() => BunitContext.Render<ProgressGridTable>(
        parameters => parameters.Add(table => table.Grid, ProgressGrid.FromState(_classroom.State)));

    private string[] ReadCell(int column) =>
    [
        .. RenderTable().FindAll(".grid-cell")[column].ChildNodes
            .Select(node => node.TextContent.Trim()).Where(text => text.Length > 0),
    ];
}
