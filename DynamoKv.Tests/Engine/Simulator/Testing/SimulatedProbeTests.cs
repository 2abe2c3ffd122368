using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing;

/// <summary>Tests that the client of a simulated world probes, and that a probe is none of its requests.</summary>
public sealed class SimulatedProbeTests
{
    [Theory]
    [InlineData("pause")]
    [InlineData("crash")]
    [InlineData("isolate")]
    [InlineData("disconnect")]
    [InlineData("slow")]
    public void A_bad_node_gets_one_request_and_no_other_until_the_fault_ends(string fault) => Pass(async world =>
    {
        var ann = world.Client("ann", options => options.AttemptTimeout = Seconds(3));
        var (node, faults) = (world.ReplicasOf("k")[0], world.Faults);
        (Action Start, Action End) steps = fault switch
        {
            "pause" => (() => faults.Pause(node), () => faults.Resume(node)),
            "crash" => (() => faults.Crash(node), () => faults.Restart(node)),
            "isolate" => (() => faults.Partition([node], world.Nodes.Except([node])), faults.Heal),
            "disconnect" => (() => faults.Disconnect("ann", node), faults.Heal),
            _ => (() => faults.Slow(node, Seconds(4)), () => faults.EndSlow(node)),
        };

        steps.Start();
        await ReadUntilAsync(world, ann, 25);
        Assert.Single(world.Attempts, attempt => attempt.Node == node);
        steps.End();
        await ReadUntilAsync(world, ann, 37);

        Assert.Contains(world.Attempts.TakeLast(6), attempt => attempt.Node == node);
        Assert.Equal(world.Attempts.Count, world.Run.Channel.RequestCount);
    });

    [Fact]
    public void A_probe_of_a_frozen_node_does_not_hide_a_deadlock()
    {
        var result = WorldRunner.Execute(
            Calm,
            async world =>
            {
                world.Faults.Pause(world.ReplicasOf("k")[0]);
                await ReadUntilAsync(world, world.Client("ann"), 20);
                await new TaskCompletionSource().Task;
            },
            limits: new WorldLimits { EscapeWait = TimeSpan.Zero });

        Assert.Equal(WorldProblemKind.Deadlock, result.Problem?.Kind);
        Assert.Equal(result.Attempts[^1].EndedAt, result.Elapsed);
    }

    private static async Task ReadUntilAsync(SimulatedWorld world, IDynamoKvClient client, int second)
    {
        while (world.Elapsed < Seconds(second))
        {
            await world.DelayAsync(Seconds(0.25));
            await client.ReadAsync();
        }
    }
}
