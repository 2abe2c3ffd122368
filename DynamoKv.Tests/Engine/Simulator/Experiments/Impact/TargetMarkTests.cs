using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests that a target decides the marks of the cells that it limits.</summary>
public sealed class TargetMarkTests
{
    private static readonly TargetMarks Marks =
        new(new ServiceTarget(Success: 0.9999, P99: TimeSpan.FromMilliseconds(50)), new CellImpact());

    [Theory]
    [InlineData(nameof(Harm.WriteLatency), 1, 5.2, false)]
    [InlineData(nameof(Harm.ReadMedian), 1, 50, false)]
    [InlineData(nameof(Harm.ReadLatency), 60, 60, true)]
    [InlineData(nameof(Harm.FailedWrites), 1, 1, true)]
    [InlineData(nameof(Harm.FailedReads), 0, 0.0002, true)]
    [InlineData(nameof(Harm.FailedReads), 0, 0.0001, false)]
    public void A_cell_is_red_exactly_if_it_is_beyond_the_target(string harm, double usual, double size, bool isRed)
    {
        var without = new ImpactValue(Enum.Parse<Harm>(harm)) { Value = usual };

        var value = Marks.Apply(without with { Value = size, Before = usual, WithoutFaults = without });

        Assert.Equal((isRed, isRed), (value.IsMarked, value.IsRed));
    }

    [Fact]
    public void A_column_without_a_limit_keeps_its_mark()
    {
        var marks = new TargetMarks(new ServiceTarget(Success: 0.5), new CellImpact());

        Assert.True(marks.Apply(new ImpactValue(Harm.StaleReads) { Value = 0.1 }).IsRed);
        Assert.True(marks.Apply(new ImpactValue(Harm.ReadLatency) { Value = 5, Before = 1 }).IsRed);
    }

    [Theory, Slow]
    [InlineData("success: 99%")]
    [InlineData("p99: 1s")]
    public void Writes_that_also_fail_without_the_fault_are_red_and_show_their_baseline(string target)
    {
        var row = ConcludeWithBaseline(
            Cluster("n: 3, r: 1, w: 3"), Crash, "network: { loss: 95% }", "repeat: 2", $"target: {{ {target} }}")
            .Table.Rows[0];

        Assert.True(row[Harm.FailedWrites].IsRed);
        Assert.Equal(
            ["100%", "normally 100%"], new ImpactCell(row, Harm.FailedWrites).Lines.Select(line => line.Text));
    }
}
