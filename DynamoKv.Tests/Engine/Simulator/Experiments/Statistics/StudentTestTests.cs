using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Statistics;

/// <summary>Checks the p-values against the table of critical values.</summary>
public sealed class StudentTestTests
{
    [Fact]
    public void Each_critical_value_has_a_p_value_of_five_percent() => Assert.All(
        Enumerable.Range(1, 30),
        degrees => Assert.Equal(0.05, StudentTest.GetPValue(StudentQuantile.TwoSided95(degrees), degrees), 1e-4));

    [Theory]
    [InlineData(0, 1)]
    [InlineData(2, 0)]
    public void A_sample_without_variance_is_decided_by_its_mean(double value, double expected) =>
        Assert.Equal(expected, StudentTest.GetPValue(Mean.Of([value, value, value])), 1e-9);
}
