namespace DynamoKv.Tests.Texts;

/// <summary>Tests the units of data rates.</summary>
public sealed class ByteRateTextTests
{
    [Theory]
    [InlineData("16Mbit/s", 2_000_000, "16Mbit/s")]
    [InlineData("2 MB/s", 2_000_000, "16Mbit/s")]
    [InlineData("1.5Gbit/s", 187_500_000, "1.5Gbit/s")]
    [InlineData("1MiB/s", 1_048_576, "8.388608Mbit/s")]
    [InlineData("1001B/s", 1_001, "8.008kbit/s")]
    public void A_rate_survives_formatting(string text, long expected, string formatted)
    {
        Assert.True(ByteRateText.TryParse(text, out var rate));
        Assert.Equal((expected, formatted), (rate, ByteRateText.Format(rate)));
        Assert.True(ByteRateText.TryParse(formatted, out var again));
        Assert.Equal(rate, again);
    }

    [Theory]
    [InlineData("")]
    [InlineData("2000000")]
    [InlineData("16Mb/s")]
    [InlineData("16mb/s")]
    [InlineData("16Mbps")]
    [InlineData("2MB")]
    [InlineData("0MB/s")]
    [InlineData("-1MB/s")]
    [InlineData("1,5MB/s")]
    [InlineData("1.2.3MB/s")]
    [InlineData("7kbit/s")]
    [InlineData("99999999999999999999999999GB/s")]
    public void An_ambiguous_or_impossible_rate_is_refused(string text) =>
        Assert.False(ByteRateText.TryParse(text, out _));
}
