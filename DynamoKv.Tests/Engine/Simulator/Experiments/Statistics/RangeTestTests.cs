using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Statistics;

/// <summary>Compares the test of several groups with the paired t-test, and measures its error rate.</summary>
public sealed class RangeTestTests
{
    [Fact]
    public void For_two_groups_it_is_the_paired_t_test() => Assert.Equal(
        StudentTest.GetPValue(Mean.Of([1, 3, -1, 4])),
        RangeTest.GetPValue([[11, 23, 29, 44], [10, 20, 30, 40]]), 1e-12);

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void Groups_without_noise_differ_unless_they_are_equal(double shift, double expected) =>
        Assert.Equal(expected, RangeTest.GetPValue([[1, 2, 3], [1 + shift, 2 + shift, 3 + shift]]), 1e-12);

    [Theory]
    [InlineData(2)]
    [InlineData(1000)]
    public void Equal_groups_seem_to_differ_in_at_most_5_percent_of_trials(int distinctValues)
    {
        var random = new DeterministicRandom(1);
        double[] Draw(int group) => [.. Enumerable.Range(0, 8).Select(_ => (double)random.NextInt32(distinctValues))];

        var errors = Enumerable.Range(0, 4000)
            .Count(_ => RangeTest.GetPValue([.. Enumerable.Range(0, 5).Select(Draw)]) < 0.05);

        Assert.InRange(errors, 40, 200);
    }
}
