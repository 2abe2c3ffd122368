using System.Buffers;

namespace DynamoKv.Engine.Networking.Sockets;

/// <summary>A queue of bytes in one pooled array. An empty queue holds no array, so idle links cost little.</summary>
internal sealed class ByteQueue(int minCapacity)
{
    private byte[] _array = [];
    private int _start, _end;

    public int Count => _end - _start;

    public ReadOnlySpan<byte> Bytes => _array.AsSpan(_start, Count);

    /// <summary>Returns the free space, which has at least the given size. Call <see cref="Advance"/> next.</summary>
    public Span<byte> GetSpace(int size)
    {
        if (_array.Length - _end < size)
        {
            var count = Count;
            var larger = ArrayPool<byte>.Shared.Rent(Math.Max(minCapacity, count + Math.Max(count, size)));
            Bytes.CopyTo(larger);
            Release();
            (_array, _end) = (larger, count);
        }

        return _array.AsSpan(_end);
    }

    /// <summary>Adds the bytes that were written to the start of the free space.</summary>
    public void Advance(int count)
    {
        _end += count;
        Consume(0);
    }

    public void Write(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(GetSpace(bytes.Length));
        Advance(bytes.Length);
    }

    public void Consume(int count)
    {
        _start += count;
        if (_start == _end)
        {
            Release();
        }
    }

    private void Release()
    {
        if (_array.Length > 0)
        {
            ArrayPool<byte>.Shared.Return(_array);
        }

        (_array, _start, _end) = ([], 0, 0);
    }
}
