// Tests the summary that is printed after a load test on a real cluster.
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Tests.Processes;

public sealed class ClusterWorkloadReportTests
{
    [Theory]
    [InlineData(154_483, 55, "(99.9 % available)")]
    [InlineData(154_483, 0, "(100.0 % available)")]
    public void Reports_100_percent_availability_only_when_no_request_failed(int succeeded, int failed, string expectedText) =>
        Assert.Contains(expectedText, new ClusterWorkloadReport(succeeded, failed, 0, 0, TimeSpan.Zero, []).ToString(), StringComparison.Ordinal);
}
