using System.Diagnostics;
using Xunit.Sdk;

namespace DynamoKv.Tests.Browser;

/// <summary>Waits for page state that Playwright's own assertions cannot express, such as a measurement.</summary>
internal static class PageAssert
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Repeats an assertion until it passes or the timeout ends. It must only read the page.</summary>
    public static async Task EventuallyAsync(Func<Task> assertion)
    {
        using var pollTimer = new PeriodicTimer(PollInterval);
        var watch = Stopwatch.StartNew();
        while (watch.ElapsedMilliseconds < ChromiumLauncher.TimeoutMs)
        {
            if (await FailureEvidence.TryAsync<XunitException>(assertion))
            {
                return;
            }

            await pollTimer.WaitForNextTickAsync(TestContext.Current.CancellationToken);
        }

        await assertion();
    }
}
