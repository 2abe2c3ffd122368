using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Grading;
using DynamoKv.Tests.Assignments;

namespace DynamoKv.Tests.Grading;

/// <summary>Tests which answers are flagged as copies in a class of 200.</summary>
public sealed class VariantEvidenceTests
{
    [Slow]
    [Theory]
    [InlineData("{ questions: merge-clocks, count: 4 }, { questions: preference-list, count: 2 }")]
    [InlineData("{ questions: compare-clocks, count: 5 }, { questions: keys-that-move, count: 5 }")]
    [InlineData("{ questions: gets-and-puts, count: 3 }, { questions: compare-merkle-trees, count: 3 }")]
    public void A_copy_with_an_edited_answer_is_the_only_file_flagged(string items)
    {
        var assignment = SampleAssignment.WithItems(items);
        var (original, item) = (SampleAssignment.Solve(assignment, "original"), assignment.Items[0].Id);
        var edited = new ItemAnswer.ToQuestions(((ItemAnswer.ToQuestions)original.Answers[item]).Typed.SetItem(0, "1"));
        var copy = original.With(item, edited) with { Student = "copy" };

        var notes = Review(assignment, [copy, original, .. CreateHonestClass(assignment)]);

        Assert.Contains("are right for original", notes[0], StringComparison.Ordinal);
        Assert.All(notes.Skip(1), Assert.Empty);
    }

    [Slow]
    [Theory]
    [InlineData("{ questions: choose-quorums, count: 2 }")]
    [InlineData("{ questions: choose-quorums, count: 20 }")]
    [InlineData("{ questions: compare-clocks, count: 3 }")]
    public void Mistakes_that_fit_another_variant_by_chance_are_not_flagged(string items)
    {
        var assignment = SampleAssignment.WithItems(items);

        Assert.All(Review(assignment, CreateHonestClass(assignment)), Assert.Empty);
    }

    /// <summary>Half of the students are right. The others give plausible answers that no classmate supplied.</summary>
    private static IEnumerable<Submission> CreateHonestClass(Assignment assignment) => Enumerable.Range(0, 200).Select(number =>
        SampleAssignment.Solve(assignment, number % 2 == 0 ? $"s{number}" : $"guess{number}") with { Student = $"s{number}" });

    private static string[] Review(Assignment assignment, IEnumerable<Submission> submissions) =>
    [
        .. VariantEvidence.Review([.. submissions.Select(submission => new GradeRow("", submission.Student, false, 0, "", [], "")
        {
            Evidence = VariantEvidence.Collect(assignment, submission),
        })]),
    ];
}
