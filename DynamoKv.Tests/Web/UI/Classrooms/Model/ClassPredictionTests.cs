// Tests opening, answering, closing and revealing predictions in a classroom.
using DynamoKv.Web.UI.Classrooms.Model;
using static DynamoKv.Tests.UI.Classrooms.Model.ClassStateHelpers;

namespace DynamoKv.Tests.UI.Classrooms.Model;

public sealed class ClassPredictionTests
{
    [Fact]
    public void A_prediction_can_be_opened_answered_closed_and_revealed()
    {
        var classroom = AssertAccepted(CreateClass("Ann", "Bob", "Cem").OpenPrediction(SamplePrediction));
        classroom = AssertAccepted(classroom.RecordAnswer(GetMemberId("Ann"), 1));
        classroom = AssertAccepted(classroom.RecordAnswer(GetMemberId("Bob"), 0));
        classroom = AssertAccepted(classroom.ClosePrediction());
        classroom = AssertAccepted(classroom.RevealPrediction());

        Assert.Equal(PredictionState.Revealed, classroom.CurrentPrediction!.State);
        Assert.Equal([1, 1, 0], classroom.CurrentPrediction.CountAnswersByOption());
        Assert.Equal(1, classroom.CurrentPrediction.GetAnswer(GetMemberId("Ann")));
        Assert.Null(classroom.CurrentPrediction.GetAnswer(GetMemberId("Cem")));
    }

    [Fact]
    public void An_answer_can_be_changed_until_the_prediction_closes()
    {
        var classroom = AssertAccepted(CreateClass("Ann").OpenPrediction(SamplePrediction));
        classroom = AssertAccepted(classroom.RecordAnswer(GetMemberId("Ann"), 0));
        classroom = AssertAccepted(classroom.RecordAnswer(GetMemberId("Ann"), 2));
        Assert.Same(classroom, AssertAccepted(classroom.RecordAnswer(GetMemberId("Ann"), 2)));
        Assert.Equal([0, 0, 1], classroom.CurrentPrediction!.CountAnswersByOption());

        classroom = AssertAccepted(classroom.ClosePrediction());
        Assert.Equal(1, ProgressGrid.FromState(classroom).Rows[0].Cells[^1].Attempts);
        AssertRejected(ClassroomError.NoOpenPrediction, classroom, classroom.RecordAnswer(GetMemberId("Ann"), 1));
    }

    [Fact]
    public void Invalid_prediction_actions_are_rejected_with_the_matching_reason()
    {
        var classroom = CreateClass("Ann");
        AssertRejected(ClassroomError.NoOpenPrediction, classroom, classroom.RecordAnswer(GetMemberId("Ann"), 0));
        AssertRejected(ClassroomError.NoOpenPrediction, classroom, classroom.ClosePrediction());
        AssertRejected(ClassroomError.PredictionNotClosed, classroom, classroom.RevealPrediction());

        var open = AssertAccepted(classroom.OpenPrediction(SamplePrediction));
        AssertRejected(ClassroomError.PredictionAlreadyOpen, open, open.OpenPrediction(SamplePrediction));
        AssertRejected(ClassroomError.PredictionNotClosed, open, open.RevealPrediction());
        AssertRejected(ClassroomError.NotAMember, open, open.RecordAnswer("id-of-a-stranger", 0));
        AssertRejected(ClassroomError.NoSuchOption, open, open.RecordAnswer(GetMemberId("Ann"), 3));
        AssertRejected(ClassroomError.NoSuchOption, open, open.RecordAnswer(GetMemberId("Ann"), -1));
    }

    [Fact]
    [Limit("Prediction question")]
    public void Rejects_a_prediction_with_an_invalid_question_or_invalid_options()
    {
        static ClassroomError Validate(string question, int? right, params string[] options) => new PredictionDefinition(question, [.. options], right).ValidationError;

        Assert.Equal(ClassroomError.None, Validate(new string('q', 300), null, new string('a', 120), "b", "c", "d", "e", "f"));
        Assert.Equal(ClassroomError.InvalidQuestion, Validate(" ", null, "a", "b"));
        Assert.Equal(ClassroomError.InvalidQuestion, Validate(new string('q', 301), null, "a", "b"));
        Assert.Equal(ClassroomError.InvalidOptions, Validate("q", null, "a"));
        Assert.Equal(ClassroomError.InvalidOptions, Validate("q", null, "a", "b", "c", "d", "e", "f", "g"));
        Assert.Equal(ClassroomError.InvalidOptions, Validate("q", null, "a", new string('b', 121)));
        Assert.Equal(ClassroomError.InvalidOptions, Validate("q", null, "a", " "));
        Assert.Equal(ClassroomError.InvalidOptions, Validate("q", null, "a", "a"));
        Assert.Equal(ClassroomError.NoSuchOption, Validate("q", 2, "a", "b"));
    }

    [Fact]
    [Limit("Predictions per class")]
    public void A_class_allows_at_most_50_predictions()
    {
        var classroom = Enumerable.Range(0, ClassLimits.MaxPredictions)
            .Aggregate(
                CreateClass("Ann"),
                (classroom, _) =>
                    AssertAccepted(AssertAccepted(classroom.OpenPrediction(SamplePrediction)).ClosePrediction()));
        Assert.Equal(50, classroom.Predictions.Count);
        AssertRejected(ClassroomError.TooManyPredictions, classroom, classroom.OpenPrediction(SamplePrediction));
    }

    [Fact]
    public void The_correct_answer_and_histogram_are_hidden_until_the_prediction_is_revealed()
    {
        var classroom =
            AssertAccepted(
                    AssertAccepted(CreateClass("Ann")
                        .OpenPrediction(SamplePrediction with { Explanations = ["no", "yes", "no"] }))
                .RecordAnswer(GetMemberId("Ann"), 1));
        var closed = AssertAccepted(classroom.ClosePrediction());
        Assert.All(new[] { classroom, closed }, before =>
        {
            var facts = PredictionSummary.FromPrediction(before.CurrentPrediction!);
            Assert.Null(facts.Definition.CorrectOption);
            Assert.Empty(facts.Definition.Explanations);
            Assert.Empty(facts.Histogram);
            Assert.Equal(1, facts.AnswerCount);
        });

        var revealed = PredictionSummary.FromPrediction(AssertAccepted(closed.RevealPrediction()).CurrentPrediction!);
        Assert.Equal(1, revealed.Definition.CorrectOption);
        Assert.Equal([0, 1, 0], revealed.Histogram);
    }
}
