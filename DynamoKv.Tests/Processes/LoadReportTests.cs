// What is said of a load on real processes.
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Tests.Processes;

public sealed class LoadReportTests
{
    [Theory]
    [InlineData(154_483, 55, "(99.9 % available)")]
    [InlineData(154_483, 0, "(100.0 % available)")]
    public void Only_a_load_without_a_failure_is_called_wholly_available(int answered, int unsettled, string words) =>
        Assert.Contains(words, new LoadReport(answered, unsettled, 0, 0, TimeSpan.Zero, []).ToString(), StringComparison.Ordinal);
}
