namespace DynamoKv.Engine.Hosting.Traces;

/// <summary>
/// A FIFO queue built from reusable fixed-size arrays, so growth never copies items or allocates a large array. Not
/// thread-safe.
/// </summary>
internal sealed class BlockQueue<TItem>
{
    public const int BlockLength = 512;

    private const int MinSpareBlocks = 4;

    private readonly Queue<TItem[]> _blocks = new();
    private readonly Stack<TItem[]> _spareBlocks = [];
    private TItem[] _tailBlock = [];
    private int _headIndex, _tailIndex; // Positions within the first and last blocks, respectively.

    public int Count { get; private set; }

    /// <summary>The number of allocated blocks, including spare blocks.</summary>
    public int BlockCount => _blocks.Count + _spareBlocks.Count;

    /// <summary>A reference to the oldest item. The queue must not be empty.</summary>
    public ref readonly TItem Head => ref _blocks.Peek()[_headIndex];

    public void Enqueue(in TItem item)
    {
        if (_tailIndex == _tailBlock.Length)
        {
            _tailBlock = _spareBlocks.TryPop(out var spare) ? spare : new TItem[BlockLength];
            _blocks.Enqueue(_tailBlock);
            _tailIndex = 0;
        }

        _tailBlock[_tailIndex++] = item;
        Count++;
    }

    public TItem Dequeue()
    {
        var block = _blocks.Peek();
        var item = block[_headIndex];
        block[_headIndex++] = default!; // Release references for the garbage collector.
        Count--;
        if (_headIndex == BlockLength)
        {
            _ = _blocks.Dequeue();
            _headIndex = 0;
            RecycleBlock(block);
        }

        return item;
    }

    private void RecycleBlock(TItem[] block)
    {
        if (block == _tailBlock)
        {
            (_tailBlock, _tailIndex) = ([], 0);
        }

        _spareBlocks.Push(block);
        while (_spareBlocks.Count > Math.Max(MinSpareBlocks, _blocks.Count))
        {
            _ = _spareBlocks.Pop(); // Release surplus blocks after a burst.
        }
    }
}
