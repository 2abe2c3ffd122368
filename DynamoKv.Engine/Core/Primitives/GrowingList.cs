using System.Collections;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace DynamoKv.Engine.Primitives;

/// <summary>
/// A list that is only added to. It keeps blocks of at most 64 KiB: a list that doubles its array copies all it holds
/// again and again, and from 85,000 bytes on each new array makes the collector look at everything that lives. Not
/// thread-safe: one owner.
/// </summary>
internal sealed class GrowingList<T> : IReadOnlyList<T>
{
    private const int MostBytes = 1 << 16; // of a block
    private const int MostItems = 1 << 10; // of a block: short lists stay small

    private static readonly int Shift = BitOperations.Log2((uint)Math.Clamp(MostBytes / Unsafe.SizeOf<T>(), 1, MostItems));
    private static readonly int Mask = (1 << Shift) - 1;

    private readonly List<T[]> _blocks = [];
    private T[] _last = [];

    /// <inheritdoc/>
    public int Count { get; private set; }

    /// <summary>The item at an index.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There is no such item.</exception>
    public T this[int index]
    {
        get => ItemAt(index);
        set => ItemAt(index) = value;
    }

    /// <summary>Adds one at the end.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(T item)
    {
        if ((Count & Mask) == 0)
        {
            AddBlock();
        }

        _last[Count & Mask] = item;
        Count++;
    }

    /// <summary>The item at an index, where it stands.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There is no such item.</exception>
    public ref readonly T At(int index) => ref ItemAt(index);

    /// <summary>
    /// A list that begins with the first items and shares their blocks, which must not be set any more; what is added to
    /// one list is not in the other. The owner of this one may add to it meanwhile.
    /// </summary>
    public GrowingList<T> First(int count)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, Count);
        var first = new GrowingList<T>();
        for (var block = 0; block << Shift < count; block++)
        {
            var isFull = (block + 1) << Shift <= count;
            first._blocks.Add(first._last = isFull ? _blocks[block] : Begun(_blocks[block], count & Mask));
        }

        first.Count = count;
        return first;
    }

    /// <inheritdoc/>
    public IEnumerator<T> GetEnumerator()
    {
        for (var index = 0; index < Count; index++)
        {
            yield return this[index];
        }
    }

    /// <inheritdoc/>
    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private void AddBlock() => _blocks.Add(_last = new T[Mask + 1]);

    private ref T ItemAt(int index)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)index, (uint)Count, nameof(index));
        return ref _blocks[index >> Shift][index & Mask];
    }

    private static T[] Begun(T[] block, int items)
    {
        var own = new T[block.Length];
        Array.Copy(block, own, items);
        return own;
    }
}
