// Tests the available playback speeds and their labels.
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Tests.UI.Player.Runs;

public sealed class PlaybackSpeedsTests
{
    [Theory]
    [InlineData(1, 3)]
    [InlineData(0.5, 1)]
    [InlineData(100, 1_000)]
    [InlineData(1_000, 1_000_000)]
    [InlineData(1_000_000, 1_000_000)]
    public void Faster_returns_the_next_higher_speed(double speed, double expected) =>
        Assert.Equal(expected, PlaybackSpeeds.GetNextFaster(speed));

    [Theory]
    [InlineData(1, 0.25)]
    [InlineData(0.5, 0.25)]
    [InlineData(0.001, 0.001)]
    public void Slower_returns_the_next_lower_speed(double speed, double expected) =>
        Assert.Equal(expected, PlaybackSpeeds.GetNextSlower(speed));

    [Theory]
    [InlineData(0.25, "1/4×")]
    [InlineData(0.001, "1/1000×")]
    [InlineData(0.03, "1/33×")]
    [InlineData(0.8, "0.8×")]
    [InlineData(0.0125, "1/80×")]
    [InlineData(0.7, "0.7×")]
    [InlineData(3, "3×")]
    [InlineData(1_000, "1000×")]
    [InlineData(1_000_000, "max")]
    public void A_speed_is_formatted_as_a_fraction_when_possible(double speed, string expected) =>
        Assert.Equal(expected, PlaybackSpeeds.Format(speed));
}
