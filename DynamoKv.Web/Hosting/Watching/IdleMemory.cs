using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Hosting.Watching;

/// <summary>
/// Gives memory back to the system when a load is over: the collector keeps what it needed at its busiest, and collects
/// nothing while nobody asks. It stops the process meanwhile, so a heap that would take long is left alone.
/// </summary>
internal sealed class IdleMemory(NodeHost host, TimeProvider time) : BackgroundService
{
    private const long Mebi = 1 << 20;
    private const long MostHeap = 256 * Mebi; // less than half a second; others suspect a node that is silent for two
    private const long Worth = 48 * Mebi;

    private static readonly TimeSpan Look = TimeSpan.FromSeconds(5);

    // A node that nobody asks still looks through its rows, at up to 3 MiB a second, and makes more than one copy of each.
    private readonly LoadEnd _load = new(busy: 128 * Mebi, quiet: 64 * Mebi, fewInputs: 1_000);
    private long _needed; // what lived when all was collected last

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Look, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (_load.HasCome(GC.GetTotalAllocatedBytes(), host.Figures.Inputs)
                && GC.GetGCMemoryInfo(GCKind.Any) is { HeapSizeBytes: <= MostHeap } last && last.TotalCommittedBytes - _needed >= Worth)
            {
                GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
                _needed = GC.GetGCMemoryInfo(GCKind.Any).HeapSizeBytes;
            }
        }
    }
}
