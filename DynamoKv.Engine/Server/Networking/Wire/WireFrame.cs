using System.Buffers;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Wire;

/// <summary>The bytes of a wire.proto Frame. A received frame uses a pooled buffer and must be disposed.</summary>
internal sealed class WireFrame : IDisposable
{
    private readonly bool _isPooled;
    private byte[] _bytes;
    private readonly int _start, _length;

    private WireFrame(byte[] bytes, int start, int length, bool isPooled) =>
        (_bytes, _start, _length, _isPooled) = (bytes, start, length, isPooled);

    public ReadOnlySpan<byte> Bytes => _bytes.AsSpan(_start, _length);

    /// <summary>Wraps existing bytes, which must not change until the frame is sent.</summary>
    public static WireFrame Create(ReadOnlyMemory<byte> bytes) =>
        System.Runtime.InteropServices.MemoryMarshal.TryGetArray(bytes, out var array)
            ? new WireFrame(array.Array!, array.Offset, array.Count, isPooled: false)
            : throw new ArgumentException("The frame's bytes must be backed by an array.", nameof(bytes));

    public static WireFrame Create(int field, ReadOnlySpan<byte> bytes)
    {
        var writer = new WireWriter();
        writer.WriteBytes(field, bytes);
        return Create(writer.Written);
    }

    /// <summary>Copies received bytes to a pooled buffer.</summary>
    public static WireFrame Copy(ReadOnlySpan<byte> bytes)
    {
        var copy = ArrayPool<byte>.Shared.Rent(bytes.Length);
        bytes.CopyTo(copy);
        return new WireFrame(copy, 0, bytes.Length, isPooled: true);
    }

    public static Marshaller<WireFrame> Marshaller { get; } = new(Serialize, Deserialize);

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_isPooled && Interlocked.Exchange(ref _bytes, []) is { Length: > 0 } bytes)
        {
            ArrayPool<byte>.Shared.Return(bytes);
        }
    }

    private static void Serialize(WireFrame frame, SerializationContext context)
    {
        context.SetPayloadLength(frame._length);
        context.GetBufferWriter().Write(frame.Bytes);
        context.Complete();
    }

    private static WireFrame Deserialize(DeserializationContext context)
    {
        var bytes = ArrayPool<byte>.Shared.Rent(Math.Max(1, context.PayloadLength));
        context.PayloadAsReadOnlySequence().CopyTo(bytes);
        return new WireFrame(bytes, 0, context.PayloadLength, isPooled: true);
    }
}
