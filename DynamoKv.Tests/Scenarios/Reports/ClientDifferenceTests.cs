using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Architecture;

namespace DynamoKv.Tests.Scenarios.Reports;

/// <summary>What clients of two runs can tell apart.</summary>
public sealed class ClientDifferenceTests
{
    [Fact]
    public void A_read_that_misses_a_write_is_the_first_difference_whatever_the_nodes_do_before()
    {
        var (stale, fresh) = (Run("r: 1,"), Run("r: 2,"));

        var difference = ClientDifference.Of(stale, fresh)!;

        Assert.Equal("read cart:alice: 'milk'", ClientDifference.Tell(difference.Left));
        Assert.Equal("read cart:alice: failed", ClientDifference.Tell(difference.Right));
        Assert.Equal(difference.Left.Process, difference.Right.Process);
    }

    [Fact]
    public void Other_times_and_a_longer_run_are_no_difference()
    {
        var run = Run("r: 2,");
        HistoryRow[] later = [.. run.Rows.Select(row => row with { Invoked = row.Invoked + TimeSpan.FromMilliseconds(3), Returned = row.Returned + TimeSpan.FromMilliseconds(5) })];

        Assert.Null(ClientDifference.Of(run, History.Of(later)));
        Assert.Null(ClientDifference.Of(run, History.Of(run.Rows.SkipLast(1))));
    }

    /// <summary>A read at a replica that missed a write: with R = 1 it answers, with R = 2 it can't.</summary>
    private static History Run(string read)
    {
        var file = ScenarioReader.Require(File.ReadAllText(Repository.PathOf("scenarios/stale-read-under-partition.yaml")).Replace("r: 1,", read, StringComparison.Ordinal));
        return ScenarioRunner.RunToEnd(file, file.Seed).History;
    }
}
