using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser.Lab;

/// <summary>Measures the delay from when a run publishes an event until each page displays that event.</summary>
internal static class RenderLagMeter
{
    /// <summary>
    /// A script that records when each event is displayed. Must run before any other script on the page.
    /// </summary>
    public const string RecorderScript = """
        window.seen = [];
        document.addEventListener('DOMContentLoaded', () => new MutationObserver(() => {
          const number = Number(document.querySelector('.place-event')?.textContent.match(/event ([0-9]+)/)?.[1] ?? 0);
          if (number > 0 && number !== window.seen.at(-1)?.[0]) window.seen.push([number, Date.now()]);
        }).observe(document.body, { subtree: true, childList: true, characterData: true }));
        """;

    /// <summary>
    /// Observes the run for the given duration, or longer until every page has displayed an event, and returns each
    /// page's display delays in milliseconds.
    /// </summary>
    public static async Task<double[][]> MeasureLagsAsync(IClusterSession run, IReadOnlyList<IPage> pages, TimeSpan duration)
    {
        var publishedAt = new ConcurrentDictionary<long, double>();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var clock = Stopwatch.StartNew();
        var recording = RecordTicksAsync(run, publishedAt, stop.Token);
        double[][] lags = [];
        try
        {
            await Eventually.AssertAsync(HasEnoughSamplesAsync, "every page has displayed a new event");
        }
        finally
        {
            await stop.CancelAsync();
            await recording;
        }

        return lags;

        async Task<bool> HasEnoughSamplesAsync()
        {
            if (clock.Elapsed < duration)
            {
                return false;
            }

            var seen = await Task.WhenAll(pages.Select(page => page.EvaluateAsync<double[][]>("() => window.seen")));
            lags = [.. seen.Select(page => page.Where(sample => publishedAt.ContainsKey((long)sample[0]))
                .Select(sample => sample[1] - publishedAt[(long)sample[0]]).ToArray())];
            return lags.All(page => page.Length > 0);
        }
    }

    private static async Task RecordTicksAsync(
        IClusterSession run, ConcurrentDictionary<long, double> publishedAt, CancellationToken cancellation)
    {
        try
        {
            await foreach (var tick in run.WatchAsync(cancellation))
            {
                var nowMs = (DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).TotalMilliseconds;
                publishedAt.TryAdd(tick.Playback.LastEvent, nowMs);
            }
        }
        catch (OperationCanceledException)
        {
            // The measurement period is over.
        }
    }
}
