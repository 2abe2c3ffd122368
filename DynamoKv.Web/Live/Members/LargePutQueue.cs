using System.Threading.RateLimiting;
using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Live.Members;

/// <summary>
/// Lets only so many bytes of large puts reach a node at a time; the others wait here, in their order, where their
/// timeout has not begun. Else all of them would share the disks and be late together, and small requests with them.
/// </summary>
internal sealed class LargePutQueue : IDisposable
{
    private const int LargeBytes = 16 << 10;
    private const int MostUnderWay = 4 << 20;
    private const int MostWaiting = 256 << 20;

    private readonly ConcurrencyLimiter _bytes = new(new ConcurrencyLimiterOptions
    {
        PermitLimit = MostUnderWay,
        QueueLimit = MostWaiting,
        QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
    });

    /// <summary>Whether a put has to take its turn.</summary>
    public static bool IsLarge(ClientRequest.Put put) => put.Content.Value.Length >= LargeBytes;

    /// <summary>Submits a put when it is its turn.</summary>
    /// <exception cref="NodeBusyException">When too many wait; nothing was done.</exception>
    public async Task<ClientResponse> SubmitAsync(
        ClientRequest.Put put, Func<ClientRequest, CancellationToken, Task<ClientResponse>> submit, CancellationToken cancellation)
    {
        using var turn = await _bytes.AcquireAsync(Math.Min(put.Content.Value.Length, MostUnderWay), cancellation);
        return turn.IsAcquired
            ? await submit(put, cancellation)
            : throw new NodeBusyException(
                $"The value was not written because {MostWaiting >> 20} MiB of large values are already queued for this node. Send fewer large values at a time.");
    }

    public void Dispose() => _bytes.Dispose();
}
