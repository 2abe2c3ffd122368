// Waits for what a real cluster comes to in its own time.
using System.Diagnostics;

namespace DynamoKv.Tests.Processes;

internal static class Eventually
{
    /// <summary>How long real nodes are waited for: a busy machine starts one slowly.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);

    /// <summary>Looks until it is so, or the patience is over.</summary>
    public static async Task IsSoAsync(Func<Task<bool>> isSo, string what)
    {
        using var looks = new PeriodicTimer(TimeSpan.FromMilliseconds(25));
        for (var watch = Stopwatch.StartNew(); !await isSo(); await looks.WaitForNextTickAsync(CancellationToken.None))
        {
            Assert.True(watch.Elapsed < Patience, $"It never came true that {what}.");
        }
    }
}
