using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Tests.Api.ImportExport;

/// <summary>Tests an export that is too disordered for the counter to remember every unmatched line.</summary>
public sealed class ExportLineCounterTests
{
    [Fact]
    public void A_gap_is_detected_until_the_last_missing_line_arrives()
    {
        const int Count = 120_000;
        var counter = new ExportLineCounter();

        foreach (var number in Enumerable.Range(1, Count).Where(one => one != 6).OrderBy(one => one % 2))
        {
            Add(number);
        }

        Assert.Equal("The export file is incomplete: lines are missing.", counter.DescribeGap("file"));
        Add(6);
        Assert.Null(counter.DescribeGap("file"));

        void Add(int number) => counter.Add(new ImportLine(Key.Of("k"), [])
        {
            Context = new ExportPosition(number, IsLast: number == Count).ToContext(VectorClock.Empty),
        });
    }
}
