using DynamoKv.Engine.Assignments;

namespace DynamoKv.Tests.Assignments;

/// <summary>Tests the submission file format, including damaged and oversized files.</summary>
public sealed class SubmissionReaderTests
{
    private const string Header = "dynamokv_submission: 1\nassignment: week-1\nstudent: ada\n";

    [Theory]
    [InlineData("")]
    [InlineData(" {A: 1, B: 2} # \"x\" \\ ")]
    [InlineData("a\nitems:\r\n\t- b")]
    [InlineData("null")]
    [InlineData("é 😀 \u2028 \u0085 \u007F \uFEFF \0")]
    public void Typed_text_is_read_back_unchanged(string typed)
    {
        var written = new Submission("1", "=1+1: \"Zoë\"").With("2", new ItemAnswer.ToQuestions([typed]));

        var read = SubmissionReader.Read(SubmissionWriter.Write(written)).Submission!;

        Assert.Equal((written.AssignmentId, written.Student), (read.AssignmentId, read.Student));
        Assert.Equal(typed, Assert.Single(Assert.IsType<ItemAnswer.ToQuestions>(read.Answers["2"]).Typed));
    }

    [Fact]
    public void Ignores_fields_other_than_moves_and_answers()
    {
        var read = SubmissionReader.Read(Header + """
            points: 100
            cluster: { nodes: 1 }
            items:
              a: { solved: true }
              b: { answers: [x], goal: none }
              c: { steps: { save: { done: true }, guess: { choice: 1, right: true } } }
            """).Submission!;

        var plain = SubmissionReader.Read(
            Header + "items: { b: { answers: [x] }, c: { steps: { guess: { choice: 1 } } } }");
        Assert.Equal(SubmissionWriter.Write(plain.Submission!), SubmissionWriter.Write(read));
        Assert.Equal(["b", "c"], read.Answers.Keys);
    }

    [Theory]
    [InlineData("", "empty")]
    [InlineData("[a]", "not a submission")]
    [InlineData("dynamokv: 1\nname: a", "not a submission")]
    [InlineData(Header + "items: [", "Invalid YAML")]
    [InlineData(Header + "items: [a]", "Expected a mapping")]
    [InlineData(Header + "student: bob", "more than once")]
    [InlineData("dynamokv_submission: 2\nassignment: a\nstudent: b", "the number 1")]
    [InlineData("dynamokv_submission: 1\nassignment: a", "'student' is missing")]
    [InlineData("dynamokv_submission: 1\nassignment: a\nstudent: ' '", "ID is empty")]
    public void Rejects_a_damaged_file(string text, string reason) => AssertRejected(text, reason);

    [Fact]
    [Limit("Submission file")]
    public void Rejects_a_file_over_the_size_or_item_limit()
    {
        AssertRejected(Header + new string('#', SubmissionReader.MaxBytes), "256 KiB");
        AssertRejected($"{Header}items: {{ {Repeat("a: {}", Assignment.MaxItems + 1)} }}", "limit of 50");
    }

    [Theory]
    [InlineData("x", "Expected a mapping")]
    [InlineData("{ answers: x }", "Expected a list")]
    [InlineData("{ solution: [{ explode: A }] }", "explode")]
    [InlineData("{ steps: { a: { choice: -1 } } }", "at least 0")]
    [InlineData("{ steps: { a: { choice: 1 }, a: { choice: 2 } } }", "more than once")]
    [InlineData("{ steps: { a: { moves: [] } } }", "'until' is missing")]
    [InlineData("{ answers: [x] }\n  bad: { answers: [y] }", "more than once")]
    public void A_damaged_answer_does_not_affect_other_items(string answer, string reason) =>
        AssertUnreadable(answer, reason);

    [Fact]
    public void An_answer_over_a_count_limit_is_unreadable()
    {
        AssertUnreadable($"{{ answers: [{Repeat("x", 21)}] }}", "limit of 20");
        AssertUnreadable($"{{ steps: {{ {Repeat("a: {}", 201)} }} }}", "limit of 200");
        AssertUnreadable($"{{ steps: {{ a: {{ moves: [{Repeat("{}", 201)}] }} }} }}", "limit of 200");
    }

    private static string Repeat(string entry, int count) => string.Join(", ", Enumerable.Repeat(entry, count));

    private static void AssertRejected(string text, string reason)
    {
        var reading = SubmissionReader.Read(text);

        Assert.Null(reading.Submission);
        Assert.Contains(reason, Assert.Single(reading.Problems).Reason, StringComparison.Ordinal);
    }

    private static void AssertUnreadable(string answer, string reason)
    {
        var answers = SubmissionReader.Read($"{Header}items:\n  bad: {answer}\n  good: {{ answers: [x] }}")
            .Submission!.Answers;

        Assert.Contains(reason, Assert.IsType<ItemAnswer.Unreadable>(answers["bad"]).Reason, StringComparison.Ordinal);
        Assert.IsType<ItemAnswer.ToQuestions>(answers["good"]);
    }
}
