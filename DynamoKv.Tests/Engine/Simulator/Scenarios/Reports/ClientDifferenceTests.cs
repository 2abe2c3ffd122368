using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Reports;

/// <summary>Tests detection of the first client-visible difference between two runs.</summary>
public sealed class ClientDifferenceTests
{
    [Fact]
    public void Stale_read_is_reported_as_the_first_difference()
    {
        var (stale, fresh) = (RunWithReadQuorum("r: 1,"), RunWithReadQuorum("r: 2,"));

        var difference = ClientDifference.Of(stale, fresh)!;

        Assert.Equal("read cart:alice: 'milk'", ClientDifference.Tell(difference.Left));
        Assert.Equal("read cart:alice: failed", ClientDifference.Tell(difference.Right));
        Assert.Equal(difference.Left.Process, difference.Right.Process);
    }

    [Fact]
    public void Timing_and_run_length_do_not_count_as_differences()
    {
        var run = RunWithReadQuorum("r: 2,");
        HistoryRow[] later = [.. run.Rows.Select(row => row with { Invoked = row.Invoked + TimeSpan.FromMilliseconds(3), Returned = row.Returned + TimeSpan.FromMilliseconds(5) })];

        Assert.Null(ClientDifference.Of(run, History.Of(later)));
        Assert.Null(ClientDifference.Of(run, History.Of(run.Rows.SkipLast(1))));
    }

    /// <summary>
    /// Runs a scenario that reads from a replica that missed a write. The read succeeds with R = 1 and fails with R =
    /// 2.
    /// </summary>
    private static History RunWithReadQuorum(string read)
    {
        var file = ScenarioReader.Require(File.ReadAllText(Repository.GetPath("scenarios/stale-read-under-partition.yaml")).Replace("r: 1,", read, StringComparison.Ordinal));
        return ScenarioRunner.RunToEnd(file, file.Seed).History;
    }
}
