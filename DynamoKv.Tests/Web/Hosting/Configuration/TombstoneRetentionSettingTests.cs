using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Hosting.Configuration;

/// <summary>Tests how the retention of deletes depends on the grace period.</summary>
public sealed class TombstoneRetentionSettingTests
{
    [Theory]
    [InlineData(null, null, 72)]
    [InlineData(1, null, 72)]
    [InlineData(2, null, 2)]
    [InlineData(168, null, 168)]
    [InlineData(1, 1, 1)]
    [InlineData(2, 24, 24)]
    public void The_default_applies_only_with_a_grace_period_of_one_hour(int? grace, int? retention, int expected)
    {
        var section = new ReplicationSection { TombstoneGrace = ToHours(grace), TombstoneRetention = ToHours(retention) };

        Assert.Equal(ToHours(expected), section.ApplyTo(ReplicationSection.Defaults).Reaping!.Retention);
    }

    [Fact]
    public void A_retention_below_the_grace_period_is_refused() => Assert.Throws<SettingException>(
        () => new ReplicationSection { TombstoneRetention = TimeSpan.FromMinutes(5) }.ApplyTo(ReplicationSection.Defaults));

    private static TimeSpan? ToHours(int? hours) => hours is { } count ? TimeSpan.FromHours(count) : null;
}
