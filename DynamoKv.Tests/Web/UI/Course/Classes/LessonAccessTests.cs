// Tests what students and teachers can see and change in lessons while classes are open.
using Bunit;
using DynamoKv.Tests.Assignments;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.UI.Classrooms.Model;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using DynamoKv.Web.UI.Course.Homework;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Course.Teach;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace DynamoKv.Tests.UI.Course.Classes;

public sealed class LessonAccessTests : ClassroomPageTestBase
{
    private const string LessonId = "class-test";
    private const string AnswerSheet = "/lessons/class-test/answers";
    private const string Editor = "/lessons/edit?from=class-test";
    private const string Explanation = "A quorum is available.";
    private const string Password = "sixteen characters";

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(10);

    private readonly TemporaryFolder _folder = new();
    private LessonLibrary _library = null!;
    private BunitJSModuleInterop _storage = null!;

    private ClassSubject Subject =>
        BunitContext.Services.GetRequiredService<ClassSubjectCatalog>().Find(ClassLesson.SubjectId)!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _library = new(_folder.Path, new BuiltInScenarios(_folder.Path), Path.Combine(_folder.Path, "saved"));
        _library.Save(ClassLesson.Text, null);
        BunitContext.Services.AddSingleton(_library);
        _storage = BunitContext.JSInterop.SetupModule("./js/class.js");
        _storage.Mode = JSRuntimeMode.Loose;
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(AnswerSheet)]
    [InlineData("/LESSONS/class%2Dtest/answers?picture=present")]
    [InlineData(Editor)]
    [InlineData("/lessons/edit")]
    public void Explains_why_a_browser_that_does_not_teach_cannot_see_answers(string address)
    {
        Classrooms.Start();

        var page = Open(address);

        AssertRefused(page, ClassAccessText.ClassIsOpen);
    }

    [Theory]
    [InlineData(AnswerSheet, ".sheet .says")]
    [InlineData(Editor, ".editor")]
    public void The_teacher_sees_answers(string address, string content)
    {
        Teach(Classrooms.Start()!);

        Assert.NotNull(Open(address).WaitForElement(content));
    }

    [Theory]
    [InlineData(AnswerSheet, ".sheet .says")]
    [InlineData(Editor, ".editor")]
    public void An_open_page_is_withdrawn_from_the_start_to_the_end_of_a_class(string address, string content)
    {
        var page = Open(address);
        page.WaitForElement(content);

        var classroom = Classrooms.Start()!;
        AssertRefused(page, ClassAccessText.ClassIsOpen);
        Assert.Empty(page.FindAll(content));

        Classrooms.End(classroom);
        AdvanceUntil(page, content);
    }

    [Fact]
    public void A_student_cannot_copy_a_saved_lesson_into_an_assignment_during_a_class()
    {
        Classrooms.Start();
        var panel = BunitContext.Render<HomeworkPanel>();

        panel.FindComponent<InputFile>().UploadFiles(
            InputFileContent.CreateFromText($"{SampleAssignment.Header}items: [ {{ lesson: {LessonId} }} ]", "a.yaml"));

        Assert.Equal(ClassAccessText.ClassIsOpen, panel.WaitForElement("[role=alert] p").TextContent);
        Assert.DoesNotContain(TeachText.DownloadHandout, panel.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void A_tab_that_the_teacher_opened_before_the_class_regains_access()
    {
        var page = Open(AnswerSheet);
        page.WaitForElement(".sheet");
        var classroom = Classrooms.Start()!;
        AssertRefused(page, ClassAccessText.ClassIsOpen);

        Teach(classroom);

        AdvanceUntil(page, ".sheet");
    }

    [Fact]
    public async Task Saving_is_refused_before_the_editor_notices_the_class()
    {
        var page = Open(Editor);
        page.WaitForAssertion(() => Assert.False(
            page.FindAll("button").Single(button => button.TextContent.Trim() == EditorText.Save)
                .HasAttribute("disabled")));
        var before = _library.Find(LessonId);
        Classrooms.Start();

        await ClickAsync(page, EditorText.Save);

        var note = page.WaitForElement(".state-note").TextContent;
        Assert.Contains(ClassAccessText.ClassIsOpen, note, StringComparison.Ordinal);
        Assert.Same(before, _library.Find(LessonId));
    }

    [Slow]
    [Theory]
    [InlineData(false, false, true)]
    [InlineData(true, true, true)]
    [InlineData(true, false, false)]
    public async Task Deleting_is_checked_when_the_user_confirms(bool startsClass, bool isTeacher, bool isDeleted)
    {
        var page = Open("/class/teach");
        page.WaitForElement(".lesson-list");
        await ClickAsync(page, ControlText.Delete);
        if (startsClass && Classrooms.Start() is { } classroom && isTeacher)
        {
            Teach(classroom);
        }

        await ClickAsync(page, ControlText.DeleteYes);

        Assert.Equal(isDeleted, _library.Find(LessonId) is null);
    }

    [Fact]
    public void Starting_a_second_class_grants_no_access()
    {
        Classrooms.Start();
        Teach(StartLessonClass());

        AssertRefused(Open(AnswerSheet), ClassAccessText.OlderClassIsOpen);
    }

    [Slow]
    [Fact]
    public async Task A_second_class_cannot_ask_the_question_on_which_the_first_is_voting()
    {
        OpenVoting(StartLessonClass());
        var second = StartLessonClass();
        Teach(second);
        var page = Open("/class/teach");
        page.WaitForElement(".bet-next");

        await ClickAsync(page, ClassroomText.AskNext);

        Assert.Null(second.State.CurrentPrediction);
        Assert.Equal(ClassAccessText.VotingIsOpen, page.Find(".desk-problem").TextContent.Trim());
    }

    [Slow]
    [Fact]
    public async Task A_second_class_cannot_read_the_answer_in_the_question_form()
    {
        OpenVoting(StartLessonClass());
        Teach(StartLessonClass());
        var page = Open("/class/teach");
        page.WaitForElement(".bet-next");
        var presets = page.FindComponent<PredictionControls>().FindComponent<MudSelect<string>>().Instance;

        await page.InvokeAsync(() => presets.ValueChanged.InvokeAsync(Subject.Predictions[0].Question));

        Assert.Equal(ClassAccessText.VotingIsOpen, page.Find(".desk-problem").TextContent.Trim());
        Assert.DoesNotContain("* ", page.Find(".desk-form textarea").OuterHtml, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unattended_class_yields_to_a_later_class_until_its_teacher_returns()
    {
        var rehearsal = StartUnattendedClass(isShared: true);
        var today = StartLessonClass();
        var access = BunitContext.Services.GetRequiredService<LessonAccess>();
        rehearsal.RecordAccess(); // A former student opens a page.
        Assert.Null(access.GetLessonDenialReason(LessonId));
        Assert.Equal(ClassAccessText.ClassIsOpen, access.GetAnswersDenialReason());

        Teach(today);
        await access.RefreshAsync();
        Assert.Null(access.GetAnswersDenialReason());
        Assert.Null(access.GetQuestionDenialReason(today.Code, Subject.Predictions[0]));

        rehearsal.RecordTeacherAccess();
        Assert.Equal(ClassAccessText.OlderClassIsOpen, access.GetAnswersDenialReason());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_unattended_class_locks_a_shared_server_but_not_a_lone_user(bool isShared)
    {
        StartUnattendedClass(isShared);

        var access = BunitContext.Services.GetRequiredService<LessonAccess>();

        Assert.Equal(isShared, access.GetChangeDenialReason() is not null);
        Assert.Equal(isShared, access.GetLessonDenialReason(LessonId) is not null);
    }

    [Slow]
    [Fact]
    public void The_teachers_page_attends_a_class_until_another_browser_takes_it_over()
    {
        var classroom = StartUnattendedClass(isShared: true);
        Teach(classroom);
        var page = Open("/class/teach");
        AdvanceUntil(page, ".room-code");
        page.WaitForState(() => !classroom.IsUnattended);

        classroom.ReplaceTeacherKey();

        AdvanceUntil(page, ".doors");
        Assert.Empty(page.FindAll(".class-desk"));
    }

    [Slow]
    [Fact]
    public async Task Starting_a_class_in_a_second_tab_continues_the_first_class()
    {
        var page = Open("/class/teach");
        page.WaitForElement(".doors");
        var first = Classrooms.Start()!;
        Teach(first);

        await ClickAsync(page, ClassroomText.Start);

        Assert.Same(first, Assert.Single(Classrooms.All));
        Assert.Equal(first.Code.DisplayText, page.WaitForElement(".room-code").TextContent);
    }

    [Theory]
    [InlineData("/lessons/class-test", ".lesson-pane")]
    [SlowData("/lessons/class-test/handout", ".sheet")]
    public void A_lesson_is_withdrawn_only_while_the_class_votes_on_it(string address, string content)
    {
        var classroom = StartLessonClass();
        var page = Open(address);
        page.WaitForElement(content);

        OpenVoting(classroom);
        AssertRefused(page, ClassAccessText.VotingIsOpen);

        classroom.Apply(now => now.ClosePrediction());
        AdvanceUntil(page, content);
    }

    [Theory]
    [InlineData("/homework/item?id=class-test")]
    [InlineData("/lessons/file/play")]
    public async Task A_lesson_in_an_assignment_or_a_file_is_withdrawn_during_voting(string address)
    {
        var lesson = ClassLesson.Text.Replace("\n", "\n      ", StringComparison.Ordinal);
        var homework = BunitContext.Services.GetRequiredService<HomeworkSession>();
        await homework.OpenFileAsync($"{SampleAssignment.Header}items:\n  - lesson:\n      {lesson}");
        await homework.SelectStudentAsync("Ann");
        await BunitContext.Services.GetRequiredService<LessonFileLauncher>().PlayAsync(ClassLesson.Text);
        var page = Open(address);
        page.WaitForElement(".lesson-pane");

        OpenVoting(StartLessonClass());

        AdvanceUntil(page, ".is-incomplete");
        Assert.Empty(page.FindAll(".lesson-pane"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_run_that_contains_the_outcome_is_not_shown_during_voting(bool isClosed)
    {
        var classroom = StartLessonClass();
        OpenVoting(classroom);
        var run = new PredictionLocation(_library.Find(LessonId)!.Lesson!, 1)
            .OpenRun(Harness.Runs, new PageRunTracker(Harness.Runs, 1));
        classroom.Apply(now => now.SetPredictionRun(run with { PredictionNumber = 1 }));
        if (isClosed)
        {
            Harness.Runs.Close(run.RunName); // As after a restart, when the page would offer to reopen the run.
        }

        AssertRefused(Open($"/lab/{run.RunName}"), ClassAccessText.VotingIsOpen);
    }

    [Theory]
    [InlineData(false)]
    [SlowData(true)]
    public void Only_the_teacher_compares_the_run_of_an_open_question_by_default(bool isTeacher)
    {
        var classroom = StartLessonClass();
        var older = classroom.Runs.StartTeacherRun(() => Harness.Runs.Create(null));
        var question = classroom.Runs.OpenForTeacher(() => Harness.Runs.Create(null));
        OpenVoting(classroom);
        classroom.Apply(now => now.SetPredictionRun(new(question.Name, 1, 2) { PredictionNumber = 1 }));
        if (isTeacher)
        {
            Teach(classroom);
        }

        var second = Open("/compare").WaitForElement(".sides li:last-child a");

        Assert.Equal(isTeacher ? question.Name : older.Name, second.TextContent);
    }

    [Theory]
    [InlineData("GET", "/api/v1/runs/RUN/events", "", 403)]
    [InlineData("GET", "/api/v1/runs/compare?b=RUN", "", 403)]
    [InlineData("GET", "/api/v1/runs/RUN/events", Password, 200)]
    [InlineData("GET", "/api/v1/runs/main/events", "", 200)]
    [InlineData("POST", "/api/v1/runs/main/control", "wrong", 403)]
    [InlineData("POST", "/api/v1/runs/main/control", Password, 200)]
    public async Task In_class_mode_the_api_needs_the_password_for_changes_and_open_questions(
        string method, string address, string password, int status)
    {
        var classroom = StartLessonClass();
        OpenVoting(classroom);
        classroom.Apply(now => now.SetPredictionRun(new("RUN", 1, 2) { PredictionNumber = 1 }));
        var options = OptionsReader.Read(new ConfigurationBuilder().Build()) with { TeacherPassword = new(Password) };
        var (url, http) = (new Uri("http://localhost" + address), new DefaultHttpContext { RequestServices = BunitContext.Services });
        (http.Request.Method, http.Request.Path, http.Request.QueryString) = (method, url.AbsolutePath, new(url.Query));
        http.Request.Headers.Authorization = $"Bearer {password}";

        await new ClassApiGuard(_ => Task.CompletedTask, options, Classrooms, Harness.Runs, Harness.Time).InvokeAsync(http);

        Assert.Equal(status, http.Response.StatusCode);
    }

    [Fact]
    public void With_a_password_every_teacher_sees_answers()
    {
        BunitContext.Services.AddSingleton(new TeacherPassword(Password));
        Classrooms.Start();
        Teach(Classrooms.Start()!);

        Assert.NotNull(Open(AnswerSheet).WaitForElement(".sheet .says"));
    }

    [Theory]
    [InlineData(AnswerSheet)]
    [InlineData(Editor)]
    [InlineData("/lessons/lecture/play?of=class-test")]
    public void With_a_password_answers_need_the_teacher_between_classes(string address)
    {
        BunitContext.Services.AddSingleton(new TeacherPassword(Password));

        AssertRefused(Open(address), ClassAccessText.NeedsPassword);
    }

    [Theory]
    [InlineData(AccessScope.Read | AccessScope.Write, false)]
    [InlineData(AccessScope.Read | AccessScope.Admin, true)]
    public void With_tokens_the_admin_scope_identifies_a_teacher_between_classes(AccessScope scopes, bool isTeacher)
    {
        BunitContext.Services.AddSingleton(new HostingMode(AllowsRemoteClients: true) { IdentifiesTeachers = true });
        Visitor.Scopes = scopes;

        var access = BunitContext.Services.GetRequiredService<LessonAccess>();

        Assert.Equal(isTeacher ? null : ClassAccessText.NeedsAdminScope, access.GetAnswersDenialReason());
        Assert.Equal(isTeacher, access.SeesAllRuns());
    }

    [Slow]
    [Fact]
    public async Task Only_the_right_password_allows_starting_or_taking_over_a_class()
    {
        BunitContext.Services.AddSingleton(new TeacherPassword(Password));
        var code = Classrooms.Start()!.Code.DisplayText;
        var page = Open("/class/teach");

        await EnterPasswordAsync(page, "wrong");
        Assert.Equal(ClassAccessText.WrongPassword, page.Find(".doors [role=alert]").TextContent.Trim());
        Assert.DoesNotContain(page.FindAll("button"), button => button.TextContent.Trim() == ClassroomText.Start);
        Assert.DoesNotContain(code, page.Markup, StringComparison.Ordinal);

        await EnterPasswordAsync(page, Password);
        await ClickAsync(page, TextTemplate.Format(ClassAccessText.TakeOver, code, 0));
        Assert.Equal(code, page.WaitForElement(".room-code").TextContent);
    }

    [Fact]
    public void A_token_with_only_the_read_scope_can_take_a_lesson()
    {
        Visitor.Scopes = AccessScope.Read;

        Open("/lessons/class-test").WaitForElement(".lesson-pane");

        Assert.Equal(SessionRestrictions.None, FindNewestRun().Restrictions);
    }

    [Fact]
    public async Task A_token_with_only_the_read_scope_can_explore()
    {
        Visitor.Scopes = AccessScope.Read;
        var (classroom, _) = StartClassWithTeacherRun();
        classroom.Apply(now => now.SetExplorationAllowed(true));
        SetUpBrowserIdentity(null, "id-1", classroom);
        var page = Open($"/class/{classroom.Code}");
        page.WaitForElement(".student-acts button");

        await ClickAsync(page, ClassroomText.Explore);

        Assert.Equal(MemberId, classroom.Runs.FindOwner(FindNewestRun().Name));
        Assert.Equal(SessionRestrictions.None, FindNewestRun().Restrictions);
    }

    private IClusterSession FindNewestRun() =>
        BunitContext.Services.GetRequiredService<AuthorizedRunRegistry>().All[^1];

    /// <summary>Stores the teacher's key in the browser as another tab would, without telling the open page.</summary>
    private void Teach(Classroom classroom) => _storage.Setup<string?>("read", "dynamokv-teaches")
        .SetResult(SerializeMembership(classroom, classroom.TeacherKey));

    private Classroom StartLessonClass()
    {
        var classroom = Classrooms.Start()!;
        classroom.Apply(now => now.StartSubject(Subject.Id, Subject.Title, Subject.Steps));
        return classroom;
    }

    /// <summary>Starts a class and abandons it during a vote.</summary>
    private Classroom StartUnattendedClass(bool isShared)
    {
        BunitContext.Services.AddSingleton(new HostingMode(isShared));
        BunitContext.Services.AddSingleton(new ClassLimits { IdleTimeout = IdleTimeout });
        var classroom = StartLessonClass();
        OpenVoting(classroom);
        Harness.Time.Advance(IdleTimeout);
        return classroom;
    }

    private void OpenVoting(Classroom classroom) => classroom.Apply(now => now.OpenPrediction(Subject.Predictions[0]));

    private void AssertRefused(IRenderedComponent<Routes> page, string reason)
    {
        AdvanceUntil(page, ".notice [role=alert]");
        Assert.Equal(reason, page.Find(".notice [role=alert]").TextContent);
        Assert.DoesNotContain(Explanation, page.Markup, StringComparison.Ordinal);
    }

    /// <summary>Advances past two polls: one rereads the browser's credentials, and the next applies them.</summary>
    private void AdvanceUntil(IRenderedComponent<Routes> page, string selector)
    {
        for (var poll = 0; poll < 2; poll++)
        {
            page.Interact(_ => Harness.Time.Advance(TimeSpan.FromSeconds(1)));
        }

        page.WaitForElement(selector);
    }

    private static async Task EnterPasswordAsync(IRenderedComponent<Routes> page, string text)
    {
        page.WaitForElement("input[type=password]");
        await page.InteractAsync(it => it.Find("input[type=password]").Change(text));
        await page.InteractAsync(it => it.Find("[aria-labelledby=start-title] form").Submit());
    }

    private static Task ClickAsync(IRenderedComponent<Routes> page, string name) => page.InvokeAsync(() =>
        page.FindAll("button").Single(button => button.TextContent.Trim() == name).ClickAsync(new()));
}
