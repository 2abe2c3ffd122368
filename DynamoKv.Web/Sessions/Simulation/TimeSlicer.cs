using System.Diagnostics;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Splits long-running work into time slices and yields between them, which keeps the page responsive under
/// WebAssembly. Not thread-safe.
/// </summary>
/// <param name="sliceLength">The length of a slice, or null for the default.</param>
internal sealed class TimeSlicer(TimeSpan? sliceLength = null)
{
    private static readonly TimeSpan DefaultSliceLength = TimeSpan.FromMilliseconds(25);

    private readonly Stopwatch _sliceStopwatch = Stopwatch.StartNew();

    public bool IsSliceExpired => _sliceStopwatch.Elapsed >= (sliceLength ?? DefaultSliceLength);

    public ValueTask YieldIfDueAsync(CancellationToken cancellation) => IsSliceExpired ? new ValueTask(YieldAsync(cancellation)) : ValueTask.CompletedTask;

    private async Task YieldAsync(CancellationToken cancellation)
    {
        await Task.Delay(1, cancellation);
        _sliceStopwatch.Restart();
    }
}
