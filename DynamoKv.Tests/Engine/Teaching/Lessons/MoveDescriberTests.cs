// Tests the words for the moves of lessons and challenges.
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Challenges;

namespace DynamoKv.Tests.Lessons;

public sealed class MoveDescriberTests
{
    [Theory]
    [InlineData("put: { key: 'cart:mia', value: rice, via: A }", "Put rice under cart:mia through A")]
    [InlineData("put: { key: k, value: v, w: 3, context: none }", "Put v under k with W = 3, without a context")]
    [InlineData("get: { key: k, r: 1, sloppy: false, as: ann }", "Get k with R = 1 and a strict quorum, as ann")]
    [InlineData("delete: { key: k }", "Delete k")]
    [InlineData("crash: { node: C, lose: memory }", "Crash C")]
    [InlineData("crash: { node: C, lose: unsynced }", "Power off C")]
    [InlineData("wait: 100ms", "Wait 100 ms")]
    [InlineData("wait: 1500ms", "Wait 1.5 s")]
    [InlineData("command: { node: D, exchange_with: C }", "Synchronize D with C")]
    public void A_move_is_described_in_words(string move, string words) =>
        Assert.Equal(words, MoveDescriber.Describe(ChallengeFiles.ParseAnswer($"[{{ {move} }}]").Moves[0]));

    [Fact]
    public void A_heal_names_the_move_that_caused_the_fault()
    {
        var answer = ChallengeFiles.ParseAnswer(
            "[{ id: f7, partition: { groups: [[A], [B, C]] } }, { heal: { fault: f7 } }]");

        Assert.Equal(["Partition A | B, C", "Heal the fault from move 1"], MoveDescriber.Describe(answer.Moves));
    }

    [Fact]
    public void No_bundled_solution_is_described_as_YAML()
    {
        var tasks = LessonFiles.Names.SelectMany(name => LessonFiles.Load(name).Steps).OfType<LessonStep.Do>();
        var moves = tasks.SelectMany(task => task.Good)
            .Concat(ChallengeFiles.Names.SelectMany(name => ChallengeFiles.Load(name).Solution?.Moves ?? []));

        Assert.All(moves, move => Assert.DoesNotContain(": {", MoveDescriber.Describe(move), StringComparison.Ordinal));
    }
}
