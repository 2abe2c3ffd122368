// Tests the ownership, limits and lifetime of a classroom's runs.
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.UI.Classrooms.Model;

public sealed class ClassroomRunsTests : IDisposable
{
    private readonly SessionTestHarness _harness = new(new SimulationOptions { Speed = 1, RunIdleTime = TimeSpan.FromMinutes(10) });
    private readonly ClassroomRegistry _classrooms;
    private readonly Classroom _classroom;

    public ClassroomRunsTests()
    {
        _classrooms = new ClassroomRegistry(new ClassLimits { MaxStudentRuns = 2 }, _harness.Runs, _harness.Time);
        _classroom = _classrooms.Start()!;
        foreach (var name in new[] { "Ann", "Bob", "Cem" })
        {
            _classroom.Apply(now => now.Join(name, name));
        }
    }

    public void Dispose()
    {
        _classrooms.Dispose();
        _harness.Dispose();
    }

    [Fact]
    public void A_student_can_explore_a_presented_run_only_with_permission()
    {
        Assert.Equal(ClassroomError.ExplorationNotAllowed, Explore("Ann").Refusal);
        _classroom.Apply(now => now.SetExplorationAllowed(true));
        Assert.Equal(ClassroomError.NoPresentation, Explore("Ann").Refusal);
        StartTeacherRun();
        Assert.Equal(ClassroomError.NotAMember, Explore("a stranger").Refusal);
        Assert.Equal(ClassroomError.None, Explore("Ann").Refusal);
    }

    [Fact]
    public void Exploring_gives_a_student_a_private_fork_of_the_teachers_run()
    {
        var teacherRun = StartExplorableTeacherRun();
        var (run, _) = Explore("Ann");
        Assert.NotEqual(teacherRun.Name, run!.Name);
        Assert.Equal("Ann", _classroom.Runs.FindOwner(run.Name));
        Assert.Null(_classroom.Runs.FindOwner(teacherRun.Name));
        var cursor = _classroom.State.Cursor!.EventNumber;
        Assert.True(cursor > 10);
        Assert.Equal(ReadEventSummaries(teacherRun, cursor), ReadEventSummaries(run, cursor));
    }

    [Fact]
    public void Exploring_again_replaces_the_students_previous_run()
    {
        StartExplorableTeacherRun();
        var first = Explore("Ann").Run!;
        var second = Explore("Ann").Run!;
        Assert.Null(_harness.Runs.Find(first.Name));
        Assert.Equal([second], _classroom.Runs.GetStudentRuns("Ann"));
        Assert.Equal(1, _classroom.Runs.StudentRunCount);
    }

    [Fact]
    [Limit("DynamoKv:Limits:MaxClassRuns")]
    public void Student_runs_share_a_per_class_limit()
    {
        StartExplorableTeacherRun();
        Explore("Ann");
        Explore("Bob");
        var error = Assert.Throws<RunLimitException>(() => Explore("Cem"));
        Assert.Contains("2 student runs", error.Message, StringComparison.Ordinal);
        _harness.Time.Advance(TimeSpan.FromMinutes(13)); // Student runs are closed once they have been idle long enough.
        Assert.Equal(ClassroomError.None, Explore("Cem").Refusal);
    }

    [Fact]
    [Limit("Runs per student")]
    public void A_member_can_have_at_most_three_runs()
    {
        using var classrooms = new ClassroomRegistry(new ClassLimits(), _harness.Runs, _harness.Time);
        var runs = classrooms.Start()!.Runs;
        for (var run = 0; run < 3; run++)
        {
            runs.OpenForMember("Ann", () => _harness.Runs.Create(null));
        }

        var error = Assert.Throws<RunLimitException>(() => runs.OpenForMember("Ann", () => _harness.Runs.Create(null)));
        Assert.Matches("3 runs.*run-2, run-3, run-4", error.Message);
        Assert.NotNull(runs.OpenForMember("Bob", () => _harness.Runs.Create(null)));
    }

    [Fact]
    [Limit("Teacher runs per class")]
    public void The_teacher_can_have_at_most_six_runs_per_subject()
    {
        StartTeacherRun();
        for (var fork = 1; fork < 6; fork++)
        {
            _classroom.Runs.OpenForTeacher(() => _harness.Runs.Create(null));
        }

        var error = Assert.Throws<RunLimitException>(() => _classroom.Runs.OpenForTeacher(() => _harness.Runs.Create(null)));
        Assert.Matches("6 runs.*select a topic", error.Message);
        StartTeacherRun();
        Assert.Equal(2, _harness.Runs.All.Count); // Only the main run and the current subject's run remain.
        Assert.NotNull(_classroom.Runs.OpenForTeacher(() => _harness.Runs.Create(null)));
    }

    [Fact]
    public void A_run_that_fails_to_open_does_not_count_toward_the_limit()
    {
        for (var attempt = 0; attempt < 5; attempt++)
        {
            Assert.Throws<RunLimitException>(() => _classroom.Runs.OpenForMember("Ann", () => throw new RunLimitException("The server is full.")));
        }

        Assert.Equal(0, _classroom.Runs.StudentRunCount);
    }

    [Fact]
    public void The_presented_run_stays_open_while_idle_until_the_class_ends()
    {
        var teacherRun = StartTeacherRun();
        _harness.Time.Advance(TimeSpan.FromMinutes(45));
        Assert.NotNull(_harness.Runs.Find(teacherRun.Name));
        _classrooms.End(_classroom);
        Assert.Same(teacherRun, _harness.Runs.Find(teacherRun.Name));
        _harness.Time.Advance(TimeSpan.FromMinutes(15));
        Assert.Null(_harness.Runs.Find(teacherRun.Name));
    }

    [Fact]
    public async Task The_teachers_runs_are_read_only_for_others_until_the_class_ends()
    {
        var teacherRun = StartTeacherRun();
        var readOnlyRun = _harness.Runs.Find(teacherRun.Name)!;
        var fork = _classroom.Runs.OpenForTeacher(() => teacherRun.Fork(teacherRun.LastEvent));
        Assert.Null(_harness.Runs.Find(fork.Name)!.Controls);
        Assert.Same(teacherRun, _classroom.Runs.FindTeacherRun(teacherRun.Name));
        Assert.Null(readOnlyRun.Controls);
        await Assert.ThrowsAsync<RunReservedException>(() => readOnlyRun.SubmitAsync(null, SessionTestHarness.CreateGet("tea"), CancellationToken.None));
        Assert.Throws<RunReservedException>(() => _harness.Runs.Close(teacherRun.Name));
        Assert.Throws<RunReservedException>(() => readOnlyRun.Fork(0));
        Assert.Matches("Only the teacher.*once the teacher lets", readOnlyRun.Restrictions.FaultsDisabledReason);

        _classroom.Apply(now => now.SetExplorationAllowed(true));
        Assert.Matches("Only the teacher.*Fork the run", readOnlyRun.Restrictions.ConfirmationPrompt);
        Assert.NotNull(readOnlyRun.Fork(5).Controls);
        Assert.Equal(ClassroomError.None, Explore("Ann").Refusal);

        _classrooms.End(_classroom);
        Assert.Same(teacherRun.Controls, readOnlyRun.Controls);
        Assert.Equal(SessionRestrictions.None, readOnlyRun.Restrictions);
        Assert.Same(fork, _harness.Runs.Find(fork.Name));
    }

    [Fact]
    public void A_read_only_viewer_does_not_advance_the_teachers_run()
    {
        var teacherRun = StartTeacherRun();
        var before = teacherRun.Now;
        using (_harness.Runs.Find(teacherRun.Name)!.KeepAwake())
        {
            _harness.Time.Advance(TimeSpan.FromSeconds(5));
        }

        Assert.Equal(before, teacherRun.Now);
    }

    [Fact]
    public void Ending_a_class_deletes_student_runs_and_keeps_teacher_runs()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));
        using var classrooms = new ClassroomRegistry(new ClassLimits(), harness.Runs, harness.Time);
        var classroom = classrooms.Start()!;
        classroom.Apply(now => now.Join("Ann", "Ann"));
        classroom.Apply(now => now.SetExplorationAllowed(true));
        var teacherRun = classroom.Runs.StartTeacherRun(() => harness.Runs.Create(null));
        teacherRun.Controls!.StepForward();
        classroom.TakeControl(this);
        classroom.UpdateCursor(this, new TeacherCursor(teacherRun.Name, 0));
        var left = classroom.Runs.Explore(classroom.State, "Ann").Run!;
        left.Controls!.StepForward();
        var mine = classroom.Runs.Explore(classroom.State, "Ann").Run!;
        mine.Controls!.StepForward();

        classrooms.End(classroom);

        Assert.Null(harness.Runs.Find(mine.Name));
        Assert.Same(teacherRun, harness.Runs.Find(teacherRun.Name));
        harness.Runs.Close(teacherRun.Name);
        Assert.Equal([teacherRun.ArchiveStatus.ArchiveId], harness.Runs.StoredRuns!.All.Select(run => (long?)run.Id));
    }

    [Fact]
    public void Only_the_owning_student_or_the_teacher_can_close_a_student_run()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));
        using var classrooms = new ClassroomRegistry(new ClassLimits(), harness.Runs, harness.Time);
        var classroom = classrooms.Start()!;
        var runs = classroom.Runs;
        IClusterSession OpenStudentRun()
        {
            var run = runs.OpenForMember("Ann", () => harness.Runs.Create(null));
            run.Controls!.StepForward();
            harness.Runs.SaveAll();
            return run;
        }

        var mine = OpenStudentRun();
        Assert.Contains("student or the teacher", Assert.Throws<RunReservedException>(() => harness.Runs.Close(mine.Name)).Message, StringComparison.Ordinal);
        Assert.Throws<RunReservedException>(() => harness.Runs.DeleteStored(mine.ArchiveStatus.ArchiveId!.Value));
        Assert.False(runs.Close(mine.Name, "Bob"));
        Assert.Same(mine, harness.Runs.Find(mine.Name)); // Other users can still control the run.

        Assert.True(runs.Close(mine.Name, "Ann"));
        Assert.Null(harness.Runs.Find(mine.Name));
        Assert.True(harness.Runs.DeleteStored(mine.ArchiveStatus.ArchiveId!.Value));
        Assert.True(runs.Close(OpenStudentRun().Name, member: null));

        var left = OpenStudentRun();
        classrooms.End(classroom);
        Assert.Null(harness.Runs.Find(left.Name));
    }

    private static IEnumerable<(Instant, Type)> ReadEventSummaries(IClusterSession run, long last) =>
        run.ReadLog(1, (int)last).Select(entry => (entry.At, entry.What.GetType()));

    private IClusterSession StartExplorableTeacherRun()
    {
        _classroom.Apply(now => now.SetExplorationAllowed(true));
        return StartTeacherRun();
    }

    private IClusterSession StartTeacherRun()
    {
        var teacherRun = _classroom.Runs.StartTeacherRun(() => _harness.Runs.Create(null));
        using (teacherRun.KeepAwake())
        {
            _harness.Time.Advance(TimeSpan.FromSeconds(1));
        }

        _classroom.TakeControl(this);
        _classroom.UpdateCursor(this, new TeacherCursor(teacherRun.Name, teacherRun.LastEvent));
        return teacherRun;
    }

    private (IClusterSession? Run, ClassroomError Refusal) Explore(string member) =>
        _classroom.Runs.Explore(_classroom.State, member);
}
