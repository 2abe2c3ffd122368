using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Hosting.Configuration;

/// <summary>Tests how the retention of deletes depends on the grace period.</summary>
public sealed class TombstoneRetentionSettingTests
{
    [Theory]
    [InlineData(null, null, 72)]
    [InlineData(1.0, null, 72)]
    [InlineData(0.5, null, 0.5)]
    [InlineData(1.01, null, 72)]
    [InlineData(2.0, null, 72)]
    [InlineData(71.0, null, 72)]
    [InlineData(168.0, null, 168)]
    [InlineData(1.0, 1.0, 1)]
    [InlineData(2.0, 24.0, 24)]
    public void Only_a_grace_period_below_one_hour_shortens_the_default(
        double? grace, double? retention, double expected)
    {
        var section = new ReplicationSection { TombstoneGrace = ToHours(grace), TombstoneRetention = ToHours(retention) };

        Assert.Equal(ToHours(expected), section.ApplyTo(ReplicationSection.Defaults).Reaping!.Retention);
    }

    [Fact]
    public void A_retention_below_the_grace_period_is_refused() => Assert.Throws<SettingException>(
        () => new ReplicationSection { TombstoneRetention = TimeSpan.FromMinutes(5) }.ApplyTo(ReplicationSection.Defaults));

    private static TimeSpan? ToHours(double? hours) => hours is { } count ? TimeSpan.FromHours(count) : null;
}
