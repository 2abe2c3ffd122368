// Property tests of the invariants that every classroom must satisfy after any sequence of actions.
using System.Text.Json;
using CsCheck;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Tests.UI.Classrooms.Model;

public sealed class ClassroomInvariantTests
{
    private static readonly string[] Nicknames = ["Zebulon", "Quentin", "Xanthippe", "Yolanda"];
    private static readonly PredictionDefinition SamplePrediction = new("Which node?", ["A", "B", "C"], CorrectOption: 2);

    /// <summary>Generates a random student or teacher action, which may be invalid in the current state.</summary>
    private static readonly Gen<Func<ClassState, ClassTransition>> ActionGenerator = Gen.OneOf<Func<ClassState, ClassTransition>>(
        Gen.Select(Gen.Int[0, 5], Gen.Int[0, Nicknames.Length - 1], (id, name) => (Func<ClassState, ClassTransition>)(room => room.Join($"id-{id}", Nicknames[name], $"id-of-student-{id}"))),
        Gen.Select(Gen.Int[0, 5], Gen.Int[-1, 3], (id, option) => (Func<ClassState, ClassTransition>)(room => room.RecordAnswer($"id-{id}", option))),
        Gen.Select(Gen.Int[0, 5], Gen.Bool, (id, isRight) => (Func<ClassState, ClassTransition>)(room => room.RecordStepResult($"id-{id}", "step", new StepResult(id, isRight)))),
        Gen.Int[1, 500].Select(number => (Func<ClassState, ClassTransition>)(room => room.SetCursor(new TeacherCursor("run-2", number)))),
        Gen.Bool.Select(released => (Func<ClassState, ClassTransition>)(room => room.SetExplorationAllowed(released))),
        Gen.Const<Func<ClassState, ClassTransition>>(room => room.OpenPrediction(SamplePrediction)),
        Gen.Const<Func<ClassState, ClassTransition>>(room => room.ClosePrediction()),
        Gen.Const<Func<ClassState, ClassTransition>>(room => room.RevealPrediction()),
        Gen.Const<Func<ClassState, ClassTransition>>(room => room.StartSubject("1", "Lesson 1", [new ClassStep("step", "Step")])));

    private static readonly Gen<ClassState[]> StateSequenceGenerator = ActionGenerator.Array[0, 60].Select(actions =>
    {
        var room = new ClassState(ClassroomCode.FromNumber(1), new ClassLimits { MaxMembers = 4 });
        return actions.Select(action => room = action(room).State).Prepend(room).ToArray();
    });

    [Fact]
    public void The_histogram_counts_each_members_answer_once() =>
        StateSequenceGenerator.ForAll(
            states => Assert.All(states.SelectMany(room => room.Predictions.Select(bet => (room, bet))), at =>
    {
        Assert.Equal(at.bet.Answers.Count, at.bet.CountAnswersByOption().Sum());
        Assert.True(at.bet.Answers.Count <= at.room.Members.Count);
        Assert.All(at.bet.Answers.Keys, member => Assert.NotNull(at.room.FindMember(member)));
    }));

    [Fact]
    public void Membership_never_exceeds_the_limit_and_nicknames_are_unique() => StateSequenceGenerator.ForAll(states => Assert.All(states, room =>
    {
        Assert.True(room.Members.Count <= 4);
        Assert.Equal(room.Members.Count, room.Members.Select(member => member.Nickname.ToUpperInvariant()).Distinct().Count());
    }));

    [Slow]
    [Fact]
    public void Projector_data_contains_no_member_names_or_ids() => StateSequenceGenerator.ForAll(states => Assert.All(states, room =>
    {
        var json = JsonSerializer.Serialize(ProjectorViewModel.FromState(room));
        Assert.DoesNotContain(Nicknames, name => json.Contains(name, StringComparison.OrdinalIgnoreCase));
        Assert.DoesNotContain("id-", json, StringComparison.Ordinal);
    }));

    [Fact]
    public void The_answers_to_a_closed_prediction_never_change() => StateSequenceGenerator.ForAll(states =>
    {
        foreach (var (before, after) in states.Zip(states.Skip(1)))
        {
            Assert.All(before.Predictions.Where(bet => bet.State != PredictionState.Open), bet => Assert.Same(bet.Answers, after.Predictions[bet.Number - 1].Answers));
        }
    });

    [Fact]
    public void The_progress_grid_has_one_row_per_member_and_one_cell_per_column() => StateSequenceGenerator.ForAll(states => Assert.All(states, room =>
    {
        var grid = ProgressGrid.FromState(room);
        Assert.Equal(room.Members, grid.Rows.Select(row => row.Member));
        Assert.All(grid.Rows, row => Assert.Equal(grid.Columns.Length, row.Cells.Length));
    }));
}
