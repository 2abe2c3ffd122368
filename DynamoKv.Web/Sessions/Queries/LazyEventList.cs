using System.Collections;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>
/// Exposes a prefix of a run's event log as a list that is read lazily in chunks, so creating it is cheap for a run of
/// any length. Not thread-safe.
/// </summary>
internal sealed class LazyEventList(IClusterLog log, int count) : IReadOnlyList<LogEntry>
{
    private const int ChunkSize = 512;

    private IReadOnlyList<LogEntry> _chunk = [];
    private int _chunkStartIndex;

    /// <inheritdoc/>
    public int Count => count;

    /// <inheritdoc/>
    public LogEntry this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)index, (uint)count, nameof(index));
            if (index < _chunkStartIndex || index >= _chunkStartIndex + _chunk.Count)
            {
                _chunkStartIndex = index - (index % ChunkSize);
                _chunk = log.ReadLog(_chunkStartIndex + 1, Math.Min(ChunkSize, count - _chunkStartIndex));
            }

            return _chunk[index - _chunkStartIndex];
        }
    }

    /// <inheritdoc/>
    public IEnumerator<LogEntry> GetEnumerator()
    {
        for (var index = 0; index < count; index++)
        {
            yield return this[index];
        }
    }

    /// <inheritdoc/>
    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
