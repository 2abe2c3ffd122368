namespace DynamoKv.Web.Hosting.Watching;

/// <summary>
/// Gives memory back to the system when a load is over: the collector keeps what it needed at its busiest, and collects
/// nothing while nobody asks. It stops the process meanwhile, so a heap that would take long is left alone.
/// </summary>
internal sealed class IdleMemory(TimeProvider time) : BackgroundService
{
    private const long Mebi = 1 << 20;
    private const long MostHeap = 256 * Mebi; // less than half a second; others suspect a node that is silent for two
    private const long Worth = 48 * Mebi;

    private static readonly TimeSpan Look = TimeSpan.FromSeconds(5);

    private readonly LoadEnd _load = new(busy: 128 * Mebi, quiet: 4 * Mebi);
    private long _needed; // what lived when all was collected last

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Look, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (_load.HasCome(GC.GetTotalAllocatedBytes()) && GC.GetGCMemoryInfo(GCKind.Any) is { HeapSizeBytes: <= MostHeap } last && last.TotalCommittedBytes - _needed >= Worth)
            {
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
                _needed = GC.GetGCMemoryInfo(GCKind.Any).HeapSizeBytes;
            }
        }
    }
}
