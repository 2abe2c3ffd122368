using System.Collections.Concurrent;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// Lets one caller at a time open each stored run. After a restart, all pages reload together, and each would otherwise
/// replay its own copy. Thread-safe.
/// </summary>
internal sealed class ArchiveOpenGate
{
    private readonly ConcurrentDictionary<long, TaskCompletionSource> _turns = new();

    /// <summary>Waits for the run's earlier callers. Disposing the result admits the next one.</summary>
    public IDisposable Enter(long archiveId, CancellationToken cancellation)
    {
        var turn = new TaskCompletionSource();
        while (_turns.GetOrAdd(archiveId, turn) is var current && current != turn)
        {
            current.Task.Wait(cancellation);
        }

        return new RunLease(() =>
        {
            _turns.TryRemove(archiveId, out _);
            turn.SetResult();
        });
    }
}
