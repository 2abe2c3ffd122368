using DynamoKv.Benchmarks.Exercises.Solutions;
using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Benchmarks.Exercises.Mistakes;

/// <summary>Wrong solutions to exercise 6.</summary>
internal static class LockChallengeMistakes
{
    public static async Task ExpectsExactlyOneWinnerAsync(SimulatedWorld _, Func<string, ILock> createLock)
    {
        var acquired = await Task.WhenAll(createLock("ann").TryAcquireAsync(), createLock("bob").TryAcquireAsync());
        Require.That(acquired[0] != acquired[1], "The lock does not have exactly one holder.");
    }

    public static async Task CountsTurnsAsOverlapAsync(SimulatedWorld _, Func<string, ILock> createLock)
    {
        var ann = createLock("ann");
        var hasAnnAcquired = await ann.TryAcquireAsync();
        await ann.ReleaseAsync();
        Require.That(!(hasAnnAcquired && await createLock("bob").TryAcquireAsync()), "Both devices got the lock.");
    }

    public static async Task LooksForSiblingsAsync(SimulatedWorld world, Func<string, ILock> createLock)
    {
        await ReferenceLockChallenge.AcquireOnBothSidesAsync(world, createLock);
        await world.SettleAsync();
        var read = await Device.Create(world, "observer").ReadAsync(StoreLock.Key);
        Require.That(read.Siblings.Count <= 1, "The key of the lock has siblings.");
    }

    public static Task AssertsNothingAsync(SimulatedWorld world, Func<string, ILock> createLock) =>
        ReferenceLockChallenge.AcquireOnBothSidesAsync(world, createLock);

    public static async Task AlwaysFailsAsync(SimulatedWorld world, Func<string, ILock> createLock)
    {
        await AssertsNothingAsync(world, createLock);
        throw new RequirementException("A lock cannot work here.");
    }
}
