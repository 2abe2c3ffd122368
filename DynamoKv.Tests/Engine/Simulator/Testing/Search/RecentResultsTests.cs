using DynamoKv.Engine.Testing.Search;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Tests the bound on the results that one run of a suite keeps.</summary>
public sealed class RecentResultsTests
{
    [Fact]
    public void The_oldest_results_are_dropped_at_the_limit_on_events()
    {
        var result = Pass(world => world.Client("ann").WriteAsync("milk"));
        var results = new RecentResults();

        for (var test = 0; test <= RecentResults.MaxEvents / result.Log.Count; test++)
        {
            results.Add($"t{test}", result);
        }

        Assert.Null(results.Find("t0"));
        Assert.Same(result, results.Find("t1"));
    }
}
