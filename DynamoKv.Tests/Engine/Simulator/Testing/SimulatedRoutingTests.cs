using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing;

/// <summary>Tests that the client of a simulated world routes, and that its fetch is none of its requests.</summary>
public sealed class SimulatedRoutingTests
{
    [Fact]
    public void Requests_go_to_replicas_once_every_address_has_answered() => Pass(async world =>
    {
        var ann = world.Client("ann");
        for (var count = 0; count < 10; count++)
        {
            await ann.WriteAsync("milk");
        }

        for (var count = 0; count < 3; count++)
        {
            await ann.ReadAsync();
        }

        var (nodes, replicas) = (world.Attempts.Select(attempt => attempt.Node).ToList(), world.ReplicasOf("k"));
        Assert.Equal(world.Nodes.Order(), nodes[..5].Order());
        Assert.All(nodes[5..10], node => Assert.Equal(replicas[0], node));
        Assert.Equal(replicas.Order(), nodes[10..].Order());
        Assert.Equal(13, world.Run.Channel.RequestCount);
    });

    [Fact]
    public void A_lost_response_hits_the_request_that_starts_the_fetch() => Pass(async world =>
    {
        var ann = world.Client("ann");
        await ann.WriteAsync("milk");
        world.Faults.LoseNextResponse("ann");

        Assert.Equal(WriteOutcome.Unknown, await ann.WriteAsync("eggs"));
    });

    [Fact]
    public void A_fetch_from_a_frozen_node_does_not_hide_a_deadlock()
    {
        var result = WorldRunner.Execute(
            Calm,
            async world =>
            {
                var ann = world.Client("ann");
                await ann.ReadAsync();
                world.Faults.Pause(world.Attempts[0].Node);
                await ann.WriteAsync("milk");
                await new TaskCompletionSource().Task;
            },
            limits: new WorldLimits { EscapeWait = TimeSpan.Zero });

        Assert.Equal(WorldProblemKind.Deadlock, result.Problem?.Kind);
        Assert.Equal(result.Attempts[^1].EndedAt, result.Elapsed);
    }

    [Fact]
    public void A_table_is_stale_after_a_leave_until_the_next_fetch()
    {
        var leaver = "";
        Pass(world => Task.FromResult(leaver = world.ReplicasOf("k")[1]));

        Pass(
            async world =>
            {
                var (ann, before) = (world.Client("ann"), world.ReplicasOf("k"));
                await ReadFromAsync(10);
                await world.DelayAsync(Seconds(30));
                Assert.DoesNotContain(leaver, world.ReplicasOf("k"));
                var added = Assert.Single(world.ReplicasOf("k").Except(before));

                Assert.DoesNotContain(added, await ReadFromAsync(2));
                Assert.Contains(added, await ReadFromAsync(10));

                async Task<string[]> ReadFromAsync(int count)
                {
                    for (var sent = 0; sent < count; sent++)
                    {
                        await ann.ReadAsync();
                    }

                    return [.. world.Attempts.TakeLast(count).Select(attempt => attempt.Node)];
                }
            },
            WithScenario($"until: 60s\nfaults: [ {{ id: out, at: 1s, leave: {{ node: {leaver} }} }} ]"));
    }
}
