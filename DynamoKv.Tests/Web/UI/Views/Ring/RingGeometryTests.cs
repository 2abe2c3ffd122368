// Tests the coordinates of elements on the ring.
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class RingGeometryTests
{
    [Theory]
    [InlineData(0u, 270, 30)]
    [InlineData(0x40000000u, 510, 270)]
    [InlineData(0x80000000u, 270, 510)]
    [InlineData(0xC0000000u, 30, 270)]
    public void Positions_increase_clockwise_from_the_top(uint position, double x, double y)
    {
        var place = RingGeometry.Center.Orbit(RingGeometry.ToTurns(new RingPosition(position)), 240);
        Assert.Equal(x, place.X, 3);
        Assert.Equal(y, place.Y, 3);
    }

    [Fact]
    public void A_long_arc_has_two_segments_and_a_short_arc_has_one()
    {
        Assert.Equal("M504 270A234 234 0 0 1 270 504", RingGeometry.BuildArcPath(0.25, 0.25, RingGeometry.BandRadius));
        Assert.Equal("M504 270A234 234 0 0 1 270 504A234 234 0 0 1 36 270", RingGeometry.BuildArcPath(0.25, 0.5, RingGeometry.BandRadius));
    }
}
