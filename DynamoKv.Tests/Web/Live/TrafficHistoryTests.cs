// Tests how members' counters become the samples and charts of the cluster dashboard.
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Cluster;

namespace DynamoKv.Tests.Live;

public sealed class TrafficHistoryTests
{
    private readonly TrafficHistory _history = new();

    private TrafficSample Latest => _history.Samples[^1];

    [Fact]
    public void Rates_and_hints_are_summed_over_the_members()
    {
        Record(0, Counters(0, gets: 100), Counters(0));
        Record(2, Counters(2, gets: 120, hints: 3), Counters(2, gets: 4, puts: 6, errors: 2, hints: 4));

        Assert.Equal(
            new TrafficSample(At(2))
            {
                ReadsPerSecond = 12,
                WritesPerSecond = 3,
                ErrorsPerSecond = 1,
                PendingHints = 7
            },
            Latest);
    }

    [Fact]
    public void Percentiles_cover_the_intervals_requests_on_all_members()
    {
        var (fast, slow) = (new LatencyHistogram(), new LatencyHistogram());
        RecordLatencies(slow, count: 500, milliseconds: 5_000);
        Record(0, Counters(0, latencies: fast), Counters(0, latencies: slow));
        RecordLatencies(fast, count: 94, milliseconds: 3);
        RecordLatencies(slow, count: 4, milliseconds: 50);
        RecordLatencies(slow, count: 2, milliseconds: 700);

        Record(2, Counters(2, latencies: fast), Counters(2, latencies: slow));

        Assert.InRange(Latest.P50Milliseconds!.Value, 3, 3 * 1.091);
        Assert.InRange(Latest.P95Milliseconds!.Value, 50, 50 * 1.091);
        Assert.InRange(Latest.P99Milliseconds!.Value, 700, 700 * 1.091);
    }

    [Fact]
    public void A_period_without_polls_is_a_gap_in_the_chart()
    {
        foreach (var second in (int[])[0, 2, 60, 62])
        {
            Record(second, Counters(second, gets: second * 5));
        }

        var reads = new TrafficPlots(_history.Samples).Requests.Lines[0];

        Assert.Equal([(-60.0, 5.0), (0.0, 5.0)], reads.Points);
        Assert.Equal([-2.0], reads.Unknown);
    }

    [Fact]
    public void A_silent_or_restarted_member_is_left_out_and_the_period_is_marked()
    {
        Record(0, Counters(0), Counters(0, gets: 900));
        Record(2, Counters(2, gets: 2), Counters(2) with { StartedAt = At(1) });
        Record(4, Counters(4, gets: 4), Counters(2) with { StartedAt = At(1) });
        Record(6, Counters(6, gets: 6), null);

        var plots = new TrafficPlots(_history.Samples);
        var band = Assert.Single(plots.FindBands([]));

        Assert.Equal([1.0, 1.0, 1.0], plots.Requests.Lines[0].Points.Select(point => point.Y));
        Assert.Equal((-6.0, 0.0), (band.From, band.Until));
    }

    [Fact]
    public void A_member_without_latencies_makes_the_sample_partial()
    {
        Record(0, Counters(0) with { Latencies = null });
        Record(2, Counters(2, gets: 2) with { Latencies = null });

        Assert.True(Latest is { IsPartial: true, ReadsPerSecond: 1, P50Milliseconds: null });
    }

    [Fact]
    public void Frequent_polls_keep_only_five_minutes_of_samples()
    {
        for (var second = 0; second <= 1_000; second++)
        {
            Record(second, Counters(second));
        }

        Assert.Equal((151, At(700)), (_history.Samples.Count, _history.Samples[0].At));
    }

    private void Record(int second, params MemberCounters?[] members) => _history.Record(
        At(second), members.Index().ToDictionary(member => new NodeId($"n{member.Index}"), member => member.Item));

    private static Instant At(int second) => Instant.After(TimeSpan.FromSeconds(second));

    private static MemberCounters Counters(
        int second, long gets = 0, long puts = 0, long errors = 0, long hints = 0,
            LatencyHistogram? latencies = null) =>
        new(At(second), Instant.Zero, new(gets, puts, 0, errors), (latencies ?? new()).GetCounts(), hints);

    private static void RecordLatencies(LatencyHistogram histogram, int count, double milliseconds)
    {
        for (var index = 0; index < count; index++)
        {
            histogram.Record(TimeSpan.FromMilliseconds(milliseconds));
        }
    }
}
