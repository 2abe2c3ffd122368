using DynamoKv.Benchmarks.Serving;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests the keys, the order and the counts of the rounds in the "serve" benchmark.</summary>
public sealed class LoadRoundTests
{
    [Theory]
    [InlineData(5_000)]
    [InlineData(7_919)]
    public void Loading_writes_every_key(int count) =>
        Assert.Equal(Enumerable.Range(0, count), GetIndexes(new KeySequence(count), count).Order());

    // As many uniform draws as keys reach 1 - 1/e, or 63%, of the keys. A cycle would reach all of them.
    [Fact]
    public void Random_keys_repeat_like_uniform_draws() =>
        Assert.InRange(GetIndexes(new KeySequence(10_000, IsRandom: true), 10_000).Distinct().Count(), 6_200, 6_450);

    [Fact]
    public void Rounds_run_in_ABBA_order() =>
        Assert.Equal("ABBAAB", string.Concat(Enumerable.Range(0, 3).SelectMany(n => PairedRounds.GetOrder("AB", n))));

    [Fact]
    public void The_median_of_an_even_count_is_between_the_middle_values() =>
        Assert.Equal(2.5, PairedRounds.GetMedian([9, 1, 3, 2]));

    [Fact]
    public void Failed_operations_are_not_throughput()
    {
        var tally = new RoundTally(TimeSpan.Zero, TimeSpan.FromSeconds(5), 200);

        tally.Add(TimeSpan.Zero, TimeSpan.FromSeconds(1), succeeded: 150);

        Assert.Equal((150.0, 50L), (tally.Succeeded, tally.Failed));
    }

    [Fact]
    public void A_request_that_outlasts_the_round_counts_in_proportion()
    {
        var tally = new RoundTally(TimeSpan.Zero, TimeSpan.FromSeconds(5), 200);

        tally.Add(TimeSpan.FromSeconds(4), TimeSpan.FromSeconds(8), succeeded: 200);

        Assert.Equal((50.0, 0L), (tally.Succeeded, tally.Failed));
    }

    private static IEnumerable<int> GetIndexes(KeySequence keys, int count) =>
        Enumerable.Range(0, count).Select(number => keys.GetIndex(number));
}
