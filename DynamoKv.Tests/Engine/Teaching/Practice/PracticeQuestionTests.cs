using System.Security.Cryptography;
using DynamoKv.Engine.Practice;

namespace DynamoKv.Tests.Practice;

/// <summary>Checks the generated questions of every topic over many seeds.</summary>
public sealed class PracticeQuestionTests
{
    private const int SeedCount = 400;

    public static TheoryData<string> Topics => [.. PracticeTopics.All.Select(topic => topic.Id())];

    [Theory]
    [MemberData(nameof(Topics))]
    public void Accepts_exactly_the_answers_that_follow_from_the_text(string topic)
    {
        var questions = Generate(topic);
        var guesses = questions.Select(question => question.Answer).Distinct().Take(40).ToArray();
        foreach (var question in questions)
        {
            var expected = PaperSolver.Solve(question.Topic, question.Prompt);

            Assert.Contains(question.Answer, expected);
            Assert.Equal(
                expected.Order(StringComparer.Ordinal),
                guesses.Union(expected).Where(guess => question.Check(guess).IsRight).Order(StringComparer.Ordinal));
        }
    }

    [Theory]
    [InlineData("compare-clocks", 7)]
    [InlineData("merge-clocks", 2)]
    [InlineData("preference-list", 4)]
    [InlineData("choose-quorums", 20)]
    [InlineData("keys-that-move", 8)]
    [InlineData("gets-and-puts", 3)]
    [InlineData("compare-merkle-trees", 3)]
    public void A_constant_answer_is_rarely_right(string topic, int maxPercent)
    {
        var best = Generate(topic).SelectMany(question => PaperSolver.Solve(question.Topic, question.Prompt))
            .CountBy(answer => answer).Max(answer => answer.Value);

        Assert.InRange(best, 1, SeedCount * maxPercent / 100);
    }

    [Theory]
    [InlineData("merge-clocks", "coordinates the write")]
    [InlineData("preference-list", "is down")]
    [InlineData("choose-quorums", "as few replicas")]
    [InlineData("keys-that-move", "N = 2")]
    [InlineData("gets-and-puts", "only on its coordinator")]
    [InlineData("compare-merkle-trees", "16 leaves")]
    public void About_half_of_the_questions_are_the_harder_variant(string topic, string phrase) => Assert.InRange(
        Generate(topic).Count(question => question.Prompt.Contains(phrase, StringComparison.Ordinal)),
        SeedCount * 4 / 10,
        SeedCount * 6 / 10);

    // A failure means that submitted homework would be graded against different questions. Change a hash only after
    // a change of wording that keeps every number and every answer.
    [Theory]
    [InlineData("compare-clocks", "before, concurrent, after", "2dfd2b5a5b75907d")]
    [InlineData("merge-clocks", "[(B,4),(C,6),(D,7)]", "1555c47a40b33fa2")]
    [InlineData("preference-list", "B, E, A", "4e82d450509d0b09")]
    [InlineData("choose-quorums", "R=4, W=6", "9a4f14b1e7eb7c33")]
    [InlineData("keys-that-move", "k2, k6", "3084890680314367")]
    [InlineData("gets-and-puts", "egg, tea; [(A,2),(B,2),(C,1)]", "858a75dea160ab90")]
    [InlineData("compare-merkle-trees", "13 hashes, leaves 1, 3, 4, 5", "dc8eada356b2468b")]
    public void A_seed_produces_the_same_question_in_every_release(string topic, string firstAnswer, string hash)
    {
        var questions = Generate(topic);
        var text = string.Join('\n', questions.Select(question => $"{question.Prompt}\n{question.Answer}"));

        Assert.Equal(firstAnswer, questions[1].Answer);
        Assert.Equal(hash, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..16]);
    }

    [Fact]
    public void The_ranges_in_the_picture_contain_exactly_the_keys_that_move() =>
        Assert.All(Generate("keys-that-move"), question =>
        {
            var ring = Assert.IsType<PracticePicture.Ring>(question.Picture);
            var inside = ring.Keys.Where(key => ring.Ranges.Any(range => range.Contains(key.Position)));

            Assert.Equal(question.Answer, string.Join(", ", inside.Select(key => key.Name)));
        });

    [Fact]
    public void The_steps_of_a_walk_add_the_nodes_of_the_answer_in_order() =>
        Assert.All(Generate("preference-list"), question => Assert.Equal(
            question.Answer, string.Join(", ", PaperSolver.FindAll(string.Concat(question.Steps), @"Add (\w)"))));

    [Fact]
    public void The_quorum_grid_marks_every_right_answer() => Assert.All(Generate("choose-quorums"), question =>
        Assert.Equal(
            PaperSolver.Solve(question.Topic, question.Prompt),
            Assert.IsType<PracticePicture.Quorums>(question.Picture).Cells
                .Where(cell => cell.Broken is null).Select(cell => $"R={cell.R}, W={cell.W}")));

    [Fact]
    public void The_clock_table_marks_the_returned_values_and_ends_with_the_context() =>
        Assert.All(Generate("gets-and-puts"), question =>
        {
            var lines = Assert.IsType<PracticePicture.Clocks>(question.Picture).Lines;
            var values = lines.Where(line => line.Note == "returned").Select(line => line.Label);
            var context = PaperNotation.Clock([.. lines[^1].Cells.Select(cell => (int)cell.Counter)]);

            Assert.Equal(question.Answer, $"{string.Join(", ", values.Order(StringComparer.Ordinal))}; {context}");
        });

    [Fact]
    public void The_steps_of_a_descent_send_as_many_hashes_as_the_answer() =>
        Assert.All(Generate("compare-merkle-trees"), question =>
        {
            var belowRoot = PaperSolver.FindAll(string.Concat(question.Steps), @"On level \d, A sends (\d+)")
                .Sum(count => int.Parse(count, CultureInfo.InvariantCulture));

            Assert.StartsWith($"{1 + belowRoot} hashes", question.Answer, StringComparison.Ordinal);
        });

    // At this rate, the chance that a seed exhausts its 1,000 attempts is below 10^-22.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void At_least_one_in_twenty_histories_makes_a_question(bool isReplicated)
    {
        var random = new DeterministicRandom(1);

        var usable = Enumerable.Range(0, 2_000).Count(_ => GetsAndPutsQuestion.Draw(random, isReplicated) is not null);

        Assert.InRange(usable, 100, 2_000);
    }

    // Homework derives its seeds from a hash, so the last seed is the largest possible one.
    private static PracticeQuestion[] Generate(string topic) =>
    [
        .. Enumerable.Range(0, SeedCount - 1).Select(seed => (ulong)seed).Append(ulong.MaxValue)
            .Select(seed => PracticeQuestion.Generate(PracticeTopics.Find(topic)!.Value, seed)),
    ];
}
