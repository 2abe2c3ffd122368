// Checks the plotted statistics against the checker and the stored data.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Projections.Series;

public sealed class RunFactsTests
{
    [Slow]
    [Fact]
    public void Stale_read_detection_matches_the_staleness_checker()
    {
        var stale = 0;
        for (var seed = 1UL; seed <= 12; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(SwarmScenario.Create(seed));
            run.RunUntil(SwarmScenario.End);
            var facts = new RunFacts(VersionMode.Dotted).Add(run.Log);
            var expected = HistoryReader.Read(run.Log).StaleReads.Stale.Select(one => one.Read.Operation).ToHashSet();
            foreach (var fact in facts.Operations.Where(fact => fact.IsStale is not null))
            {
                Assert.True(expected.Contains($"{fact.Operation}") == fact.IsStale, $"seed {seed}, {fact}");
                stale += fact.IsStale == true ? 1 : 0;
            }
        }

        Assert.NotEqual(0, stale);
    }

    [Fact]
    public void Cluster_gauges_match_the_stored_rows_and_hints()
    {
        using var run = SimulationTestHelpers.StartRun(SwarmScenario.Create(3));
        run.RunUntil(SwarmScenario.Calm);
        var snapshot = run.Log.Aggregate(ClusterSnapshot.Before(run.Ring.Members.Select(member => member.Id)), (before, entry) => before.Apply(entry));
        var gauges = ClusterGauges.Of(snapshot, new Placement(run.Ring, null, 0), 3);
        var keys = snapshot.Nodes.Values.SelectMany(node => node.Rows.Keys).Distinct().ToArray();
        Assert.Equal(
            keys.Count(key => run.Ring.PreferenceListOf(key, 3).Select(node => snapshot.Nodes[node].Rows.GetValueOrDefault(key)?.Digest ?? 0).Distinct().Count() > 1),
            gauges.Divergent);
        Assert.Equal(keys.Count(key => snapshot.Nodes.Values.Any(node => node.Rows.GetValueOrDefault(key)?.Count > 1)), gauges.WithSiblings);
        Assert.Equal(snapshot.Nodes.Values.Sum(node => node.HintCount), gauges.Hints);
    }
}
