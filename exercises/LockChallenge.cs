using DynamoKv.Engine.Testing;
using DynamoKv.Exercises.Checks;

namespace DynamoKv.Exercises;

/// <summary>Exercise 6: a test that shows why a lock cannot work here.</summary>
/// <remarks>
/// Checks/StoreLock.cs builds a lock from a conditional write. Do not fix the lock. Write a test that throws when two
/// devices hold it at the same time. Your test must fail in at least one run against that lock, and in no run against
/// an ideal lock. Even an ideal lock may refuse every device during a fault. The given lock works in a healthy
/// cluster, and random faults rarely break it, so inject your own with world.Faults.
/// </remarks>
internal static class LockChallenge
{
    /// <param name="world">The simulated cluster.</param>
    /// <param name="createLock">Returns the named device's handle to the lock.</param>
    public static Task RunAsync(SimulatedWorld world, Func<string, ILock> createLock)
    {
        var holders = 0;
        return Task.WhenAll(WorkAsync("ann"), WorkAsync("bob"));

        async Task WorkAsync(string name)
        {
            var handle = createLock(name);
            if (await handle.TryAcquireAsync())
            {
                world.Note($"{name} acquires the lock.");
                holders++;
                Require.That(holders == 1, "Two devices hold the lock.");
                holders--;
                await handle.ReleaseAsync();
            }
        }
    }
}
