// Test helpers that find a run and wait for it to reach a state without sleeping.

namespace DynamoKv.Tests.Api;

internal static class RunTestExtensions
{
    /// <summary>Lets the run advance until the predicate is true, for up to <see cref="Eventually.Timeout"/>.</summary>
    public static async Task WaitUntilAsync(this IClusterSession session, Func<SessionTick, bool> predicate)
    {
        using var awake = session.Controls!.KeepAwake();
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        await foreach (var tick in session.WatchAsync(timeout.Token))
        {
            if (predicate(tick))
            {
                return;
            }
        }
    }

    /// <summary>Finds the session for a run, given the run's base URL path.</summary>
    public static IClusterSession GetSession(this ServerFixture server, string run) =>
        server.Runs.Find(run.Split('/')[^1])!;
}
