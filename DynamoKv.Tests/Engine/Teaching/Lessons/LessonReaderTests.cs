// Tests that lesson parse errors report the line, the field and a suggested correction.
using DynamoKv.Tests.Scenarios;

namespace DynamoKv.Tests.Lessons;

public sealed class LessonReaderTests
{
    private static string ValidLessonText => SmallestLesson.Text;

    [Theory]
    [InlineData("kind: bet\n", "kind: bett\n", "steps[1].kind:", "'bett'", "Did you mean 'bet'?")]
    [InlineData("see: answered", "see: held_bye", "steps[1].holds.see:", "'held_bye'", "Did you mean 'held_by'?")]
    [InlineData("number: 20\n", "number: 20\nminutes: 2000\n", "minutes:", "1 to 60", "'2000'")]
    [InlineData("{ wait: 1s }", "{ wate: 1s }", "field 'wate'", "Did you mean 'wait'?")]
    [InlineData("allow: [get, put]", "allow: [get, putt]", "'putt'", "Did you mean 'put'?")]
    [InlineData("number: 20\n", "", "'number' is missing")]
    [InlineData("    id: butter\n", "    id: butter\n    speed: 0\n", "'speed'", "greater than 0", "100")]
    [InlineData("right: true, ", "", "Exactly one option", "'right: true'")]
    [InlineData("    id: butter", "    id: copies", "More than one step", "'copies'")]
    public void Rejects_an_invalid_lesson_with_the_location_and_reason(string original, string replacement, params string[] parts)
    {
        Assert.Contains(original, ValidLessonText, StringComparison.Ordinal);

        var (lesson, problems) = LessonFiles.Parse(ReplaceFirst(ValidLessonText, original, replacement));

        Assert.Null(lesson);
        MessageAssert.ContainsInOrder(string.Join('\n', problems), parts);
        Assert.All(problems, problem => Assert.True(problem.At.Line >= 1));
    }

    [Fact]
    public void Embedded_scenario_error_reports_its_line_in_the_lesson_file()
    {
        var line = 1 + ValidLessonText.Split('\n').TakeWhile(one => !one.Contains("tokens: 8", StringComparison.Ordinal)).Count();

        var problem = Assert.Single(LessonFiles.Parse(ReplaceFirst(ValidLessonText, "tokens: 8", "tokens: many")).Problems);

        Assert.Equal(("scenario.cluster.ring.tokens", line), (problem.Path, problem.At.Line));
    }

    [Fact]
    public void Resolves_a_library_scenario_by_name()
    {
        var start = ValidLessonText.IndexOf("scenario:\n", StringComparison.Ordinal);
        var end = ValidLessonText.IndexOf("steps:", StringComparison.Ordinal);

        Assert.Equal("figure-three", LessonFiles.Parse(ValidLessonText[..start] + "scenario: figure-three\n" + ValidLessonText[end..]).Lesson!.Scenario.Name);
        var problem = Assert.Single(LessonFiles.Parse(ValidLessonText[..start] + "scenario: figure-nine\n" + ValidLessonText[end..]).Problems);
        Assert.Contains("'figure-nine' is not in the library", problem.Reason, StringComparison.Ordinal);
    }

    [Fact]
    [Limit("Automated lesson test")]
    public void Rejects_a_wait_longer_than_ten_minutes() => MessageAssert.ContainsInOrder(
        Assert.Single(LessonFiles.Parse(ReplaceFirst(ValidLessonText, "{ wait: 1s }", "{ wait: 11m }")).Problems).Reason, "'wait'", "10 minutes");

    [Fact]
    public void Reports_invalid_yaml() =>
        Assert.Contains("Invalid YAML", Assert.Single(LessonFiles.Parse("steps: [").Problems).Reason, StringComparison.Ordinal);

    private static string ReplaceFirst(string text, string original, string replacement)
    {
        var at = text.IndexOf(original, StringComparison.Ordinal);
        return text[..at] + replacement + text[(at + original.Length)..];
    }
}
