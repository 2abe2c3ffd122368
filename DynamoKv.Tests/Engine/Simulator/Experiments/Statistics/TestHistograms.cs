using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Statistics;

/// <summary>Builds latency histograms in the way that a run records them.</summary>
internal static class TestHistograms
{
    public static TimeCounts Create(IEnumerable<TimeSpan> times) => TimeCounts.FromNumbers(
        TimeCounts.CountSorted([.. times.Select(time => time.Ticks / TimeSpan.TicksPerMicrosecond).Order()]));
}
