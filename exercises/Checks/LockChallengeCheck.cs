using DynamoKv.Engine.Testing;

namespace DynamoKv.Exercises.Checks;

/// <summary>Checks exercise 6. The test must accept an ideal lock, and catch two holders of the given lock.</summary>
internal static class LockChallengeCheck
{
    /// <summary>Returns the story of a run in which the test caught two holders.</summary>
    public static async Task<string> HuntAsync(
        Func<SimulatedWorld, Func<string, ILock>, Task> test, SimulateOptions? options = null)
    {
        await HuntInClusterAsync(test, options, async world =>
        {
            world.Note("This run uses the ideal lock, so the test must pass.");
            await test(world, new LockReferee(world, isIdeal: true).GetHandle);
        });

        try
        {
            await HuntInClusterAsync(test, options, async world =>
            {
                var referee = new LockReferee(world, isIdeal: false);
                try
                {
                    await test(world, referee.GetHandle);
                }
                catch (Exception) when (!referee.HasSeenTwoHolders)
                {
                    // A failure without two holders shows nothing about mutual exclusion, so it earns no credit.
                }
            });
        }
        catch (SimulationFailedException expected)
        {
            return $"The test exposed the lock, as required. {expected.Message}";
        }

        throw new RequirementException(
            "The test never caught two devices holding the lock. Make a second device try to acquire the lock while "
            + "the first one holds it, and throw if both succeed.");
    }

    private static Task<HuntReport> HuntInClusterAsync(
        Delegate solution, SimulateOptions? options, Func<SimulatedWorld, Task> test) =>
        CheckSteps.HuntAsync(solution, options, nodes: 5, quorum: 2, test);
}
