// Tests how the pointer and the keyboard move the cursor of a stack of charts.
using DynamoKv.Web.UI.Shared.Charts;
using DynamoKv.Web.UI.Shared.Drawings;

namespace DynamoKv.Tests.UI.Shared.Charts;

public sealed class ChartCursorTests
{
    private static readonly Extent Area = new(100, 100);

    private readonly ChartCursor _cursor = new();

    public ChartCursorTests() => _cursor.Show(ChartLayout.Of(
    [
        TestPlots.Create("%", [100, 100, 100], [10, null, 20]), TestPlots.Create("ms"),
        TestPlots.Create("ms", [1, 2, 3]),
    ]));

    [Fact]
    public void The_pointer_snaps_to_the_nearest_line_and_reports_only_changes()
    {
        var changes = 0;
        _cursor.Changed += () => changes++;

        _cursor.PointAt(0, new Point(13, 70), Area, isClick: false);
        _cursor.PointAt(0, new Point(14, 72), Area, isClick: false);

        Assert.Equal((new ChartPoint(0, 1, 2, 20), 1), (_cursor.Selected, changes));
    }

    [Fact]
    public void A_click_pins_the_cursor_until_the_same_point_is_clicked_again()
    {
        _cursor.PointAt(0, new Point(10, 0), Area, isClick: true);
        _cursor.PointAt(2, new Point(0, 0), Area, isClick: false);
        _cursor.Leave();
        Assert.Equal(new ChartPoint(0, 0, 1, 100), _cursor.Selected);

        _cursor.PointAt(0, new Point(10, 0), Area, isClick: true);
        _cursor.Leave();
        Assert.Null(_cursor.Selected);
    }

    [Theory]
    [InlineData("ArrowRight ArrowRight", 0, 0, 1)]
    [InlineData("Home ArrowLeft ArrowUp", 0, 0, 0)]
    [InlineData("Home ArrowDown ArrowRight", 0, 1, 2)]
    [InlineData("Home End ArrowDown ArrowDown ArrowDown", 2, 0, 2)]
    public void Keys_skip_gaps_and_empty_charts_and_stop_at_the_ends(string keys, int chart, int line, double x)
    {
        Array.ForEach(keys.Split(' '), _cursor.Press);

        Assert.Equal((chart, line, x), (_cursor.ActiveChart, _cursor.Selected!.Value.Line, _cursor.Selected.Value.X));
    }

    [Fact]
    public void The_cursor_takes_the_new_value_of_its_point_and_closes_when_its_line_is_gone()
    {
        _cursor.PointAt(0, new Point(20, 80), Area, isClick: true);

        _cursor.Show(ChartLayout.Of([TestPlots.Create("%", [90, 90, 90], [30, 40, 50])]));
        Assert.Equal((new ChartPoint(0, 1, 2, 50), true), (_cursor.Selected, _cursor.IsPinned));

        _cursor.Show(ChartLayout.Of([TestPlots.Create("%", [90])]));
        Assert.Equal((null, false), (_cursor.Selected, _cursor.IsPinned));
    }
}
