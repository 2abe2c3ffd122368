using System.Runtime.CompilerServices;
using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>
/// Numbers the writes to every key of a run, so that all pictures, forms and captions show the same clocks. It reads
/// each event once, and lives as long as the run's session. Thread-safe.
/// </summary>
internal sealed class WriteNumberIndex
{
    private const int BatchSize = 8_192;

    private static readonly ConditionalWeakTable<IClusterSession, WriteNumberIndex> Indexes = [];

    private readonly Lock _lock = new();
    private readonly Dictionary<Key, WriteNumbering> _byKey = [];
    private long _readThrough;

    /// <summary>Returns a key's numbering. Real nodes keep their raw counters, because their logs have gaps.</summary>
    public static WriteNumbering Get(IClusterSession? session, Key key) =>
        session is null or { Mode: SessionMode.Live } or { FirstEvent: > 1 }
        || RecordedSession.FindRecording(session) is not null
            ? WriteNumbering.Raw
            : Indexes.GetValue(session, _ => new WriteNumberIndex()).Read(session, key);

    private WriteNumbering Read(IClusterSession session, Key key)
    {
        lock (_lock)
        {
            while (session.ReadLog(_readThrough + 1, BatchSize) is [.., var last] entries)
            {
                foreach (var entry in entries)
                {
                    if (WriteNumbering.FindStored(entry) is var (written, versions))
                    {
                        _byKey[written] = Find(written).Including(versions.Siblings);
                    }
                }

                _readThrough = last.Number;
            }

            return Find(key);
        }
    }

    private WriteNumbering Find(Key key) => _byKey.GetValueOrDefault(key, WriteNumbering.Empty);
}
