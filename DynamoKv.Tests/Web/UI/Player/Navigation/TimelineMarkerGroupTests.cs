// Tests how nearby timeline markers are merged into groups.
using DynamoKv.Web.UI.Player.Navigation;

namespace DynamoKv.Tests.UI.Player.Navigation;

public sealed class TimelineMarkerGroupTests
{
    [Fact]
    public void Nearby_markers_are_merged_into_one_group()
    {
        TimelineMarker[] marks = [new(500, 900, "p1: a partition", false), new(110, 110, "a1: stale", true), new(100, 300, "c1: a crash", false)];

        var stops = TimelineMarkerGroup.GroupMarkers(marks, length: 1_000, cursor: 0);

        Assert.Equal([(100, 2), (500, 1)], stops.Select(stop => (stop.FirstEvent, stop.Markers.Length)));
        Assert.Equal("! c1: a crash +1", stops[0].ButtonText);
        Assert.Contains("c1: a crash; a1: stale", stops[0].Description, StringComparison.Ordinal);
        Assert.Equal("p1: a partition: go to event 500", stops[1].Description);
    }

    [Theory]
    [InlineData(105, "B is down +1")]
    [InlineData(150, "D is down")]
    [InlineData(300, "Ended: B is down +1")]
    public void A_group_names_the_fault_in_effect_at_the_cursor(long cursor, string expected)
    {
        TimelineMarker[] marks = [new(100, 110, "B is down", false), new(120, 200, "D is down", false)];

        Assert.Equal(expected, Assert.Single(TimelineMarkerGroup.GroupMarkers(marks, 1_000, cursor)).ButtonText);
    }

    [Fact]
    public void Marker_groups_keep_a_minimum_distance()
    {
        var marks = Enumerable.Range(1, 400).Select(number => new TimelineMarker(number * 7, number * 7, $"a{number}: broken", true)).ToArray();

        var stops = TimelineMarkerGroup.GroupMarkers(marks, length: 2_800, cursor: 0);

        Assert.Equal(400, stops.Sum(stop => stop.Markers.Length));
        Assert.All(stops.Zip(stops.Skip(1)), pair => Assert.True(pair.Second.FirstEvent - pair.First.FirstEvent >= 2_800 * TimelineMarkerGroup.MinSpacing));
        Assert.Contains("and ", stops[0].Description, StringComparison.Ordinal);
        Assert.Contains(" more", stops[0].Description, StringComparison.Ordinal);
    }
}
