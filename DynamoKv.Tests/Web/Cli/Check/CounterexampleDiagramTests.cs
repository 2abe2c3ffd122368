using DynamoKv.Web.Cli.Check;
using static DynamoKv.Tests.Checking.Histories.Recorded.RecordedHistoryHelpers;

namespace DynamoKv.Tests.Cli.Check;

/// <summary>Tests the diagram in the report of the 'check' command.</summary>
public sealed class CounterexampleDiagramTests
{
    [Fact]
    public void The_diagram_draws_ordered_operations_with_equal_times_side_by_side()
    {
        var rows = ParseRows("a,put,x,1,0,0,ok; a,get,x,,0,0,ok").History.Rows;

        var circles = new CounterexampleDiagram(rows, rows).ToSvg().Split("<circle cx=\"").Skip(1);

        Assert.Equal(2, circles.Select(circle => circle.Split('"')[0]).Distinct().Count());
    }
}
