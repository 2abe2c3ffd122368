// Tests scripted watch steps, recaps, stage options and picture declarations in lesson files.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Scenarios;

namespace DynamoKv.Tests.Lessons;

public sealed class StepGrammarTests
{
    private const string Play = "play: [ { get: { key: \"cart:zoe\", as: zoe, via: B } } ]";

    private static readonly Lesson Example = LessonFiles.Parse(SmallestLesson.Text).Lesson!;

    [Theory]
    [InlineData("id: begin", "id: begin\n    lasts: 1s", "steps[0]", "both 'play' and 'lasts'")]
    [InlineData("id: begin", "id: begin\n    picture_then: { shows: [x] }", "steps[0]", "'picture_then'")]
    [InlineData("id: paper", "id: paper\n    picture_then: { hides: [x] }", "steps[3]", "'picture_then'")]
    [InlineData("hides: [bread]", "hide: [bread]", "'hide'", "Did you mean 'hides'?")]
    [InlineData("means:", "mean:", "'mean'", "Did you mean 'means'?")]
    public void Rejects_a_misused_field(string original, string replacement, params string[] parts) =>
        MessageAssert.ContainsInOrder(string.Join('\n', Edit(original, replacement).Problems), parts);

    [Fact]
    public void A_watch_step_stops_when_its_last_request_is_answered()
    {
        using var player = LessonPlayer.At(Example, 1);

        var read = Assert.Single(player.Look(0).Snapshot.Operations);
        Assert.NotNull(read.Response);
        Assert.InRange(player.Run.Now.SinceStart, TimeSpan.FromMilliseconds(1), TimeSpan.FromSeconds(1));
        Assert.Equal("zoe", Assert.Single(player.ClientNames).Value);
    }

    [Theory]
    [InlineData("lasts: 0s", 0)]
    [InlineData("lasts: 5s", 5)]
    [InlineData("", 3)]
    public void A_watch_step_without_actions_plays_for_its_duration(string field, int seconds)
    {
        using var player = LessonPlayer.At(Edit(Play, field).Lesson!, 1);

        Assert.Equal(TimeSpan.FromSeconds(seconds), player.Run.Now.SinceStart);
    }

    [Fact]
    public void Stage_options_apply_until_a_later_step_changes_them()
    {
        var lesson = Edit("id: butter", "id: butter\n    shows: { tokens: true, background: true }").Lesson!;

        Assert.Equal((false, null), (lesson.FocusAt(1).ShowsTokens, lesson.FocusAt(1).ShowsBackground));
        Assert.Equal((true, true), (lesson.FocusAt(3).ShowsTokens, lesson.FocusAt(3).ShowsBackground));
    }

    [Fact]
    public void A_recap_is_optional() =>
        Assert.IsType<LessonStep.Sandbox>(
            LessonFiles.Parse(SmallestLesson.Text.Split("  - kind: recap")[0]).Lesson!.Steps[^1]);

    [Fact]
    public void The_word_count_includes_the_question_but_not_operators() =>
        Assert.Equal(6, new LessonStep.Prediction { Text = "R + W\n\nmatters.", Question = "Is it 3?" }.WordCount);

    private static LessonReading Edit(string original, string replacement)
    {
        Assert.Contains(original, SmallestLesson.Text, StringComparison.Ordinal);
        return LessonFiles.Parse(SmallestLesson.Text.Replace(original, replacement, StringComparison.Ordinal));
    }
}
