// A part of the log, in memory: the newest row of each key that was written while it was open.
using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>A row of the log; good until the generation that gave it changes.</summary>
/// <param name="Id">Where it stands in the log.</param>
/// <param name="Bytes">What was written, in its canonical bytes; empty: the row was removed.</param>
/// <param name="Weight">What it adds to the counts.</param>
internal readonly record struct LoggedRow(long Id, ReadOnlyMemory<byte> Bytes, RowWeight Weight)
{
    /// <summary>What is in the log can't be read.</summary>
    public bool IsDamaged { get; init; }

    /// <summary>Reads what was written, which is work; null: the row is damaged.</summary>
    public SiblingSet? Versions() => IsDamaged ? null : Bytes.IsEmpty ? SiblingSet.Empty : SiblingSet.OfKnown(Bytes.ToArray());
}

/// <summary>The rows between two ids of the log, by key; what was not committed can be taken back.</summary>
internal sealed class Memtable
{
    // What a row costs besides its own bytes, in memory and in the file, about.
    private const int RowOverhead = 64;

    private readonly RowArena _arena = new();
    private readonly RowIndex _index;
    private readonly List<int> _places = []; // all that were taken, in their order
    private (long LastId, long Bytes, int Keys, int Rows) _committed;
    private long _keptBytes; // of all rows that took a place of their own

    public Memtable() => (_index, Keys) = (new RowIndex(_arena), new KeyRuns(_arena));

    /// <summary>The keys, to be listed in order.</summary>
    public KeyRuns Keys { get; }

    /// <summary>The id before the first row's.</summary>
    public long StartId { get; private set; }

    /// <summary>The id of the last row, that of <see cref="StartId"/> when there is none.</summary>
    public long LastId { get; private set; }

    /// <summary>How many rows of the log it stands for.</summary>
    public long LogRows => LastId - StartId;

    /// <summary>What was written, about; more than what is held, where keys were written again.</summary>
    public long Bytes { get; private set; }

    /// <summary>The part of its log that was not written over, about, and never 0: of its rows or of its bytes, whichever is more.</summary>
    public double LiveShare => Math.Min(1, Math.Max((Keys.Count + 1.0) / (LogRows + 1), _keptBytes / (Bytes + 1.0)));

    /// <summary>Damaged rows whose key can't be read either.</summary>
    public List<long> Nameless { get; } = [];

    public bool TryGet(RowKey key, out LoggedRow row)
    {
        var place = _index.PlaceOf(key);
        row = place == RowArena.Nowhere ? default : _arena.RowAt(place);
        return place != RowArena.Nowhere;
    }

    /// <inheritdoc cref="RowIndex.Prefetch"/>
    public Span<int> Prefetch(Span<int> hashes) => _index.Prefetch(hashes);

    /// <summary>Puts a row of the transaction that is open, or one that was found in the log.</summary>
    public void Put(RowKey key, in LoggedRow row)
    {
        var place = _index.PlaceOf(key);
        if (place == RowArena.Nowhere || !_arena.TryOverwrite(place, key, row))
        {
            place = _arena.Keep(key, row);
            _places.Add(place);
            _keptBytes += key.Bytes.Length + row.Bytes.Length;
            if (_index.Set(key, place))
            {
                Keys.Add(place);
            }
        }

        Count(row.Id, key.Bytes.Length + row.Bytes.Length);
    }

    /// <summary>Puts a row that was found in the log and whose key spells none.</summary>
    public void LoadNameless(long id, int bytes)
    {
        Nameless.Add(id);
        Count(id, bytes);
    }

    /// <summary>What was put is committed.</summary>
    public void Commit()
    {
        _arena.Commit();
        Keys.Seal(isLast: false);
        _committed = (LastId, Bytes, Keys.Count, _places.Count);
    }

    /// <summary>What was put since the last commit is taken back: so rare that the index is made anew.</summary>
    public void TakeBack()
    {
        if (_places.Count > _committed.Rows)
        {
            CollectionsMarshal.SetCount(_places, _committed.Rows);
            _index.Clear();
            _places.ForEach(place => _index.Set(_arena.KeyAt(place), place));
        }

        _arena.TakeBack();
        Keys.CutTo(_committed.Keys);
        (LastId, Bytes) = (_committed.LastId, _committed.Bytes);
    }

    /// <summary>Begins anew behind a row of the log.</summary>
    public void Restart(long startId)
    {
        _index.Clear();
        _places.Clear();
        _arena.Clear();
        Nameless.Clear();
        Keys.Clear();
        (StartId, LastId, Bytes, _keptBytes) = (startId, startId, 0, 0);
        _committed = (startId, 0, 0, 0);
    }

    private void Count(long id, int bytes)
    {
        if (LogRows == 0 && id > LastId)
        {
            StartId = id - 1;
        }

        LastId = Math.Max(LastId, id);
        Bytes += bytes + RowOverhead;
    }
}
