using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Solutions;

/// <summary>Solves exercise 6. With sloppy quorums, each side of a partition can grant the lock.</summary>
internal static class ReferenceLockChallenge
{
    public static async Task RunAsync(SimulatedWorld world, Func<string, ILock> createLock)
    {
        var (ann, bob) = await AcquireOnBothSidesAsync(world, createLock);
        Require.That(!(ann && bob), "Both ann and bob hold the lock.");
    }

    public static async Task<(bool Ann, bool Bob)> AcquireOnBothSidesAsync(
        SimulatedWorld world, Func<string, ILock> createLock)
    {
        var (ann, bob) = (createLock("ann"), createLock("bob"));
        var replicas = world.ReplicasOf(StoreLock.Key);
        string[] minority = [replicas[0], world.Nodes.Except(replicas).First()];
        string[] majority = [.. world.Nodes.Except(minority)];
        world.Faults.Partition(minority, majority);
        world.Faults.Disconnect("ann", majority);
        world.Faults.Disconnect("bob", minority);
        return (await ann.TryAcquireAsync(), await bob.TryAcquireAsync());
    }
}
