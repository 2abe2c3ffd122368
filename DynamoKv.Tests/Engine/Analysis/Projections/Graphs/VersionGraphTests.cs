// Checks the version graph against a naive implementation and figure 3 of the Dynamo paper.
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Projections.Graphs;

public sealed class VersionGraphTests
{
    [Slow]
    [Fact]
    public void Version_graph_matches_the_naive_implementation_in_randomized_runs()
    {
        var (lost, siblings, tombstones) = (0, 0, 0);
        for (var seed = 1UL; seed <= 5; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(SwarmScenario.Create(seed));
            run.RunUntil(SwarmScenario.End);
            var random = new DeterministicRandom(seed).Stream("moments");
            var keys = run.GetEvents<TraceEvent.VersionsStored>().Select(stored => stored.Key).Distinct().ToArray();
            foreach (var cursor in Enumerable.Range(0, 40).Select(_ => random.NextInt32(run.Log.Count + 1)).Order())
            {
                var graph = AssertMatchesNaiveGraph(run, cursor, keys[random.NextInt32(keys.Length)], seed);
                lost += graph.Lost.Count();
                siblings += graph.Current.Count() > 1 ? 1 : 0;
                tombstones += graph.Versions.Count(version => version.Written.Version.IsTombstone);
            }
        }

        Assert.True(lost > 0 && siblings > 0 && tombstones > 0, $"The runs did not cover every case: {lost} lost, {siblings} siblings, {tombstones} tombstones.");
    }

    [Fact]
    public void Version_graph_reproduces_figure_3_of_the_Dynamo_paper()
    {
        using var example = new DynamoFigureThreeRun();
        var graph = example.Graph;
        Assert.Equal(
            ["[(Sx,1)]", "[(Sx,2)]", "[(Sx,2),(Sy,1)]", "[(Sx,2),(Sz,1)]", "[(Sx,3),(Sy,1),(Sz,1)]"],
            graph.Versions.Select(version => version.Written.Version.Clock.ToString()));
        Assert.Equal(
            ["", "1", "2", "2", "3 4"],
            graph.Versions.Select(version => string.Join(' ', version.Parents.Select(parent => graph.Find(parent)!.Written.Ordinal))));
        Assert.Equal([5], graph.Current.Select(version => version.Written.Ordinal));
        Assert.Equal([3], graph.Lost.Select(version => version.Written.Ordinal));
    }

    [Fact]
    public void Clock_comparison_reports_the_causal_order()
    {
        using var example = new DynamoFigureThreeRun();
        var versions = example.Graph.Versions.Select(version => version.Written).ToArray();
        var side = ClockComparison.Of(versions[2], versions[3]);
        Assert.Equal([new ClockRow("Sx", 2, 2), new ClockRow("Sy", 1, 0), new ClockRow("Sz", 0, 1)], side.Rows);
        Assert.Equal(ClockRelation.Concurrent, side.ByWrite);
        Assert.Equal(ClockRelation.Before, ClockComparison.Of(versions[1], versions[3]).ByWrite);
        Assert.Equal(ClockRelation.After, ClockComparison.Of(versions[4], versions[3]).ByWrite);
        Assert.Equal(ClockRelation.Equal, ClockComparison.Of(versions[4], versions[4]).ByWrite);
        Assert.False(side.IsMisleading);
    }

    [Fact]
    public void Concurrent_writes_through_one_node_appear_ordered_by_their_vector_clocks()
    {
        var node = new VersionActor(new NodeId("A"), 1);
        var (one, two) = (CreateVersion(node, 1), CreateVersion(node, 2));
        var comparison = ClockComparison.Of(one, two);
        Assert.Equal((ClockRelation.Before, ClockRelation.Concurrent), (comparison.ByClock, comparison.ByWrite));
        Assert.True(comparison.IsMisleading);
    }

    [Fact]
    public void Version_graph_identifies_the_winner_under_last_write_wins()
    {
        var rules = VersionRules.For(VersionMode.LastWriteWins);
        using var example = new DynamoFigureThreeRun();
        var siblings = example.Graph.Versions.Where(version => version.Written.Ordinal is 3 or 4).Select(version => version.Written.Version).ToArray();
        var survivor = rules.Merge(SiblingSet.Of([siblings[0]]), SiblingSet.Of([siblings[1]])).Siblings.Single();
        Assert.Equal(example.Graph.Lost.Single().LostTo, survivor.Dot);
    }

    [Fact]
    public void Under_last_write_wins_a_version_is_not_lost_to_an_indirect_descendant()
    {
        var first = CreateVersion(new VersionActor(new NodeId("A"), 1), 1);
        var second = CreateVersion(new VersionActor(new NodeId("B"), 1), 2) with { Seen = first.Version.Clock };
        var blind = CreateVersion(new VersionActor(new NodeId("C"), 1), 3);
        var third = blind with { Seen = second.Version.Clock };

        Assert.Null(VersionGraph.FindOverwritingWrite(first, [first, second, third], VersionMode.LastWriteWins));
        Assert.Equal(blind.Dot, VersionGraph.FindOverwritingWrite(first, [first, second, blind], VersionMode.LastWriteWins));
    }

    private static WrittenVersion CreateVersion(VersionActor actor, long counter) => new(
        (int)counter, new Sibling(new Dot(actor, counter), VectorClock.Empty, WriteContent.Text("x").Value, WriteContent.TextContentType, Instant.Zero, false), counter);

    private static VersionGraph AssertMatchesNaiveGraph(SimulationRun run, int cursor, Key key, ulong seed)
    {
        var log = run.Log.Take(cursor).ToArray();
        var snapshot = log.Aggregate(ClusterSnapshot.Before(run.Ring.Members.Select(member => member.Id)), (before, entry) => before.Apply(entry));
        var history = log.Aggregate(new VersionHistory(key), (before, entry) => before.Apply(entry));
        Assert.Equal(history.Versions, new VersionHistory(key).Apply(log).Versions);
        var graph = VersionGraph.Of(history, snapshot, VersionMode.Dotted);
        var where = $"seed {seed}, event {cursor}, key {key}";
        Assert.True(NaiveVersionGraph.GetWrites(log, key).SequenceEqual(history.Versions.Select(version => (version.Dot, version.EventNumber))), where);
        Assert.True(NaiveVersionGraph.GetCurrentVersions(snapshot, key).SequenceEqual(graph.Current.Select(version => version.Written.Dot).Order()), where);
        WrittenVersion[] all = [.. graph.Versions.Select(version => version.Written)];
        foreach (var version in graph.Versions)
        {
            Assert.True(NaiveVersionGraph.GetParents(version.Written, all).SequenceEqual(version.Parents.Order()), $"{where}, parents of {version.Written.Dot}");
            Assert.True(
                NaiveVersionGraph.GetHolders(snapshot, key, version.Written.Dot)
                    .SequenceEqual(version.Holders.Select(holder => $"{holder.Node} {holder.Place} {holder.Target}")),
                $"{where}, holders of {version.Written.Dot}");
            Assert.True(NaiveVersionGraph.FindLastWriteWinner(version.Written, all) == version.LostTo, $"{where}, {version.Written.Dot} lost");
        }

        return graph;
    }
}
