// Tests the time provider that injects wall clock offset and drift.
using DynamoKv.Web.Hosting.Chaos;

namespace DynamoKv.Tests.Hosting.Chaos;

public sealed class ChaosTimeProviderTests
{
    private readonly AdjustableTimeProvider _realTime = new();

    [Fact]
    public void Matches_the_real_clock_when_no_fault_is_active()
    {
        var time = new ChaosTimeProvider(_realTime);
        _realTime.Advance(TimeSpan.FromSeconds(3));

        Assert.Equal((_realTime.GetUtcNow(), _realTime.GetTimestamp(), _realTime.TimestampFrequency), (time.GetUtcNow(), time.GetTimestamp(), time.TimestampFrequency));
    }

    [Fact]
    public void Clock_faults_accumulate_until_they_are_healed()
    {
        var time = new ChaosTimeProvider(_realTime);
        var healFirst = time.AddSkew(TimeSpan.FromSeconds(-5), 0);
        var healSecond = time.AddSkew(TimeSpan.FromHours(1), 1_000);
        _realTime.Advance(TimeSpan.FromSeconds(10));

        Assert.Equal(_realTime.GetUtcNow() + TimeSpan.FromMilliseconds(3_595_010), time.GetUtcNow());
        healFirst();
        Assert.Equal(_realTime.GetUtcNow() + TimeSpan.FromMilliseconds(3_600_010), time.GetUtcNow());
        healSecond();
        Assert.Equal(_realTime.GetUtcNow(), time.GetUtcNow());
    }
}
