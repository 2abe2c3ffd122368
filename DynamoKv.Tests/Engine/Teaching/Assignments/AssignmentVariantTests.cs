using DynamoKv.Engine.Assignments;
using static DynamoKv.Tests.Assignments.SampleAssignment;

namespace DynamoKv.Tests.Assignments;

/// <summary>Tests how student ids select variants.</summary>
public sealed class AssignmentVariantTests
{
    private static readonly Assignment Sample = WithItems("{ questions: merge-clocks, count: 2 }, { lesson: sample }");

    [Fact]
    public void Seeds_never_change_because_saved_submissions_depend_on_them()
    {
        var variant = new AssignmentVariant(Sample, "Zoë 42");
        var questions = variant.QuestionsOf((AssignmentItem.OfQuestions)Sample.Items[0]);
        var lesson = variant.LessonOf((AssignmentItem.OfLesson)Sample.Items[1]);

        Assert.Equal(
            "17947935910035404621 1474256610709212339 7435007803266966936 1730596166",
            $"{variant.SeedOf(Sample.Items[0])} {questions[0].Seed} {questions[1].Seed} {lesson.QuestionSeed}");
    }

    [Theory]
    [InlineData("  Ada\u00A0 LOVELACE ", "ada lovelace")]
    [InlineData("ＡＢ１２", "ab12")]
    [InlineData("ΟΔΟΣ", "οδος")]
    public void Spellings_of_one_id_select_the_same_variant(string first, string second) =>
        Assert.Equal(GetSeed(Sample, first, 0), GetSeed(Sample, second, 0));

    [Fact]
    public void The_student_the_item_and_the_assignment_each_change_the_variant() => Assert.Distinct(
    [
        GetSeed(Sample, "ada", 0), GetSeed(Sample, "bob", 0), GetSeed(Sample, "ada", 1),
        GetSeed(Sample with { Id = "week-2" }, "ada", 0),
    ]);

    [Fact]
    public async Task A_submission_survives_reordering_and_rewording()
    {
        var edited = WithItems("{ lesson: sample, points: 3 }, { questions: merge-clocks, count: 1 }");

        var score = await new AssignmentScorer(edited with { Title = "Reworded" })
            .ScoreAsync(Solve(Sample, "ada"), TestContext.Current.CancellationToken);

        Assert.Equal((true, 4m), (score.IsSolved, score.Points));
    }

    [Theory]
    [InlineData(" ", false)]
    [InlineData("a\nb", false)]
    [InlineData("a\u200Bb", false)]
    [InlineData("Zoe\u0308", false)]
    [InlineData("Zoë", true)]
    [InlineData("अनिल", true)]
    [InlineData("ada@example.edu", true)]
    public void An_id_must_be_visible_and_unambiguous(string student, bool isValid) =>
        Assert.Equal(isValid, StudentIds.FindProblem(student) is null);

    [Fact]
    public void A_separate_accent_is_reported_with_advice_that_works_on_every_keyboard() =>
        Assert.Matches(@"accent.*U\+0308.*without accents", StudentIds.FindProblem("Zoe\u0308"));

    [Fact]
    [Limit("Student ID in a submission")]
    public void An_id_has_at_most_64_characters()
    {
        Assert.Null(StudentIds.FindProblem(new string('a', 64)));
        Assert.NotNull(StudentIds.FindProblem(new string('a', 65)));
    }

    private static ulong GetSeed(Assignment assignment, string student, int item) =>
        new AssignmentVariant(assignment, student).SeedOf(assignment.Items[item]);
}
