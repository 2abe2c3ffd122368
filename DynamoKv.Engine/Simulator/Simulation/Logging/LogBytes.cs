namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>
/// Bytes in pieces that are only added and never split. Written by one owner; what was written may be read by others
/// meanwhile.
/// </summary>
internal sealed class LogBytes
{
    /// <summary>The longest piece.</summary>
    public const int MostPiece = 1 << 11;

    /// <summary>So many bits of a place say where it is in its block.</summary>
    public const int BlockBits = 16;

    private const int Size = 1 << BlockBits; // of a block
    private const int Young = 4; // so many blocks are like any other array: most runs are short

    private readonly List<byte[]> _blocks = [];
    private byte[] _newest = [];
    private long _newestAt = -Size;
    private int _used = Size; // of the newest block

    /// <summary>Behind the last piece: no later one stands before it.</summary>
    public long End => _newestAt + _used;

    /// <summary>The block that is written.</summary>
    public byte[] Newest => _newest;

    /// <summary>Makes room for the longest piece; gives where it begins in <see cref="Newest"/>.</summary>
    public int Next()
    {
        if (_used + MostPiece > Size)
        {
            AddBlock();
        }

        return _used;
    }

    /// <summary>Keeps the piece that was written there, up to an offset in the block.</summary>
    public void Keep(int end)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(end, _used + MostPiece);
        _used = end;
    }

    /// <summary>All that follows from a place on in its block.</summary>
    public ReadOnlySpan<byte> From(long place) => _blocks[(int)(place >> BlockBits)].AsSpan((int)place & (Size - 1));

    /// <summary>A part of a piece, as memory that is the same for everybody who asks.</summary>
    /// <param name="place">A place in the same block.</param>
    /// <param name="left">How many bytes of the block are left where it begins.</param>
    /// <param name="length">Its length.</param>
    public ReadOnlyMemory<byte> Memory(long place, int left, int length) => _blocks[(int)(place >> BlockBits)].AsMemory(Size - left, length);

    /// <summary>The same bytes up to the piece at a place; what is added there or here is not in the other.</summary>
    public LogBytes Until(long place)
    {
        var shared = new LogBytes { _newestAt = place & -Size };
        for (var block = 0; block <= place >> BlockBits; block++)
        {
            shared._blocks.Add(_blocks[block]);
        }

        return shared; // it begins a block of its own
    }

    // A long log stays where it is: the collector would copy it from generation to generation.
    private void AddBlock()
    {
        _blocks.Add(_newest = GC.AllocateUninitializedArray<byte>(Size, pinned: _blocks.Count >= Young));
        (_newestAt, _used) = (_newestAt + Size, 0);
    }
}
