using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests the ways to write a time with a zone.</summary>
public sealed class ZonedTimeTests
{
    [Theory]
    [InlineData("2027-01-04T09:10Z")]
    [InlineData("2027-01-04t09:10:00,0z")]
    [InlineData("2027-01-04 09:10:00 UTC")]
    [InlineData("2027-01-04 09:10 gmt")]
    [InlineData("2027-01-04T10:10:00+01")]
    [InlineData("2027-01-04 14:40:00 UTC+5:30")]
    [InlineData("2027-01-04 04:10:00 GMT-0500")]
    [InlineData("2027-01-04 10:10:00 +0100 CET")]
    [InlineData("2027-01-04T10:10+01:00[Europe/Berlin]")]
    [InlineData("2027-01-04 10:10 Europe/Berlin")]
    public void Accepts_each_unambiguous_zone(string text) =>
        Assert.Equal("2027-01-04T09:10:00Z", UtcTimeText.Exact(ZonedTime.Parse(text, "--time")));

    [Theory]
    [InlineData("2027-01-04 09:10")]
    [InlineData("2027-01-04 09:10 CST")]
    [InlineData("2027-01-04 09:10 PM")]
    [InlineData("2027-01-04 09:10 +15:00")]
    [InlineData("2027-10-31 02:30 Europe/Berlin")]
    [InlineData("2027-01-04 09:10 Europe/Nowhere")]
    [InlineData("1969-12-31 09:10Z")]
    [InlineData("04.01.2027 09:10 UTC")]
    public void Refuses_a_time_that_could_be_misread(string text) =>
        Assert.Throws<SettingException>(() => ZonedTime.Parse(text, "--time"));

    [Fact]
    public void Advises_an_offset_for_a_zone_that_cannot_be_resolved() => Assert.Contains(
        "Use an offset",
        Assert.Throws<SettingException>(() => ZonedTime.Parse("2027-01-04 09:10 Europe/Nowhere", "--time")).Message,
        StringComparison.Ordinal);
}
