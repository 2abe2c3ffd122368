using DynamoKv.Engine.Assignments;
using DynamoKv.Tests.Assignments;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.UI.Course.Homework;

namespace DynamoKv.Tests.UI.Course.Homework;

/// <summary>Tests that a student's answers survive reloads, other tabs, other ids and other computers.</summary>
public sealed class HomeworkSessionTests : IAsyncDisposable
{
    private const string Text = SampleAssignment.Header
        + "items: [{ id: a, questions: merge-clocks }, { id: b, questions: compare-clocks }]";

    private readonly FakeBrowserStorage _browser = new();

    public ValueTask DisposeAsync() => _browser.DisposeAsync();

    [Fact]
    public async Task A_reload_restores_the_assignment_the_student_and_the_answers()
    {
        await AnswerAsync(await StartAsync(_browser, "Ann"), "a", "first");

        var reloaded = OpenTab(_browser);
        await reloaded.RestoreAsync();

        Assert.Equal(
            ("week-1", "Ann", "first"),
            (reloaded.Assignment!.Id, reloaded.Work!.Submission.Student, Typed(reloaded, "a")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_student_id_keeps_its_own_answers(bool isStorageFull)
    {
        _browser.IsFull = isStorageFull;
        var session = await StartAsync(_browser, "Ann");
        await AnswerAsync(session, "a", "first");

        await session.SelectStudentAsync("Bob");
        Assert.Null(Typed(session, "a"));
        await session.SelectStudentAsync(" ANN ");

        Assert.Equal(("first", isStorageFull), (Typed(session, "a"), session.HasSaveFailed));
    }

    [Fact]
    public async Task A_failed_save_is_repeated_with_the_next_answer()
    {
        var session = await StartAsync(_browser, "Ann");
        _browser.IsFull = true;
        await AnswerAsync(session, "a", "first");
        Assert.True(session.HasSaveFailed);

        _browser.IsFull = false;
        await AnswerAsync(session, "b", "second");

        Assert.False(session.HasSaveFailed);
        Assert.Equal("first", Typed(await StartAsync(_browser, "Ann"), "a"));
    }

    [Fact]
    public async Task Two_tabs_keep_each_others_items()
    {
        var (one, two) = (await StartAsync(_browser, "Ann"), await StartAsync(_browser, "Ann"));

        await AnswerAsync(one, "a", "first");
        await AnswerAsync(two, "b", "second");

        var reloaded = await StartAsync(_browser, "Ann");
        Assert.Equal(("first", "second"), (Typed(reloaded, "a"), Typed(reloaded, "b")));
    }

    [Theory]
    [InlineData(false, "here")]
    [InlineData(true, "there")]
    public async Task A_submission_replaces_an_answer_only_if_the_student_agrees(bool usesFile, string expected)
    {
        var elsewhere = await StartAsync(new FakeBrowserStorage(), "Ann");
        await AnswerAsync(elsewhere, "a", "there");
        await AnswerAsync(elsewhere, "b", "new");
        var session = await StartAsync(_browser, "Ann");
        await AnswerAsync(session, "a", "here");
        await session.SelectStudentAsync("Bob");

        await OpenAsync(session, SubmissionWriter.Write(elsewhere.Work!.Submission));
        Assert.Equal(("a", "here"), (Assert.Single(session.Conflicts).Key, Typed(session, "a")));
        session.ResolveConflicts(usesFile);

        Assert.Equal((expected, "new"), (Typed(session, "a"), Typed(session, "b")));
    }

    [Theory]
    [InlineData("", "not a valid assignment")]
    [InlineData(SampleAssignment.Header + "items: [{ lesson: missing }]", "not a valid assignment")]
    [InlineData("dynamokv_submission: 1", "could not be opened")]
    [InlineData("dynamokv_submission: 1\nassignment: week-2\nstudent: Bob", "week-2")]
    public async Task A_bad_file_is_reported_and_changes_nothing(string file, string message)
    {
        var session = await StartAsync(_browser, "Ann");

        await OpenAsync(session, file);

        Assert.Contains(message, session.Notice!.Text, StringComparison.Ordinal);
        Assert.Equal((Text, "Ann"), (session.AssignmentText, session.Work!.Submission.Student));
    }

    [Fact]
    public async Task A_download_records_its_origin_and_opening_it_reports_a_changed_assignment()
    {
        var session = await StartAsync(_browser, "Ann");
        var file = session.WriteSubmission(session.Work!);
        Assert.Equal(BuildInfo.Current.Version, SubmissionReader.Read(file).Submission!.Origin.Version);
        await OpenAsync(session, file);
        Assert.DoesNotContain("has changed", session.Notice!.Text, StringComparison.Ordinal);

        await OpenAsync(session, Text.Replace("id: a,", "id: a, count: 2,", StringComparison.Ordinal));
        await OpenAsync(session, file);

        Assert.Contains("has changed", session.Notice!.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Damaged_stored_answers_are_reported()
    {
        await AnswerAsync(await StartAsync(_browser, "Ann"), "a", "first");
        _browser.Entries["dynamokv-homework:answers:week-1:ann"] = "!";

        Assert.Equal(HomeworkPageText.StoredWorkUnreadable, (await StartAsync(_browser, "Ann")).Notice?.Text);
    }

    [Fact]
    public async Task A_student_id_cannot_put_a_path_into_the_file_name() =>
        Assert.Equal("week-1----Zoë-1.yaml", (await StartAsync(_browser, "../Zoë:1")).Work!.FileName);

    private static HomeworkSession OpenTab(FakeBrowserStorage browser) =>
        new(new HomeworkStorage(browser.Connect()), SampleAssignment.Sources);

    private static Task OpenAsync(HomeworkSession session, string text) =>
        session.OpenFileAsync(text);

    private static async Task<HomeworkSession> StartAsync(FakeBrowserStorage browser, string student)
    {
        var session = OpenTab(browser);
        await OpenAsync(session, Text);
        await session.SelectStudentAsync(student);
        return session;
    }

    private static Task AnswerAsync(HomeworkSession session, string item, string typed)
    {
        session.Work!.Record(item, new ItemAnswer.ToQuestions([typed]));
        return session.Work.Saving;
    }

    private static string? Typed(HomeworkSession session, string item) =>
        (session.Work!.Find(item) as ItemAnswer.ToQuestions)?.Typed[0];
}
