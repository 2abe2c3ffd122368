using DynamoKv.Engine.Practice;

namespace DynamoKv.Tests.Practice;

/// <summary>Checks how typed answers are read, and the feedback for typical mistakes.</summary>
public sealed class PracticeAnswerTests
{
    [Theory]
    [InlineData("compare-clocks", " BEFORE;Concurrent  after.")]
    [InlineData("compare-clocks", "b c a")]
    [InlineData("compare-clocks", "v3: after, v1 = older, v2 -> concurrent")]
    [InlineData("compare-clocks", "V1 is before X, V2 is concurrent with X, and V3 is after X")]
    [InlineData("compare-clocks", "1. before 2. concurrent 3. after")]
    [InlineData("merge-clocks", "d7 b4 c6")]
    [InlineData("merge-clocks", "{\"A\": 0, \"B\": 4, \"C\": 6, \"D\": 7}")]
    [InlineData("merge-clocks", "<0, 4, 6, 7>")]
    [InlineData("merge-clocks", "B-4 C=6 D/7")]
    [InlineData("preference-list", "bea")]
    [InlineData("preference-list", "[B → E -> A]")]
    [InlineData("preference-list", "node B, node E and node A")]
    [InlineData("choose-quorums", "w6 r4")]
    [InlineData("choose-quorums", "(4, 6)")]
    [InlineData("choose-quorums", "N = 9, R = 4 and W = 6")]
    [InlineData("keys-that-move", "{K6; K2}")]
    [InlineData("keys-that-move", "keys 2 and 6")]
    [InlineData("gets-and-puts", "Tea and eggs, c1 a2 b2")]
    [InlineData("gets-and-puts", "values: {egg, tea}, context: A=2, B=2, C=1")]
    [InlineData("gets-and-puts", "egg, tea <2, 2, 1>")]
    [InlineData("gets-and-puts", "[(A,2),(B,2),(C,1)] tea | egg")]
    [InlineData("gets-and-puts", "The values are tea and egg, and the context is [2, 2, 1].")]
    [InlineData("compare-merkle-trees", "13; 5, 4, 3, 1")]
    [InlineData("compare-merkle-trees", "Hashes exchanged: 13. Leaves that differ: 1, 3, 4 and 5")]
    [InlineData("compare-merkle-trees", "L1 L3 L4 L5, 13 hashes")]
    [InlineData("compare-merkle-trees", "leaves = {1, 3, 4, 5}, hashes = 13")]
    [InlineData("compare-merkle-trees", "13 hashes, leaf 1, leaf 3, leaf 4, leaf 5")]
    [InlineData("compare-merkle-trees", "A sends 13 hashes, and leaves 1, 3, 4 and 5 differ.")]
    public void Accepts_common_notations(string topic, string typed) => Assert.True(Ask(topic).Check(typed).IsRight);

    [Theory]
    [InlineData("R=W=4")]
    [InlineData("N = 9, W = R = 4")]
    public void Equal_quorums_can_share_one_number(string typed) =>
        Assert.Equal(Ask("choose-quorums").Check("R=4, W=4"), Ask("choose-quorums").Check(typed));

    [Theory]
    [InlineData("compare-clocks", "before, concurrent")]
    [InlineData("compare-clocks", "before, concurrent, after, equal")]
    [InlineData("compare-clocks", "X before V1, X concurrent V2, X after V3")]
    [InlineData("compare-clocks", "V1 before, V1 concurrent, V3 after")]
    [InlineData("compare-clocks", "not before, concurrent, after")]
    [InlineData("merge-clocks", "4 6 7")]
    [InlineData("merge-clocks", "B:4 B:4 C:6 D:7")]
    [InlineData("merge-clocks", "B:-4 C:6 D:7")]
    [InlineData("merge-clocks", "B:4 C:6 D")]
    [InlineData("merge-clocks", "B:4 C:6 Z:7")]
    [InlineData("merge-clocks", "B:99999999999999999999")]
    [InlineData("preference-list", "48, 67, 85")]
    [InlineData("preference-list", "B, É, A")]
    [InlineData("choose-quorums", "R=4")]
    [InlineData("choose-quorums", "4.6")]
    [InlineData("choose-quorums", "R > 4, W <= 6")]
    [InlineData("keys-that-move", "k2-k6")]
    [InlineData("keys-that-move", "k2, k7")]
    [InlineData("keys-that-move", "keys")]
    [InlineData("keys-that-move", " ")]
    [InlineData("keys-that-move", null)]
    [InlineData("gets-and-puts", "egg, tea")]
    [InlineData("gets-and-puts", "A:2, B:2, C:1")]
    [InlineData("gets-and-puts", "egg, milk; A:2, B:2, C:1")]
    [InlineData("gets-and-puts", "egg, tea; 2, 2")]
    [InlineData("gets-and-puts", "egg [A:1, B:2, C:1], tea [A:2, B:2]")]
    [InlineData("compare-merkle-trees", "13")]
    [InlineData("compare-merkle-trees", "leaves 1, 3, 4, 5")]
    [InlineData("compare-merkle-trees", "13 hashes, leaves 0, 2, 3, 4")]
    [InlineData("compare-merkle-trees", "13 hashes, leaf 9")]
    [InlineData("compare-merkle-trees", "13 hashes, leaves 1, 3-5")]
    [InlineData("compare-merkle-trees", "13 hashes, 4 leaves")]
    [InlineData("compare-merkle-trees", "13 hashes, 4 leaves: 1, 3, 4, 5")]
    [InlineData("compare-merkle-trees", "99999999999 hashes, leaf 1")]
    public void An_unclear_answer_is_unreadable_and_gets_the_format(string topic, string? typed) =>
        Assert.Equal(new(PracticeOutcome.Unreadable, Ask(topic).AnswerFormat), Ask(topic).Check(typed));

    [Theory]
    [InlineData("compare-clocks", 1, "before after after", "V2 cannot be after X, because it is lower at A (0 < 1)")]
    [InlineData("compare-clocks", 1, "c c a", "V1 would need both a higher counter and a lower counter")]
    [InlineData("merge-clocks", 1, "B5 C7 D12", "highest counter of D, not the sum")]
    [InlineData("merge-clocks", 1, "C6 D7", "B is too low: V1")]
    [InlineData("merge-clocks", 1, "B4 C6 D8", "does not increment D")]
    [InlineData("merge-clocks", 3, "A7 B7 C6 D3", "Node A coordinates the write")]
    [InlineData("merge-clocks", 3, "A8 B8 C6 D3", "B is not the coordinator")]
    [InlineData("preference-list", 1, "D B E", "Node D is down")]
    [InlineData("preference-list", 1, "B E E", "each node once")]
    [InlineData("preference-list", 1, "B E", "needs 3 nodes")]
    [InlineData("preference-list", 1, "A B E", "not in clockwise order")]
    [InlineData("preference-list", 1, "C B E", "Start at position 25")]
    [InlineData("preference-list", 1, "B E C", "right up to E, but C")]
    [InlineData("choose-quorums", 1, "0 10", "from 1 to N = 9")]
    [InlineData("choose-quorums", 1, "4 5", "R + W = 9")]
    [InlineData("choose-quorums", 1, "3 7", "A write waits for 7 replicas, but only 6 are up")]
    [InlineData("choose-quorums", 1, "5 5", "a smaller R")]
    [InlineData("keys-that-move", 1, "k2 k4 k6", "k4 stays")]
    [InlineData("keys-that-move", 1, "none", "missing 2 keys")]
    [InlineData("keys-that-move", 3, "k1 k4", "second replica")]
    [InlineData("gets-and-puts", 1, "egg; A2 B2 C1", "The last write does not win")]
    [InlineData("gets-and-puts", 1, "tea; A2 B2 C1", "missing 1 value. A version survives")]
    [InlineData("gets-and-puts", 1, "egg fig tea; A2 B2 C1", "fig is superseded: the context of the put in step 8")]
    [InlineData("gets-and-puts", 1, "egg tea; A1 B2 C1", "The values are right. Your context is the clock of only one")]
    [InlineData("gets-and-puts", 1, "egg tea; A3 B4 C1", "highest counter of B, not the sum")]
    [InlineData("gets-and-puts", 1, "egg tea; A2 B2 C2", "a get never does")]
    [InlineData("gets-and-puts", 1, "egg tea; A2 B1 C1", "B is too low")]
    [InlineData("gets-and-puts", 3, "egg oil tea; A2 C1 D1", "tea was stored only on B")]
    [InlineData("gets-and-puts", 3, "egg oil; A2 B1 C1 D1", "B includes a put that the last get does not see")]
    [InlineData("compare-merkle-trees", 1, "12; 1 3 4 5", "The leaves are right. Count the root")]
    [InlineData("compare-merkle-trees", 1, "26; 1 3 4 5", "each comparison once")]
    [InlineData("compare-merkle-trees", 1, "15; 1 3 4 5", "the whole tree")]
    [InlineData("compare-merkle-trees", 1, "10; 1 3 4 5", "hashes that match too")]
    [InlineData("compare-merkle-trees", 1, "7; 1 3 4 5", "hashes of the leaves too")]
    [InlineData("compare-merkle-trees", 1, "25; 1 3 4 5", "share hashes")]
    [InlineData("compare-merkle-trees", 1, "14; 1 3 4 5", "too high")]
    [InlineData("compare-merkle-trees", 1, "13; 1 2 3 4 5", "Leaf 2 has the same hash")]
    [InlineData("compare-merkle-trees", 1, "11; 1 5", "missing 2 leaves")]
    [InlineData("compare-merkle-trees", 10, "9; 15", "A key that one replica lacks")]
    [InlineData("compare-merkle-trees", 10, "15; 7 14", "Leaf 14 holds k53 to k56")]
    public void Feedback_points_to_the_mistake(string topic, ulong seed, string typed, string feedback)
    {
        var verdict = Ask(topic, seed).Check(typed);

        Assert.Equal(PracticeOutcome.Wrong, verdict.Outcome);
        Assert.Contains(feedback, verdict.Feedback, StringComparison.Ordinal);
    }

    [Fact]
    public void An_answer_past_the_length_limit_is_unreadable()
    {
        var question = Ask("preference-list");

        Assert.True(question.Check(question.Answer.PadRight(200)).IsRight);
        Assert.Equal(PracticeOutcome.Unreadable, question.Check(question.Answer.PadRight(201)).Outcome);
    }

    [Fact]
    public void Any_sequence_of_words_gets_feedback()
    {
        string[] words =
        [
            "A", "b", "E", "V1", "X", "k3", "R", "W", "N", "0", "2", "9", "2147483647", "none", "-", "\ud800", "tea",
            "hashes", "leaf",
        ];
        var random = new DeterministicRandom(1);
        foreach (var question in PracticeTopics.All.Select(topic => PracticeQuestion.Generate(topic, 1)))
        {
            for (var i = 0; i < 2_000; i++)
            {
                var typed = Enumerable.Range(0, random.NextInt32(7)).Select(_ => words[random.NextInt32(words.Length)]);
                Assert.NotEmpty(question.Check(string.Join(' ', typed)).Feedback);
            }
        }
    }

    private static PracticeQuestion Ask(string topic, ulong seed = 1) =>
        PracticeQuestion.Generate(PracticeTopics.Find(topic)!.Value, seed);
}
