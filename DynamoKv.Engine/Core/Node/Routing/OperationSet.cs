using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Node.Routing;

/// <summary>A set of operation IDs, stored as a sparse bitmap.</summary>
/// <remarks>
/// A node numbers its operations sequentially, so hundreds of thousands of batched operations fit in the CPU cache.
/// </remarks>
internal sealed class OperationSet
{
    private const int BlockShift = 6;

    private readonly Dictionary<OperationId, ulong> _bitmapBlocks = [];

    public bool IsEmpty => _bitmapBlocks.Count == 0;

    public bool Contains(OperationId operation) => _bitmapBlocks.TryGetValue(GetBlockKey(operation), out var word) && (word & GetBitMask(operation)) != 0;

    /// <summary>Adds an operation. Returns false if the set already contains it.</summary>
    public bool Add(OperationId operation)
    {
        ref var word = ref CollectionsMarshal.GetValueRefOrAddDefault(_bitmapBlocks, GetBlockKey(operation), out _);
        var isNew = (word & GetBitMask(operation)) == 0;
        word |= GetBitMask(operation);
        return isNew;
    }

    public void Remove(OperationId operation)
    {
        ref var word = ref CollectionsMarshal.GetValueRefOrNullRef(_bitmapBlocks, GetBlockKey(operation));
        if (!Unsafe.IsNullRef(ref word) && (word &= ~GetBitMask(operation)) == 0)
        {
            _bitmapBlocks.Remove(GetBlockKey(operation));
        }
    }

    private static OperationId GetBlockKey(OperationId operation) => new(operation.Entry, operation.Number >> BlockShift);

    private static ulong GetBitMask(OperationId operation) => 1UL << (int)(operation.Number & ((1 << BlockShift) - 1));
}
