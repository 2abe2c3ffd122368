// Tests the rules that decide whether a measurement agrees with a reference value.
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Tests.Scenarios;

namespace DynamoKv.Tests.Experiments.Published;

public sealed class ResultRowBuilderTests
{
    [Theory]
    [InlineData(500, Agreement.Yes)]
    [InlineData(547, Agreement.Yes)] // 2.97 standard errors
    [InlineData(548, Agreement.No)] // 3.04 standard errors
    [InlineData(440, Agreement.No)]
    public void A_proportion_more_than_three_standard_errors_off_is_a_mismatch(int hits, Agreement expected)
    {
        var row = ResultRowBuilder.CompareProportion("heads", 0.51, 0.5, new Proportion(hits, 1000));

        Assert.Equal(expected, row.Agrees);
        Assert.Equal(("0.51", "0.5", 1000L), (row.Published, row.Independent, row.Trials));
    }

    [Theory]
    [InlineData(1, Agreement.Yes)]
    [InlineData(5, Agreement.Yes)]
    [InlineData(6, Agreement.No)]
    public void Rare_events_are_compared_by_exact_count(int hits, Agreement expected)
    {
        Assert.Equal(expected, ResultRowBuilder.CompareProportion("rare", null, 0.001, new Proportion(hits, 1000)).Agrees);
        Assert.Equal(expected, ResultRowBuilder.CompareProportion("rare the other way", null, 0.999, new Proportion(1000 - hits, 1000)).Agrees);
        Assert.Equal(Agreement.No, ResultRowBuilder.CompareProportion("never", null, 0, new Proportion(hits, 1000)).Agrees);
    }

    [Fact]
    public void Rare_events_in_two_samples_are_compared_in_proportion_to_sample_size()
    {
        Assert.Equal(Agreement.Yes, ResultRowBuilder.CompareProportion("one of nearly none", new Proportion(1200, 1200), new Proportion(119, 120)).Agrees);
        Assert.Equal(Agreement.No, ResultRowBuilder.CompareProportion("all on one side", new Proportion(1200, 1200), new Proportion(117, 120)).Agrees);
        Assert.Equal(Agreement.Yes, ResultRowBuilder.CompareProportion("none", new Proportion(0, 1200), new Proportion(0, 120)).Agrees);
    }

    // Expected values are twice the tabulated tails of Binomial(10, 0.1): P(X >= 3) = 0.0702 and P(X <= 0) = 0.3487.
    [Theory]
    [InlineData(3, 10, 0.1, 0.1404)]
    [InlineData(0, 10, 0.1, 0.6974)]
    [InlineData(7, 10, 0.9, 0.1404)]
    [InlineData(0, 5, 0, 1)]
    [InlineData(950, 2000, 0.5, 0.0268)]
    public void Binomial_tail_matches_textbook_values(long hits, long trials, double p, double expected) =>
        Assert.Equal(expected, BinomialTail.TwoSided(hits, trials, p), 3);

    [Fact]
    public void Comparison_includes_the_standard_error_of_the_reference_sample()
    {
        Assert.Equal(Agreement.No, ResultRowBuilder.CompareProportion("a", null, 0.5, new Proportion(560, 1000)).Agrees);
        Assert.Equal(Agreement.Yes, ResultRowBuilder.CompareProportion("a", new Proportion(500, 1000), new Proportion(560, 1000)).Agrees);
        Assert.Equal(Agreement.No, ResultRowBuilder.CompareProportion("a", new Proportion(500_000, 1_000_000), new Proportion(560, 1000)).Agrees);
        Assert.Equal(Agreement.Unknown, ResultRowBuilder.CompareProportion("a", new Proportion(5, 10), default).Agrees);
    }

    [Fact]
    public void A_mean_more_than_three_standard_errors_off_is_a_mismatch()
    {
        var mean = Mean.Of([1, 2, 3, 4, 5]); // The standard error is 0.707.

        Assert.Equal(Agreement.Yes, ResultRowBuilder.CompareMean("m", "", 5.1, mean).Agrees);
        Assert.Equal(Agreement.No, ResultRowBuilder.CompareMean("m", "", 5.2, mean).Agrees);
        Assert.Equal(Agreement.Unknown, ResultRowBuilder.CompareMean("m", "", 3, Mean.Of([3])).Agrees);
    }

    [Theory]
    [InlineData(100_000, 1.001, Agreement.Yes)]
    [InlineData(100_000, 1.2, Agreement.No)]
    [InlineData(1_000, 1.2, Agreement.Unknown)]
    public void Tail_latency_within_two_percent_of_the_reference_is_a_match(int trials, double factor, Agreement expected)
    {
        var published = -Math.Log(0.001);

        Assert.Equal(expected, TailLatencyComparison.Compare("p", published, published, CreateExponentialTail(trials, factor)).Agrees);
    }

    [Fact]
    public void Tail_latency_within_sampling_error_is_a_match()
    {
        var exact = -Math.Log(0.001);
        var row = TailLatencyComparison.Compare("p", exact / 1.03, exact, CreateExponentialTail(100_000, 1.001));

        Assert.Equal(Agreement.Yes, row.Agrees);
        Assert.Contains("from the exact value by 2.9%", row.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Tail_latency_is_compared_with_the_exact_value_rather_than_the_published_value()
    {
        var exact = -Math.Log(0.001);
        var row = TailLatencyComparison.Compare("p", exact * 1.2, exact, CreateExponentialTail(100_000, 1.2));

        Assert.Equal(Agreement.No, row.Agrees);
        Assert.StartsWith("Comparison with the exact value", row.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Latency_summary_counts_the_measurements_that_match_the_exact_values()
    {
        ResultRow[] rows =
        [
            Row("1", "1.03", "1.01", "0.9 to 1.1"), Row("1", "1", "1.05", "0.9 to 1.1"), Row("1", "1", "1.5", "1.4 to 1.6"), Row("1", "1", "", ""),
        ];

        MessageAssert.ContainsInOrder(TailLatencyComparison.Summarize(rows), " 3 measured", " 1 is within 2%", " 2 of the exact", "50,000", "95%", " 2 of 3");

        static ResultRow Row(string published, string exact, string measured, string interval) => new("x", published, exact, measured, interval, 1, Agreement.Yes, "");
    }

    private static Tail CreateExponentialTail(int trials, double factor) =>
        Tail.Of(Enumerable.Range(1, trials).Select(rank => -Math.Log(1 - ((rank - 0.5) / trials)) * factor).ToArray(), 1000);
}
