namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>Reads the newest rows of the change buffer in key order. The buffer must not change meanwhile.</summary>
internal sealed class ChangeCursor(ChangeBuffer buffer)
{
    private readonly SortedChanges _rows = new(buffer);
    private ChangeRange? _range;
    private int _position;

    public bool HasRow => _range is not null;

    public RawRow Current => _rows[_position];

    /// <summary>Moves to the first row whose key is greater than the given key.</summary>
    public void Seek(ReadOnlySpan<byte> after)
    {
        Enter(buffer.Index.FindAtOrAfter(after));
        _position = HasRow ? _rows.FindAfter(after) : 0;
        SkipFinishedRanges();
    }

    public void Advance()
    {
        _position++;
        SkipFinishedRanges();
    }

    private void SkipFinishedRanges()
    {
        while (_range is { } range && _position == _rows.Count)
        {
            Enter(buffer.Index.FindAfter(range));
        }
    }

    private void Enter(ChangeRange? range)
    {
        (_range, _position) = (range, 0);
        if (range is not null)
        {
            _rows.Load(range);
        }
    }
}
