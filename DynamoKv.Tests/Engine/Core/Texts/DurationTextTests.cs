namespace DynamoKv.Tests.Texts;

/// <summary>Tests the unit and the precision of displayed durations.</summary>
public sealed class DurationTextTests
{
    [Theory]
    [InlineData(-2_000_000, "-2 s", "0 µs", "0 s")]
    [InlineData(0, "0 s", "0 µs", "0 s")]
    [InlineData(250, "0.25 ms", "250 µs", "0 s")]
    [InlineData(2_540, "2.54 ms", "2.5 ms", "0 s")]
    [InlineData(90_123_000, "90.123 s", "90.12 s", "90 s")]
    [InlineData(130_000_000, "130 s", "2 min", "2 min")]
    [InlineData(600_000_000, "10 min", "10 min", "10 min")]
    [InlineData(259_200_000_000, "72 h", "3 days", "3 days")]
    public void Formats_a_duration_in_each_precision(long microseconds, string exact, string rounded, string coarse)
    {
        var time = TimeSpan.FromMicroseconds(microseconds);

        Assert.Equal(
            (exact, rounded, coarse), (DurationText.Exact(time), DurationText.Rounded(time), DurationText.Coarse(time)));
    }
}
