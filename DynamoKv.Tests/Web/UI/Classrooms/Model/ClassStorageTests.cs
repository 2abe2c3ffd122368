// Tests that classes survive a killed server, and that ending a class deletes its data.
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Classes;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.UI.Course.Classes;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.UI.Classrooms.Model.ClassStateHelpers;

namespace DynamoKv.Tests.UI.Classrooms.Model;

public sealed class ClassStorageTests : IDisposable
{
    private const string AnnSecret = "the secret in Ann's browser";
    private const string StepId = "clocks/pick";

    private static readonly string Ann = ClassSecret.Hash(AnnSecret);
    private static readonly DateTimeOffset Noon = new(2030, 1, 1, 12, 0, 0, TimeSpan.Zero);

    private readonly List<ClassHost> _hosts = [];

    public void Dispose() => _hosts.ForEach(host => host.Dispose());

    [Fact]
    public void A_class_continues_after_the_server_is_killed()
    {
        var host = StartHost();
        var classroom = StartClass(host);
        classroom.Apply(now => now.Join("0", "Bob"));
        classroom.Apply(now => now.SetExplorationAllowed(true));

        var restored = StartHost(host).Classrooms.Find(classroom.Code)!;

        Assert.Equal(ClassResultsCsv.Format(classroom.State), ClassResultsCsv.Format(restored.State));
        Assert.Equal(["Annabelle", "Bob"], restored.State.Members.Select(member => member.Nickname));
        Assert.True(restored.IsTeacherKey(classroom.TeacherKey));
        Assert.False(restored.IsTeacherKey(restored.TeacherKey));
        Assert.True(restored.State is { SubjectId: "lesson:clocks", IsExplorationAllowed: true });
        Assert.Equal(ClassroomError.None, restored.Apply(now => now.RecordAnswer("0", 1)));
    }

    [Fact]
    public void The_order_of_classes_and_a_replaced_teacher_key_survive_a_restart()
    {
        var host = StartHost();
        Classroom[] started = [.. Enumerable.Range(0, 8).Select(_ => host.Classrooms.Start()!)];
        var lostKey = started[0].TeacherKey;
        started[0].ReplaceTeacherKey();

        var restored = StartHost(host).Classrooms.All;

        Assert.Equal(started.Select(classroom => classroom.Code), restored.Select(classroom => classroom.Code));
        Assert.True(restored[0].IsTeacherKey(started[0].TeacherKey));
        Assert.False(restored[0].IsTeacherKey(lostKey));
    }

    [Slow]
    [Fact]
    public async Task Only_the_first_server_in_a_data_folder_stores_and_restores_classes()
    {
        using var folder = new TemporaryFolder();
        var setting = $"--DynamoKv:Simulation:DataFolder={folder.Path}";
        ClassroomCode code;
        await using (var first = await RealServer.StartAsync(setting))
        {
            code = GetClassrooms(first).Start()!.Code;
            await using var second = await RealServer.StartAsync(setting);
            Assert.Null(GetClassrooms(second).Find(code));
            Assert.False(GetClassrooms(second).Start()!.IsStored);
        }

        await using var restarted = await RealServer.StartAsync(setting);

        Assert.Equal(code, Assert.Single(GetClassrooms(restarted).All).Code);

        static ClassroomRegistry GetClassrooms(RealServer server) =>
            server.Services.GetRequiredService<ClassroomRegistry>();
    }

    [Fact]
    public void The_records_have_the_documented_format()
    {
        var host = StartHost();
        StartClass(host);

        var records = Assert.Single(host.Store.ReadAll()).Records;

        AssertRecord("topic", """
            {"id":"lesson:clocks","title":"Clocks","steps":[{"id":"clocks/pick","title":"4: Pick","lesson_number":4}],
            "omitted_steps":0,"earlier_questions":0,"is_exploration_allowed":false}
            """);
        AssertRecord($"member/{Ann}", """
            {"number":1,"nickname":"Annabelle","student_id":"s-4711","joined_at":"2030-01-01T12:00:00+00:00"}
            """);
        AssertRecord($"step/{Ann}/{StepId}", """
            {"attempts":1,"is_correct":false,"question":"Which?","first_answer":"The older one","last_answer":null,
            "hints":1,"is_solution_shown":true,"first_at":"2030-01-01T12:00:00+00:00","last_at":null}
            """);
        AssertRecord("question/1", """
            {"number":1,"definition":{"question":"Which node will answer?","options":["A","B","C"],"correct_option":1,
            "explanations":[],"introduction":"","step_id":""},"state":"open","is_demonstrated":false}
            """);
        AssertRecord($"vote/1/{Ann}", """{"option":2,"at":"2030-01-01T12:00:00+00:00"}""");

        void AssertRecord(string key, string json) => Assert.Equal(json.ReplaceLineEndings(""), records[key]);
    }

    [Slow]
    [Fact]
    public void After_a_restart_the_teachers_run_is_still_locked_and_student_runs_end_with_the_class()
    {
        var before = StartHost();
        var classroom = StartClass(before);
        var taught = Present(before, classroom);
        var (explored, _) = classroom.Runs.Explore(classroom.State, Ann);
        var (taughtId, exploredId) = (taught.ArchiveStatus.ArchiveId!.Value, explored!.ArchiveStatus.ArchiveId!.Value);

        var host = StartHost(before);
        var restored = host.Classrooms.Find(classroom.Code)!;

        Assert.Equal(classroom.State.Cursor, restored.State.Cursor);
        Assert.Throws<RunReservedException>(() => host.Runs.DeleteStored(taughtId));
        Assert.Null(host.Runs.Open(taughtId).Controls);
        Assert.NotNull(restored.Runs.FindTeacherRun(taught.Name)!.Controls);

        var reopened = host.Runs.Open(exploredId);
        host.Classrooms.End(restored);

        Assert.Null(host.Runs.Find(reopened.Name));
        Assert.Null(host.Runs.StoredRuns!.Find(exploredId));
        Assert.NotNull(host.Runs.Find(taught.Name)!.Controls);
        Assert.True(host.Runs.DeleteStored(taughtId));
    }

    [Fact]
    public void The_run_of_an_open_question_is_restored_with_its_outcome()
    {
        var before = StartHost();
        var classroom = StartClass(before);
        var tracker = new PageRunTracker(before.Runs, 1) { SlotProvider = classroom.Runs.ReserveTeacherSlot };
        var location = new PredictionLocation(LessonFiles.Parse(ClassLesson.Text).Lesson!, 1);
        var run = location.OpenRun(before.Runs, tracker) with { PredictionNumber = 1 };
        classroom.Apply(now => now.SetPredictionRun(run));

        var host = StartHost(before);
        var restored = host.Classrooms.Find(classroom.Code)!;
        restored.Runs.ReopenPresentedRun(run.RunName);

        var restoredRun = Assert.IsType<PredictionRun>(restored.State.PredictionRun);
        Assert.Equal(run, restoredRun with { ClientNames = run.ClientNames });
        Assert.Equal(3, restoredRun.ClientNames.Intersect(run.ClientNames).Count());
        Assert.Equal(run.OutcomeEvent, host.Runs.Find(run.RunName)!.LastEvent);
    }

    [Fact]
    public void The_teacher_can_resume_the_presentation_on_the_next_day()
    {
        var host = StartHost();
        var classroom = StartClass(host);
        var taught = Present(host, classroom);
        var results = ClassResultsCsv.Format(classroom.State);

        host.Time.Advance(TimeSpan.FromDays(1));
        Assert.Null(host.Runs.Find(taught.Name));
        classroom.Runs.ReopenPresentedRun(taught.Name);

        Assert.Equal(results, ClassResultsCsv.Format(host.Classrooms.Find(classroom.Code)!.State));
        var resumed = classroom.Runs.FindTeacherRun(taught.Name)!;
        Assert.NotNull(resumed.Controls);
        Assert.Equal(classroom.State.Cursor!.EventNumber, resumed.LastEvent);
    }

    [Fact]
    [Limit("DynamoKv:Limits:ClassRetentionDays")]
    public void A_class_is_deleted_when_the_retention_time_has_passed_since_its_last_change()
    {
        var host = StartHost();
        var (unused, used) = (StartClass(host), StartClass(host));
        host.Time.Advance(TimeSpan.FromDays(1));
        unused.RecordAccess();
        used.Apply(now => now.ClosePrediction());

        host.Time.Advance(TimeSpan.FromDays(1));

        Assert.True(unused.State.HasEnded);
        Assert.Equal(used.Code.Text, Assert.Single(host.Store.ReadAll()).Code);
        Assert.Empty(StartHost(host, downtime: TimeSpan.FromDays(1)).Store.ReadAll());
    }

    [Fact]
    public void A_run_that_a_student_started_outside_the_class_pages_ends_with_the_class_after_a_restart()
    {
        var before = StartHost();
        var classroom = StartClass(before);
        var run = before.Runs.Create(null);
        classroom.Runs.AddStudentRun(run);
        var id = run.ArchiveStatus.ArchiveId!.Value;
        var host = StartHost(before);
        Assert.NotNull(host.Runs.StoredRuns!.Find(id));

        host.Classrooms.End(host.Classrooms.Find(classroom.Code)!);

        Assert.Null(host.Runs.StoredRuns.Find(id));
    }

    [Fact]
    public void The_files_never_contain_secrets_and_contain_no_student_data_after_the_class_ends()
    {
        var host = StartHost();
        var classroom = StartClass(host);
        var other = host.Classrooms.Start()!;
        for (var student = 0; student < 100; student++)
        {
            classroom.Apply(now => now.Join(ClassSecret.Hash($"a{student}"), "Annabelle", "s-4711"));
            other.Apply(now => now.Join(ClassSecret.Hash($"b{student}"), "Bartholomew"));
        }

        Assert.Equal(["Annabelle"], host.FindInFiles("Annabelle", AnnSecret, classroom.TeacherKey));

        host.Classrooms.End(classroom);

        Assert.Equal(["Bartholomew"], host.FindInFiles("Bartholomew", "Annabelle", "s-4711", "The older one", Ann));
    }

    [Fact]
    public void A_change_writes_one_record_however_large_the_class_is_and_playback_writes_none()
    {
        var cursor = new TeacherCursor("run-2", 1) { IsPlaying = true };
        var state = CreateClass([.. Enumerable.Range(0, 100).Select(number => $"Student {number}")])
            .StartSubject("1", "Clocks", [new(StepId, "Pick")]).State
            .OpenPrediction(SamplePrediction).State.SetCursor(cursor).State;

        foreach (var member in state.Members)
        {
            AssertWrites(1, state.RecordAnswer(member.Id, 1));
            AssertWrites(1, state.RecordStepResult(member.Id, StepId, new StepResult(1, IsCorrect: false)));
        }

        AssertWrites(1, state.Join("late", "Zoe"));
        AssertWrites(1, state.ClosePrediction());
        AssertWrites(0, state.SetCursor(cursor with { EventNumber = 2 }));

        void AssertWrites(int count, ClassTransition change)
        {
            Assert.Equal(count, ClassRecords.GetChanges(state, AssertAccepted(change)).Count);
            state = change.State;
        }
    }

    [Fact]
    public void A_failed_write_refuses_votes_and_joins_and_is_retried_for_other_changes()
    {
        var host = StartHost();
        var classroom = StartClass(host);
        host.SetReadOnly(true);

        Assert.Equal(ClassroomError.NotSaved, classroom.Apply(now => now.RecordAnswer(Ann, 0)));
        Assert.Equal(ClassroomError.NotSaved, classroom.Apply(now => now.Join("id", "Bob")));
        Assert.Equal(ClassroomError.None, classroom.Apply(now => now.RecordStepResult(Ann, StepId, new(1, true))));
        host.Classrooms.End(classroom);
        Assert.Equal((false, 2), (classroom.State.HasEnded, classroom.State.CurrentPrediction!.GetAnswer(Ann)));
        Assert.NotNull(classroom.SaveError);

        host.SetReadOnly(false);
        host.Time.Advance(TimeSpan.FromSeconds(30));

        Assert.Null(classroom.SaveError);
        var restored = StartHost(host).Classrooms.Find(classroom.Code)!.State;
        Assert.Equal(2, Assert.Single(restored.Members).StepResults[StepId].Attempts);
        Assert.Equal(2, restored.CurrentPrediction!.GetAnswer(Ann));
    }

    [Theory]
    [InlineData("topic", "{")]
    [SlowData("topic", "{}")]
    [SlowData("question_run", "{}")]
    [SlowData("question/1", """{"number":1,"state":"open"}""")]
    [SlowData("vote/1/0", """{"option":3,"at":null}""")]
    public void A_corrupt_class_is_reported_and_the_others_are_restored(string key, string record)
    {
        var before = StartHost();
        var (corrupt, intact) = (StartClass(before), StartClass(before));
        before.Store.Write(corrupt.Code.Text, "", Noon, new Dictionary<string, string?> { [key] = record });
        before.Store.Write(intact.Code.Text, "", Noon, new Dictionary<string, string?> { ["newer/1"] = "[]" });

        var host = StartHost(before);

        Assert.Equal([corrupt.Code.Text], host.UnreadableCodes);
        Assert.Equal(intact.Code, Assert.Single(host.Classrooms.All).Code);
    }

    private static Classroom StartClass(ClassHost host)
    {
        var classroom = host.Classrooms.Start()!;
        classroom.Apply(now => now.Join(Ann, "Annabelle", "s-4711", Noon));
        classroom.Apply(now => now.StartSubject("lesson:clocks", "Clocks", [new(StepId, "4: Pick", 4)]));
        classroom.Apply(now => now.RecordStepResult(Ann, StepId, new StepResult(1, IsCorrect: false)
        {
            Question = "Which?",
            FirstAnswer = "The older one",
            Hints = 1,
            IsSolutionShown = true,
            FirstAt = Noon,
        }));
        classroom.Apply(now => now.OpenPrediction(SamplePrediction));
        classroom.Apply(now => now.RecordAnswer(Ann, 2, Noon));
        return classroom;
    }

    private IClusterSession Present(ClassHost host, Classroom classroom)
    {
        var run = classroom.Runs.StartTeacherRun(() => host.Runs.Create(null));
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(1)));
        classroom.Apply(now => now.SetExplorationAllowed(true));
        classroom.TakeControl(this);
        classroom.UpdateCursor(this, new TeacherCursor(run.Name, run.LastEvent) { Now = run.Now, Views = "ring" });
        return run;
    }

    private ClassHost StartHost(ClassHost? killed = null, TimeSpan downtime = default)
    {
        _hosts.Add(new ClassHost(killed, downtime));
        return _hosts[^1];
    }

    /// <summary>The class and run registries of a server, with an archive on disk.</summary>
    private sealed class ClassHost : IDisposable
    {
        private readonly TemporaryFolder _folder = new();
        private readonly ArchiveDatabase _database;
        private readonly SessionTestHarness _harness;

        /// <param name="killed">A running server whose files are copied as a kill would leave them.</param>
        public ClassHost(ClassHost? killed, TimeSpan downtime)
        {
            foreach (var file in killed?.GetFiles() ?? [])
            {
                File.WriteAllBytes(Path.Combine(_folder.Path, Path.GetFileName(file)), ReadOpenFile(file));
            }

            _database = ArchiveDatabase.Open(_folder.Path);
            var rarely = TimeSpan.FromHours(6); // Keeps the tests that skip days fast.
            var options = new SimulationOptions { SaveInterval = rarely, TickInterval = rarely };
            _harness = new SessionTestHarness(options, new RunArchive(_database));
            Time.Advance((killed?.Time.GetUtcNow() - Time.GetUtcNow() ?? TimeSpan.Zero) + downtime);
            Store = new ClassArchive(_database);
            Classrooms = new ClassroomRegistry(new ClassLimits { Retention = TimeSpan.FromDays(2) }, Runs, Time);
            Classrooms.Restore(Store, (code, _) => UnreadableCodes.Add(code));
        }

        public ClassroomRegistry Classrooms { get; }

        public ClassArchive Store { get; }

        public List<string> UnreadableCodes { get; } = [];

        public RunRegistry Runs => _harness.Runs;

        public ManualTimeProvider Time => _harness.Time;

        public void SetReadOnly(bool isReadOnly) =>
            _database.Ask(connection => connection.Execute($"PRAGMA query_only = {isReadOnly}"));

        public string[] FindInFiles(params string[] texts)
        {
            var content = string.Concat(GetFiles().Select(file => Encoding.Latin1.GetString(ReadOpenFile(file))));
            return [.. texts.Where(text => content.Contains(text, StringComparison.Ordinal))];
        }

        public void Dispose()
        {
            Classrooms.Dispose();
            _harness.Dispose();
            _database.Dispose();
            _folder.Dispose();
        }

        private static byte[] ReadOpenFile(string path)
        {
            using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            var bytes = new byte[file.Length];
            file.ReadExactly(bytes);
            return bytes;
        }

        private string[] GetFiles() => [_database.Path!, _database.Path + "-wal"];
    }
}
