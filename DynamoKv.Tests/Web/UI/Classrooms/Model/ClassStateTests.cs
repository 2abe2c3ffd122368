// Tests classroom state, including membership, the teacher's cursor and student results.
using DynamoKv.Web.UI.Classrooms.Model;
using static DynamoKv.Tests.UI.Classrooms.Model.ClassStateHelpers;

namespace DynamoKv.Tests.UI.Classrooms.Model;

public sealed class ClassStateTests
{
    private static readonly ClassStep[] Steps = [new("lesson-1/put", "Put"), new("lesson-1/get", "Get")];

    [Fact]
    public void Duplicate_nicknames_get_a_numeric_suffix()
    {
        var classroom = AssertAccepted(CreateClass("Ann").Join("second", "ann"));
        Assert.Equal(["Ann", "ann 2"], classroom.Members.Select(member => member.Nickname));
    }

    [Fact]
    public void A_member_who_rejoins_keeps_the_original_nickname()
    {
        var classroom = CreateClass("Ann");
        Assert.Same(classroom, AssertAccepted(classroom.Join(GetMemberId("Ann"), "Somebody else")));
    }

    [Fact]
    [Limit("DynamoKv:Limits:MaxClassMembers")]
    public void A_full_class_rejects_new_members_but_allows_rejoining()
    {
        var classroom = Enumerable.Range(0, 3).Aggregate(
            new ClassState(SampleCode, new ClassLimits { MaxMembers = 3 }), (classroom, number) => AssertAccepted(classroom.Join($"id-{number}", "Ann")));
        AssertRejected(ClassroomError.Full, classroom, classroom.Join("id-4", "Bob"));
        Assert.Equal("Ann 3", classroom.FindMember("id-2")!.Nickname);
        AssertAccepted(classroom.Join("id-2", "Ann"));
    }

    [Fact]
    public void An_unchanged_teacher_cursor_does_not_update_the_class()
    {
        var cursor = new TeacherCursor("run-2", 31) { Views = "ring,flow", SelectedKey = "cart" };
        var classroom = AssertAccepted(CreateClass("Ann").SetCursor(cursor));
        Assert.Equal(cursor, classroom.Cursor);
        Assert.Same(classroom, AssertAccepted(classroom.SetCursor(cursor with { })));
    }

    [Fact]
    public void The_teacher_can_let_students_explore_and_call_them_back()
    {
        var classroom = AssertAccepted(CreateClass("Ann").SetExplorationAllowed(true));
        Assert.True(classroom.IsExplorationAllowed);
        Assert.False(AssertAccepted(classroom.SetExplorationAllowed(false)).IsExplorationAllowed);
    }

    [Fact]
    public void Attempts_add_up_until_the_first_correct_one()
    {
        var classroom = AssertAccepted(CreateClass("Ann").StartSubject("1", "Lesson 1", Steps));
        foreach (var isRight in new[] { false, false, true, false })
        {
            classroom = AssertAccepted(classroom.RecordStepResult(GetMemberId("Ann"), Steps[0].Id, new StepResult(1, isRight)));
        }

        Assert.Equal(new StepResult(3, IsCorrect: true), classroom.Members[0].StepResults[Steps[0].Id]);
        Assert.Same(classroom, AssertAccepted(classroom.RecordStepResult(GetMemberId("Ann"), "a step of no lesson", new StepResult(1, IsCorrect: true))));
        AssertRejected(ClassroomError.NotAMember, classroom, classroom.RecordStepResult("a stranger", Steps[0].Id, new StepResult(1, IsCorrect: true)));
    }

    [Fact]
    public void Steps_from_an_earlier_lesson_keep_their_columns()
    {
        var classroom =
            AssertAccepted(AssertAccepted(CreateClass("Ann").StartSubject("1", "Lesson 1", Steps))
                .StartSubject("1", "Lesson 4", [.. Steps, new("lesson-4/merge", "Merge")]));
        Assert.Equal(["Put", "Get", "Merge"], classroom.Steps.Select(step => step.Title));
        Assert.Equal("Lesson 4", classroom.SubjectTitle);
    }

    [Fact]
    public void Changing_the_subject_closes_the_open_prediction()
    {
        var withPrediction =
            AssertAccepted(
                    AssertAccepted(AssertAccepted(CreateClass("Ann").StartSubject("1", "Lesson 1", Steps))
                        .OpenPrediction(SamplePrediction))
                .RecordAnswer(GetMemberId("Ann"), 1));
        var classroom = AssertAccepted(withPrediction.StartSubject("2", "Lesson 2", []));
        Assert.Null(classroom.CurrentPrediction);
        Assert.Equal((PredictionState.Closed, 1), (classroom.Predictions[0].State, classroom.Predictions[0].GetAnswer(GetMemberId("Ann"))));
        AssertRejected(ClassroomError.NoOpenPrediction, classroom, classroom.RecordAnswer(GetMemberId("Ann"), 0));
        Assert.Equal(2, AssertAccepted(classroom.OpenPrediction(SamplePrediction)).CurrentPrediction!.Number);
    }

    [Fact]
    public void A_class_tracks_at_most_200_steps()
    {
        var classroom = AssertAccepted(CreateClass("Ann").StartSubject("1", "All", Enumerable.Range(0, 300).Select(number => new ClassStep($"step-{number}", "Step"))));
        Assert.Equal((200, 100), (classroom.Steps.Count, ProgressGrid.FromState(classroom).OmittedStepCount));
    }

    [Fact]
    public void Ending_a_class_discards_member_data()
    {
        var classroom =
                AssertAccepted(
                        AssertAccepted(
                                AssertAccepted(
                                        AssertAccepted(CreateClass("Ann", "Bob").StartSubject("1", "Lesson 1", Steps))
                                    .OpenPrediction(SamplePrediction))
                            .RecordAnswer(GetMemberId("Ann"), 1))
                    .SetCursor(new TeacherCursor("run-2", 1)))
            .End();

        Assert.Equal(new ClassState(SampleCode, classroom.Limits) { HasEnded = true }, classroom);
        Assert.All<ClassTransition>(
            [
                classroom.Join("id", "Ann"), classroom.SetCursor(new TeacherCursor("main", 1)),
                classroom.StartSubject("1", "x", []), classroom.SetExplorationAllowed(true),
                classroom.RecordStepResult("id", "s", default),
                classroom.OpenPrediction(SamplePrediction), classroom.RecordAnswer("id", 0), classroom.ClosePrediction(), classroom.RevealPrediction(),
            ],
            change => AssertRejected(ClassroomError.ClassEnded, classroom, change));
    }

    [Fact]
    public void The_progress_grid_shows_each_members_state_for_each_step()
    {
        var classroom = AssertAccepted(CreateClass("Ann", "Bob").StartSubject("1", "Lesson 1", Steps[..1]));
        classroom =
            AssertAccepted(
                    AssertAccepted(
                        classroom.RecordStepResult(
                            GetMemberId("Ann"), Steps[0].Id, new StepResult(1, IsCorrect: false)))
                .OpenPrediction(SamplePrediction));
        classroom = AssertAccepted(AssertAccepted(classroom.RecordAnswer(GetMemberId("Bob"), 1)).ClosePrediction());
        Assert.Equal(ProgressCellState.Answered, ProgressGrid.FromState(classroom).Rows[1].Cells[1].State);

        var grid = ProgressGrid.FromState(AssertAccepted(classroom.RevealPrediction()));

        Assert.Equal(["Put", SamplePrediction.Question], grid.Columns.Select(column => column.Title));
        Assert.Equal([new(ProgressCellState.Wrong, 1, null), new(ProgressCellState.Missed, 0, null)], GetCells(0));
        Assert.Equal([new(ProgressCellState.NotYet, 0, null), new(ProgressCellState.Right, 1, "B")], GetCells(1));

        IEnumerable<ProgressCell> GetCells(int row) =>
            grid.Rows[row].Cells.Select(cell => cell with { Details = default });
    }

    [Fact]
    public void The_progress_grid_has_only_the_votes_and_the_steps_that_a_student_attempted()
    {
        var withPrediction =
            AssertAccepted(AssertAccepted(CreateClass("Ann", "Bob").StartSubject("1", "Lesson 1", Steps))
                .OpenPrediction(SamplePrediction with { StepId = Steps[0].Id }));
        Assert.Equal([SamplePrediction.Question], ProgressGrid.FromState(withPrediction).Columns.Select(column => column.Title));
        Assert.Equal(
            ["Put", SamplePrediction.Question],
            ProgressGrid.FromState(
                AssertAccepted(
                    withPrediction.RecordStepResult(
                        GetMemberId("Ann"), Steps[0].Id, new StepResult(1, IsCorrect: true)))).Columns.Select(column => column.Title));
    }

    [Theory]
    [InlineData(PredictionState.Open, 1, "answered,1,,,,prediction,Who?,,,0,no,,,,0,0,0")]
    [InlineData(PredictionState.Closed, 0, "answered,1,,,,prediction,Who?,,,0,no,,,,0,0,0")]
    [InlineData(PredictionState.Revealed, null, "answered,1,B,,,prediction,Who?,B,,0,no,,,,0,0,0")]
    [InlineData(PredictionState.Revealed, 0, "wrong,1,B,,,prediction,Who?,B,no,0,no,,,,0,0,1")]
    [InlineData(PredictionState.Revealed, 1, "right,1,B,,,prediction,Who?,B,yes,0,no,,,,1,1,1")]
    public void The_results_csv_scores_only_a_revealed_vote(PredictionState stage, int? correct, string expected)
    {
        var classroom = CreateClass("Ann").OpenPrediction(new PredictionDefinition("Who?", ["A", "B"], correct)).State
            .RecordAnswer(GetMemberId("Ann"), 1).State;
        classroom = stage >= PredictionState.Closed ? classroom.ClosePrediction().State : classroom;
        classroom = stage == PredictionState.Revealed ? classroom.RevealPrediction().State : classroom;

        Assert.Equal($"Ann,Who?,{expected}", ClassResultsCsv.Format(classroom).Split("\r\n")[1]);
    }

    [Theory]
    [InlineData("clocks/vote", "Who has cart?", "B")]
    [InlineData("", "Who has `cart`?", "*B*")]
    public void The_results_csv_drops_a_lessons_markup_but_keeps_a_teachers_text(
        string step, string asked, string answer)
    {
        var classroom = CreateClass("Ann")
            .OpenPrediction(new PredictionDefinition("Who has `cart`?", ["A", "*B*"], 1) { StepId = step }).State
            .RecordAnswer(GetMemberId("Ann"), 1).State.ClosePrediction().State.RevealPrediction().State;

        Assert.StartsWith(
            $"Ann,{asked},right,1,{answer},,,prediction,{asked},{answer},",
            ClassResultsCsv.Format(classroom).Split("\r\n")[1], StringComparison.Ordinal);
    }

    [Fact]
    public void The_results_csv_escapes_spreadsheet_formulas()
    {
        var classroom = AssertAccepted(CreateClass("Ann").OpenPrediction(new PredictionDefinition("Say, \"what\"?", ["=1+1", "two"], 0)));
        classroom = AssertAccepted(AssertAccepted(AssertAccepted(classroom.RecordAnswer(GetMemberId("Ann"), 0)).ClosePrediction()).RevealPrediction());
        Assert.Equal(
            "Ann,\"Say, \"\"what\"\"?\",right,1,'=1+1,,,prediction,\"Say, \"\"what\"\"?\",'=1+1,yes,0,no,,,,1,1,1",
            ClassResultsCsv.Format(classroom).Split("\r\n")[1]);
    }

    [Fact]
    public void The_results_csv_appends_its_new_columns_to_the_released_ones()
    {
        var noon = new DateTimeOffset(2026, 3, 2, 13, 0, 0, TimeSpan.FromHours(1));
        StepResult Attempt(string answer, bool isRight, int minutes) => new(1, isRight)
        {
            Question = "@Which?",
            FirstAnswer = answer,
            LastAnswer = answer,
            Hints = isRight ? 0 : 1,
            FirstAt = noon.AddMinutes(minutes),
            LastAt = noon.AddMinutes(minutes),
        };
        var classroom = CreateClass().Join("id", "Ann", " s-17 ", noon).State
            .StartSubject("4", "Clocks", [new("clocks/pick", "4: Pick", 4), new("clocks/vote", "4: Vote", 4)]).State
            .RecordStepResult("id", "clocks/pick", Attempt("+A", isRight: false, minutes: 1)).State
            .RecordStepResult("id", "clocks/pick", Attempt("B", isRight: true, minutes: 2)).State
            .OpenPrediction(new PredictionDefinition("Who?", ["A", "B"], 1) { StepId = "clocks/vote" }).State
            .RecordAnswer("id", 1, noon.AddMinutes(3)).State.ClosePrediction().State.RevealPrediction().State;

        Assert.Equal(
            [
                "nickname,what,state,tries,answer,student_id,lesson,kind,question,first_answer,first_try,hints,"
                    + "solution_shown,first_answered_at,last_answered_at,joined_at,"
                    + "total_right,total_first_try,total_items",
                "Ann,4: Pick,right,2,B,s-17,4,step,'@Which?,'+A,no,1,no,"
                    + "2026-03-02T12:01:00Z,2026-03-02T12:02:00Z,2026-03-02T12:00:00Z,2,1,2",
                "Ann,Who?,right,1,B,s-17,4,prediction,Who?,B,yes,0,no,"
                    + "2026-03-02T12:03:00Z,2026-03-02T12:03:00Z,2026-03-02T12:00:00Z,2,1,2",
                "",
            ],
            ClassResultsCsv.Format(classroom).Split("\r\n"));
    }

    [Fact]
    [Limit("Student ID in a class")]
    public void A_student_id_is_short_and_cannot_be_a_formula()
    {
        var classroom = CreateClass();
        AssertAccepted(classroom.Join("id", "Ann", new string('7', 64)));
        Assert.All(
            [new string('7', 65), "=1+1", "@ann", "a;=1", "a\n1", "<b>"],
            id => AssertRejected(ClassroomError.InvalidStudentId, classroom, classroom.Join("id", "Ann", id)));
    }
}
