namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>An immutable group of blocks whose keys overlap. The blocks are merged into the table together.</summary>
internal sealed class ChangeRange
{
    // These limits bound the cost of a lookup and the memory that a scan or a merge needs.
    private const int MaxBlocks = 256, MaxBytes = 2 << 20;

    private readonly ChangeBlock[] _blocks;

    public ChangeRange(IEnumerable<ChangeBlock> blocks)
    {
        _blocks = [.. blocks.OrderBy(block => block.Id)];
        (FirstKey, LastKey) = (_blocks[0].FirstKey, _blocks[0].LastKey);
        foreach (var block in _blocks)
        {
            FirstKey = block.FirstKey.AsSpan().SequenceCompareTo(FirstKey) < 0 ? block.FirstKey : FirstKey;
            LastKey = block.LastKey.AsSpan().SequenceCompareTo(LastKey) > 0 ? block.LastKey : LastKey;
            Bytes += block.Bytes;
        }
    }

    /// <summary>The blocks, oldest first.</summary>
    public IReadOnlyList<ChangeBlock> Blocks => _blocks;

    public byte[] FirstKey { get; }

    public byte[] LastKey { get; }

    public long Bytes { get; }

    public bool IsOversized => _blocks.Length > MaxBlocks || Bytes > MaxBytes;

    public bool Contains(ReadOnlySpan<byte> key) =>
        key.SequenceCompareTo(FirstKey) >= 0 && key.SequenceCompareTo(LastKey) <= 0;
}
