using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons.Acts;
using static DynamoKv.Tests.Challenges.ChallengeFiles;

namespace DynamoKv.Tests.Challenges;

/// <summary>Tests the text and link forms of an answer.</summary>
public sealed class ChallengeAnswerTests
{
    [Theory]
    [InlineData("[]")]
    [InlineData("{ quorum: strict, r: \"2\" }")]
    [InlineData("[{ delete: { key: k, as: ann, via: B, context: none, w: 1 } }, { wait: 1500ms }]")]
    [InlineData("[{ id: p, partition: { groups: [[A], [B, C]] } }, { heal: { fault: p } }]")]
    public void Text_and_links_round_trip(string text)
    {
        var answer = ParseAnswer(text);

        Assert.Equal(text, answer.ToText());
        Assert.Equal(answer.ToLink(), Uri.EscapeDataString(answer.ToLink()));
        Assert.Equal(answer, ChallengeAnswer.FromLink(answer.ToLink(), out _));
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData(" a, b: }] # \"c\"\n\t\\ ü\u2028🛒")]
    public void Any_value_survives_as_text(string value)
    {
        var put = new LessonAct.Ask("you", OperationKind.Put, Key.Of("k")) { Value = value };

        Assert.Equal(put, Assert.Single(ParseAnswer(new ChallengeAnswer { Moves = [put] }.ToText()).Moves));
    }

    [Theory]
    [InlineData("[{ wait: 1s }", "line 1")]
    [InlineData("solved", "a list of moves or a mapping of settings")]
    [InlineData("{ r: 1, r: 2 }", "more than once")]
    [InlineData("[{ crush: { node: A } }]", "crash")]
    public void Invalid_text_gets_a_reason(string text, string reason)
    {
        Assert.Null(ChallengeAnswer.Parse(text, out var problem));
        Assert.Contains(reason, problem, StringComparison.Ordinal);
    }

    [Fact]
    [Limit("Answer to a challenge")]
    public void An_answer_past_the_length_limit_is_refused_as_text_and_as_a_link()
    {
        var answer = new ChallengeAnswer
        {
            Settings = ChallengeAnswer.Empty.Settings.Add("r", new string('x', ChallengeAnswer.MaxLength)),
        };

        Assert.Null(ChallengeAnswer.Parse(answer.ToText(), out var problem));
        Assert.Contains("65,536", problem, StringComparison.Ordinal);
        Assert.Null(ChallengeAnswer.FromLink(answer.ToLink(), out problem));
        Assert.Contains("65,536", problem, StringComparison.Ordinal);
    }

    [Fact]
    public void A_damaged_link_is_refused()
    {
        var link = Load("lost-write").Solution!.ToLink();

        Assert.All(["", "not base64!", "____", link[..(link.Length / 2)]], damaged =>
        {
            Assert.Null(ChallengeAnswer.FromLink(damaged, out var problem));
            Assert.NotNull(problem);
        });
    }
}
