// Tests that the Prometheus format validator detects violations.
namespace DynamoKv.Tests.Hosting.Telemetry;

public sealed class PrometheusMetricsTests
{
    private const string ValidMetrics = "# TYPE dynamokv_reads_total counter\n# HELP dynamokv_reads_total Reads that were answered.\ndynamokv_reads_total{kind=\"a\"} 3\n";

    [Fact]
    public void Valid_metrics_have_no_violations() => Assert.Empty(PrometheusMetrics.Parse(ValidMetrics).Problems);

    [Theory]
    [InlineData("_total counter", "_total gauge", "must end in _total if and only if")]
    [InlineData("Reads that were answered.", "", "has no help")]
    [InlineData("dynamokv_reads_total", "dynamokv_reads_milliseconds_total", "does not use a base unit")]
    [InlineData("dynamokv_reads_total", "dynamokvReads_total", "not in snake_case")]
    [InlineData("dynamokv_reads_total", "dynamokv_counter_reads_total", "its type in its name")]
    [InlineData("dynamokv_reads_total", "dynamokv_reads_reads_total", "repeats a word")]
    [InlineData("{kind=\"a\"} 3\n", "{kind=\"a\"} 3\ndynamokv_reads_total{kind=\"a\"} 3\n", "appears 2 times")]
    [InlineData("{kind=\"a\"} 3", "{kind=a} 3", "malformed labels")]
    [InlineData("{kind=\"a\"} 3\n", "{kind=\"a\"} 3", "does not end with a newline")]
    [InlineData("{kind=\"a\"} 3", "{kind=\"a\"} three", "Invalid line")]
    [InlineData("{kind=\"a\"} 3\n", "{kind=\"a\"} 3\nother 4\n", "has no type")]
    public void Reports_each_format_and_naming_violation(string good, string bad, string expected) =>
        Assert.Contains(
            PrometheusMetrics.Parse(ValidMetrics.Replace(good, bad, StringComparison.Ordinal)).Problems,
            problem => problem.Contains(expected, StringComparison.Ordinal));

    [Theory]
    [InlineData("""le="1"} 2""", """le="1"} 5""", "lower count than the previous bucket")]
    [InlineData("_count 4", "_count 3", "does not equal the total count")]
    [InlineData("""{le="+Inf"} 4""", """{le="9"} 4""", "no +Inf bucket")]
    public void Reports_an_inconsistent_histogram(string good, string bad, string expected)
    {
        const string Histogram = "# TYPE a_seconds histogram\n# HELP a_seconds How long it took.\n"
            + "a_seconds_bucket{le=\"1\"} 2\na_seconds_bucket{le=\"+Inf\"} 4\na_seconds_sum 7\na_seconds_count 4\n";
        Assert.Empty(PrometheusMetrics.Parse(Histogram).Problems);
        Assert.Contains(PrometheusMetrics.Parse(Histogram.Replace(good, bad, StringComparison.Ordinal)).Problems, problem => problem.Contains(expected, StringComparison.Ordinal));
    }
}
