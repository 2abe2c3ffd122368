// Checks that quiz questions generated from a run agree with the nodes' actual behavior.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Projections.Merkle;

namespace DynamoKv.Tests.Lessons;

public sealed class LiveQuestionTests
{
    [Fact]
    public void The_answer_to_a_key_placement_question_is_the_first_replica()
    {
        using var player = LessonPlayer.At(LessonFiles.Load("two-calls"), 2);

        var asked = new LiveQuestion.FirstNode(Key.Of("cart:you")).Ask(player.Look(0))!;

        Assert.Equal("C", Assert.Single(asked.Options, option => option.IsRight).Text);
        Assert.All(asked.Options, option => Assert.NotEmpty(option.Says));
        Assert.Contains("E does not store", asked.Options.Single(option => option.Text == "E").Says, StringComparison.Ordinal);
    }

    [Fact]
    public void The_answer_to_a_version_comparison_question_follows_the_vector_clocks()
    {
        var lesson = LessonFiles.Load("versions-that-disagree");
        int IndexAfter(string id) => 1 + lesson.Steps.ToList().FindIndex(step => step.Id == id);
        using var seen = LessonPlayer.At(lesson, IndexAfter("at-b"));
        using var unseen = LessonPlayer.At(lesson, IndexAfter("cem"));

        Assert.Equal("'milk, bread, tea'", GetCorrectAnswer(new LiveQuestion.Winner(null), seen));
        Assert.StartsWith("Both", GetCorrectAnswer(new LiveQuestion.Winner(Key.Of("cart:alice")), unseen), StringComparison.Ordinal);
    }

    [Fact]
    public void Version_comparison_question_is_skipped_when_the_clocks_are_too_large()
    {
        var lesson = LessonFiles.Load("n-r-w");
        var dotted = lesson.Scenario with { Cluster = lesson.Scenario.Cluster with { Node = lesson.Scenario.Cluster.Node with { VersionMode = VersionMode.Dotted } } };
        // By this step, many nodes have written each key.
        using var player = LessonPlayer.At(lesson with { Scenario = dotted }, 2);

        Assert.Null(new LiveQuestion.Winner(null).Ask(player.Look(0)));
    }

    [Fact]
    public void The_answer_to_a_hash_count_question_matches_the_Merkle_comparison()
    {
        var moment = PlayWithAntiEntropy();
        var expected = ReplicaComparison.Of(moment.Snapshot, moment.Placement, new NodeId("A"), new NodeId("B"), 3, moment.Options.AntiEntropy!.Leaves).Hashes;

        var asked = new LiveQuestion.HashesCompared(new NodeId("A"), new NodeId("B")).Ask(moment)!;

        Assert.Equal(expected.ToString("N0", System.Globalization.CultureInfo.InvariantCulture), Assert.Single(asked.Options, option => option.IsRight).Text);
        Assert.Equal(asked.Options.Length, asked.Options.Select(option => option.Text).Distinct().Count());
    }

    [Fact]
    public void Generated_question_always_has_exactly_one_correct_answer()
    {
        using var player = LessonPlayer.At(LessonFiles.Load("two-calls"), 4);
        for (var turn = 0; turn < 6; turn++)
        {
            player.Play([new Engine.Lessons.Acts.LessonAct.Wait(TimeSpan.FromMilliseconds(700))]);
            Assert.Single(LiveQuestion.Any(player.Look(0), turn)!.Options, option => option.IsRight);
        }
    }

    [Fact]
    public void Successive_questions_rotate_through_the_available_kinds()
    {
        var moment = PlayWithAntiEntropy();

        string[] asked = [.. Enumerable.Range(0, 4).Select(turn => LiveQuestion.Any(moment, turn)!.Text)];

        Assert.Contains("Which node is first", asked[0], StringComparison.Ordinal);
        Assert.Contains("How many hashes", asked[1], StringComparison.Ordinal);
        Assert.Equal(asked[..2], asked[2..]); // No key has two versions, so only two kinds of question apply.
    }

    private static string GetCorrectAnswer(LiveQuestion question, LessonPlayer player) =>
        Assert.Single(question.Ask(player.Look(0))!.Options, option => option.IsRight).Text;

    private static LessonMoment PlayWithAntiEntropy()
    {
        var lesson = LessonFiles.Load("two-calls");
        var trees = new Engine.Node.AntiEntropyOptions();
        using var player = LessonPlayer.At(lesson with
        {
            Scenario = lesson.Scenario with { Cluster = lesson.Scenario.Cluster with { Node = lesson.Scenario.Cluster.Node with { AntiEntropy = trees } } },
        }, 4);
        return player.Look(0);
    }
}
