using DynamoKv.Engine.Practice;
using DynamoKv.Web.UI.Course.Practice;

namespace DynamoKv.Tests.UI.Course.Practice;

/// <summary>Tests the practice score that the browser stores.</summary>
public sealed class PracticeScoreTests
{
    [Fact]
    public void Damaged_lines_are_skipped_and_the_first_result_stays()
    {
        const string Valid = "merge-clocks 1 right\nmerge-clocks 2 wrong\ncompare-clocks 1 shown";

        var score = PracticeScore.Parse($"paxos 1 right\nmerge-clocks -3 right\n{Valid}\nmerge-clocks 4")
            .With(new(PracticeTopic.CompareClocks, 1, true));

        Assert.Equal((1, 2, Valid), (score.Right, score.Answered, score.Serialize()));
    }

    [Fact]
    public void The_oldest_result_is_dropped_at_the_limit()
    {
        var score = Enumerable.Range(0, PracticeScore.MaxResults + 1).Aggregate(
            PracticeScore.Empty, (sum, seed) => sum.With(new(PracticeTopic.MergeClocks, (ulong)seed, seed > 0)));

        Assert.Equal((PracticeScore.MaxResults, PracticeScore.MaxResults), (score.Right, score.Answered));
    }
}
