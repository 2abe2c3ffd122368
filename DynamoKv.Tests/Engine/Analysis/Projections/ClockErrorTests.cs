using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Projections;

/// <summary>Compares the reported error of a clock with the timestamps that the clock assigns.</summary>
public sealed class ClockErrorTests
{
    [Theory]
    [InlineData("")]
    [InlineData("{ id: a, at: 2s, clock: { node: A, offset: -4s } }")]
    [InlineData("{ id: a, at: 2s, clock: { node: A, offset: 3s, drift_ppm: -20000 } }")]
    [InlineData("{ id: a, at: 2s, for: 2s, clock: { node: A, offset: 3s } }")]
    [InlineData("{ id: a, at: 1s, clock: { node: A, offset: 2s } }, "
        + "{ id: b, at: 4s, clock: { node: A, offset: -5s } }")]
    [InlineData("{ id: a, at: 2s, clock: { node: A, offset: -6s } }, "
        + "{ id: b, at: 3s, for: 100ms, crash: { node: A } }")]
    public void The_error_is_the_difference_between_a_timestamp_and_the_time_of_the_write(string faults)
    {
        var puts = Enumerable.Range(0, 10).Select(second => FormattableString.Invariant(
            $"{{ at: {second}500ms, id: p{second}, client: ann, via: A, put: {{ key: k{second}, value: v }} }}"));
        var file = ScenarioReader.Require($$"""
            dynamokv: 1
            name: clocks
            until: 1m
            cluster: { nodes: 3, coordinator: any_replica, gossip: off, anti_entropy: off }
            faults: [ {{faults}} ]
            workload: { script: [ {{string.Join(", ", puts)}} ] }
            """);
        using var runner = new ScenarioRunner(file, file.Seed, new MemoryStoreFactory());
        runner.Run.RunUntil(Instant.After(TimeSpan.FromSeconds(11)));
        var node = new NodeId("A");
        var snapshot = ClusterSnapshot.Before(LessonMoment.Of(runner, 0).Snapshot.Nodes.Keys);
        var writes = 0;

        foreach (var entry in runner.Run.Log)
        {
            snapshot = snapshot.Apply(entry);
            if (entry.Node == node && entry.What is TraceEvent.VersionsStored stored)
            {
                var actual = stored.Versions.Siblings[0].WrittenAt - entry.At;
                var reported = ClockError.Find(node, snapshot)?.Offset ?? TimeSpan.Zero;
                Assert.Equal(actual.TotalMilliseconds, reported.TotalMilliseconds, tolerance: 0.01);
                writes++;
            }
        }

        Assert.Equal(10, writes);
    }
}
