using DynamoKv.Engine.Projections.Entries;

namespace DynamoKv.Web.UI.Views.Log;

/// <summary>
/// Searches a bounded range of the log, ending at the cursor. When the cursor advances, only new entries are scanned.
/// Not thread-safe.
/// </summary>
internal sealed class LogSearch
{
    public const int MaxResults = 2_000;

    public const int DefaultScanLimit = 50_000;

    private const int BatchSize = 4_096;

    private readonly List<LogEntry> _matches = []; // Oldest first.
    private IClusterLog? _session;
    private EntryFilter? _filter;
    private ClusterSnapshot? _snapshot; // The state after the last entry whose text was formatted.
    private long _firstScannedEvent;
    private long _lastScannedEvent;
    private int _scanLimit;

    public LogSearchResult Search(IClusterLog session, EntryFilter filter, long cursor, int scanLimit = DefaultScanLimit)
    {
        if (session != _session || filter != _filter || cursor < _lastScannedEvent || scanLimit != _scanLimit)
        {
            (_session, _filter, _scanLimit, _snapshot) = (session, filter, scanLimit, null);
            _matches.Clear();
            _firstScannedEvent = Math.Max(session.FirstEvent, cursor - scanLimit + 1);
            _lastScannedEvent = _firstScannedEvent - 1;
        }

        ScanNewEntries(session, filter with { Text = LogSearchText.Normalize(filter.Text) }, cursor);
        var isTruncated = _matches.Count > MaxResults;
        var newest = _matches.Skip(isTruncated ? _matches.Count - MaxResults : 0).Reverse().ToArray();
        return new LogSearchResult(newest, cursor - _firstScannedEvent + 1, isTruncated, _firstScannedEvent <= session.FirstEvent);
    }

    /// <summary>Returns the entry with the given number, or null if the log no longer retains it.</summary>
    public static LogEntry? FindEntry(IClusterLog session, long number) =>
        number < 1 ? null : session.ReadLog(number, 1) is [var entry] && entry.Number == number ? entry : null;

    private void ScanNewEntries(IClusterLog session, EntryFilter filter, long cursor)
    {
        while (_lastScannedEvent < cursor)
        {
            var entries = session.ReadLog(_lastScannedEvent + 1, (int)Math.Min(BatchSize, cursor - _lastScannedEvent));
            if (entries.Count == 0)
            {
                return;
            }

            LogEntry? FindInBatchOrLog(long number) =>
                number >= entries[0].Number && number <= entries[^1].Number ? entries[(int)(number - entries[0].Number)] : FindEntry(session, number);

            foreach (var entry in entries)
            {
                var text = filter.Text.Length == 0 ? string.Empty : FormatNext(session, entry);
                if (filter.Fits(entry, FindInBatchOrLog, _ => text))
                {
                    _matches.Add(entry);
                }
            }

            _lastScannedEvent = entries[^1].Number;
        }

        if (_matches.Count > 4 * MaxResults)
        {
            _matches.RemoveRange(0, _matches.Count - (2 * MaxResults));
        }
    }

    /// <summary>A caption depends on the state before its entry, so the scan carries that state along.</summary>
    private string FormatNext(IClusterLog session, LogEntry entry)
    {
        var before = _snapshot?.EventNumber == entry.Number - 1 ? _snapshot : session.SnapshotAt(entry.Number - 1);
        _snapshot = before.Apply(entry);
        return LogSearchText.Format(entry, before, _snapshot);
    }
}
