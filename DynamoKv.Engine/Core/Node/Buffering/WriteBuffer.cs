using System.Diagnostics.CodeAnalysis;

namespace DynamoKv.Engine.Node.Buffering;

/// <summary>Buffers rows in memory until they are flushed to disk (Dynamo paper, section 6.1).</summary>
/// <remarks>
/// <para>A replica acknowledges a buffered write without waiting for its disk. Reads check the buffer first.</para>
/// <para>
/// A crash loses the buffered rows but preserves causality. Each start takes a new durable incarnation, so dots are
/// never reused. Later writes cover only what they read, so a lost row that survives on another replica is never
/// wrongly superseded. Rows are flushed whole with their own context, so data on disk cannot appear to cover a lost row
/// either.
/// </para>
/// </remarks>
internal sealed class WriteBuffer(NodeScope scope, IReplicaStore store)
{
    private readonly SortedDictionary<Key, SiblingSet> _rows = new(Utf8KeyOrder.Instance);
    private bool _isFlushScheduled;

    public bool IsEnabled => scope.Options.BufferedWrites is not null;

    public int Count => _rows.Count;

    public bool TryRead(Key key, [NotNullWhen(true)] out SiblingSet? versions) =>
        _rows.TryGetValue(key, out versions);

    /// <summary>Buffers a row. Returns false if both the buffer and the disk are full.</summary>
    public bool TryAdd(Key key, SiblingSet versions)
    {
        var options = scope.Options.BufferedWrites!;
        var needsSpace = _rows.Count >= options.MaxRows && !_rows.ContainsKey(key);
        if (needsSpace)
        {
            var isFlushed = Flush(FlushReason.Full);
            if (!isFlushed)
            {
                return false;
            }
        }

        _rows[key] = versions;
        ScheduleFlush(options);
        return true;
    }

    public void Remove(Key key) => _rows.Remove(key);

    public void Handle(NodeTimer.FlushDue timer)
    {
        _ = timer;
        _isFlushScheduled = false;
        Flush(FlushReason.Time);
        if (_rows.Count > 0)
        {
            ScheduleFlush(scope.Options.BufferedWrites!);
        }
    }

    /// <summary>Writes the buffered rows in key order. Returns false if a full disk leaves some unwritten.</summary>
    public bool Flush(FlushReason reason)
    {
        if (_rows.Count == 0)
        {
            return true;
        }

        var written = ImmutableArray.CreateBuilder<Key>();
        foreach (var (key, versions) in _rows)
        {
            var isWritten = TryWrite(key, versions);
            if (!isWritten)
            {
                break;
            }

            written.Add(key);
        }

        foreach (var key in written)
        {
            _rows.Remove(key);
        }

        scope.Outbox.Trace(new TraceEvent.RowsFlushed(written.ToImmutable(), _rows.Count, reason));
        return _rows.Count == 0;
    }

    /// <summary>Merges the buffered rows into a page of rows read from disk.</summary>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> MergeIntoPage(
        IReadOnlyList<KeyValuePair<Key, SiblingSet>> page, Key? after, int limit)
    {
        Key? last = page.Count == limit ? page[^1].Key : null;
        var rows = new SortedDictionary<Key, SiblingSet>(Utf8KeyOrder.Instance);
        foreach (var (key, versions) in page)
        {
            rows[key] = versions;
        }

        foreach (var (key, versions) in _rows)
        {
            var isAfterStart = after is not { } start || Utf8KeyOrder.Instance.Compare(key, start) > 0;
            var isPastEnd = last is { } end && Utf8KeyOrder.Instance.Compare(key, end) > 0;
            if (isAfterStart && !isPastEnd)
            {
                rows[key] = versions;
            }
        }

        return [.. rows.Take(limit)];
    }

    private bool TryWrite(Key key, SiblingSet versions)
    {
        try
        {
            store.Write(key, versions);
            return true;
        }
        catch (StoreFullException full)
        {
            scope.Outbox.Trace(new TraceEvent.WriteRefused(null, key, full.Message));
            return false;
        }
    }

    private void ScheduleFlush(BufferedWriteOptions options)
    {
        if (!_isFlushScheduled)
        {
            _isFlushScheduled = true;
            scope.Outbox.Schedule(options.FlushEvery, new NodeTimer.FlushDue());
        }
    }
}
