using System.Threading.RateLimiting;

namespace DynamoKv.Web.Api;

/// <summary>
/// Lets only so many lines of all batches together reach a real node at a time. The others wait here, part by part in
/// the order in which they came, where no timeout runs and no other client stands behind them (docs/adr/0057).
/// </summary>
/// <param name="lines">How many; a long line counts as several.</param>
internal sealed class BatchAdmission(int lines) : IDisposable
{
    private const long BytesOfALine = BatchStream.MaxBytes / BatchStream.MaxOperations;

    private readonly ConcurrencyLimiter _lines = new(new ConcurrencyLimiterOptions
    {
        PermitLimit = lines,
        QueueLimit = int.MaxValue, // each batch waits with one part
        QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
    });

    /// <summary>How many lines wait.</summary>
    public long Waiting => _lines.GetStatistics()!.CurrentQueuedCount;

    /// <summary>Waits until there is room for a part; one alone always has.</summary>
    public async ValueTask<BatchTurn> WaitAsync(BatchPart part, CancellationToken cancellation)
    {
        var weight = Math.Max(part.Steps.Count, part.LineBytes / BytesOfALine);
        return new BatchTurn(await _lines.AcquireAsync((int)Math.Min(weight, lines), cancellation), part.Steps.Count);
    }

    public void Dispose() => _lines.Dispose();
}
