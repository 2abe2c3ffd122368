using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

/// <summary>Tests how operation rates are computed from each member's counters.</summary>
public sealed class OperationRateTrackerTests
{
    private readonly OperationRateTracker _tracker = new();

    [Fact]
    public void A_burst_affects_the_rate_for_ten_seconds()
    {
        RecordSamples(from: 0, until: 10, second => second < 5 ? 70 : 5_070);
        Assert.Equal(new OperationRates(TimeSpan.FromSeconds(10), Gets: 10, Puts: 5_000, Deletes: 0, Errors: 10), _tracker.GetRates(AtSecond(10)));

        RecordSamples(from: 11, until: 15, _ => 5_070);
        Assert.Equal(new OperationRates(TimeSpan.FromSeconds(10), Gets: 10, Puts: 0, Deletes: 0, Errors: 10), _tracker.GetRates(AtSecond(15)));
    }

    [Fact]
    public void Rates_exclude_operations_from_a_period_without_polling()
    {
        RecordSamples(from: 0, until: 3, _ => 0);
        RecordSamples(from: 60, until: 60, _ => 9_000);
        Assert.Null(_tracker.GetRates(AtSecond(60)));

        RecordSamples(from: 61, until: 62, _ => 9_004);
        Assert.Equal(2, _tracker.GetRates(AtSecond(62)) is { } rates ? rates.ToPerSecond(rates.Puts) : 0);
    }

    [Fact]
    public void Counter_reset_does_not_reduce_the_rate()
    {
        RecordSamples(from: 0, until: 2, second => 100 + second);
        _tracker.ResetMember(N1);
        RecordSamples(from: 3, until: 4, second => second);

        Assert.Equal(3, _tracker.GetRates(AtSecond(4))!.Puts);
    }

    [Fact]
    public void Rates_are_unavailable_while_a_member_reports_no_counters()
    {
        RecordSamples(from: 0, until: 5, second => second);
        _tracker.RecordCounts(N3, AtSecond(5), null);

        Assert.Null(_tracker.GetRates(AtSecond(5)));
    }

    private static Instant AtSecond(int second) => Instant.After(TimeSpan.FromSeconds(second));

    // Records one sample per second: n1 reports the given put total, and n2 reports one failed get per second.
    private void RecordSamples(int from, int until, Func<int, long> puts)
    {
        for (var second = from; second <= until; second++)
        {
            _tracker.RecordCounts(N1, AtSecond(second), new ClientRequestCounts(0, puts(second), 0, 0));
            _tracker.RecordCounts(N2, AtSecond(second), new ClientRequestCounts(second, 0, 0, second));
        }
    }
}
