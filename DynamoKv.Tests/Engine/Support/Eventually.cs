// Polls for a condition that a real cluster reaches asynchronously.
using System.Diagnostics;

namespace DynamoKv.Tests;

internal static class Eventually
{
    /// <summary>The polling timeout, which is generous because nodes start slowly on a busy machine.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(90);

    /// <summary>Polls until the condition holds, and fails the test on timeout.</summary>
    public static async Task AssertAsync(Func<Task<bool>> condition, string description)
    {
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(25));
        for (var watch = Stopwatch.StartNew(); !await condition(); await pollTimer.WaitForNextTickAsync(CancellationToken.None))
        {
            Assert.True(watch.Elapsed < Timeout, $"Timed out waiting until {description}.");
        }
    }
}
