using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace DynamoKv.Engine.Primitives;

/// <summary>Encodes and decodes Protobuf-style base-128 varints.</summary>
/// <remarks>
/// Timestamps and operation IDs take six to eight bytes, so they are read and written as one 64-bit word.
/// </remarks>
internal static class Varint
{
    public const int MaxBytes = 10;

    private const ulong ContinuationBits = 0x8080_8080_8080_8080;

    /// <summary>Writes a varint and returns its length. May overwrite the buffer's first 10 bytes.</summary>
    // Most varints are one byte, and writing one byte is cheaper than a method call.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int Write(Span<byte> to, ulong value)
    {
        if (value >= 0x80)
        {
            return WriteMultiByte(to, value);
        }

        to[0] = (byte)value;
        return 1;
    }

    private static int WriteMultiByte(Span<byte> to, ulong value)
    {
        if (value >> 28 != 0 || to.Length < sizeof(uint))
        {
            return WriteLargeValue(to, value);
        }

        var word = (uint)value;
        word += word & ~0x7Fu; // Each addition shifts the upper bits left to make space for a continuation bit.
        word += word & ~0x7FFFu;
        word += word & ~0x7F_FFFFu;
        var before = BitOperations.Log2(word) & ~7;
        BinaryPrimitives.WriteUInt32LittleEndian(to, word | (0x80_8080 & ((1u << before) - 1)));
        return (before >> 3) + 1;
    }

    private static int WriteLargeValue(Span<byte> to, ulong value)
    {
        if (value >> 56 != 0 || to.Length < sizeof(ulong))
        {
            to[0] = (byte)(value | 0x80);
            return 1 + Write(to[1..], value >> 7);
        }

        var last = BitOperations.Log2(value) / 7;
        value = (value & 0x0000_0000_0FFF_FFFF) | ((value & 0x00FF_FFFF_F000_0000) << 4);
        value = (value & 0x0000_3FFF_0000_3FFF) | ((value & 0x0FFF_C000_0FFF_C000) << 2);
        value = (value & 0x007F_007F_007F_007F) | ((value & 0x3F80_3F80_3F80_3F80) << 1);
        BinaryPrimitives.WriteUInt64LittleEndian(to, value | (ContinuationBits & ((1UL << (8 * last)) - 1)));
        return last + 1;
    }

    /// <summary>Applies ZigZag encoding, which keeps small negative numbers short.</summary>
    public static long ZigZag(long value) => (value << 1) ^ (value >> 63);

    public static long FromZigZag(ulong encoded) => (long)(encoded >> 1) ^ -(long)(encoded & 1);

    /// <summary>
    /// Reads a varint of up to eight bytes and returns its length. Returns 0 if fewer than eight bytes are available,
    /// or the varint is longer or not minimally encoded.
    /// </summary>
    public static int TryRead(ReadOnlySpan<byte> from, out ulong value)
    {
        if (!BinaryPrimitives.TryReadUInt64LittleEndian(from, out var word) || (~word & ContinuationBits) is var ends && ends == 0)
        {
            value = 0;
            return 0;
        }

        var last = BitOperations.TrailingZeroCount(ends) >> 3;
        word &= (ends ^ (ends - 1)) & ~ContinuationBits;
        var isShortest = last == 0 || word >> (8 * last) != 0;
        word = (word & 0x007F_007F_007F_007F) | ((word & 0x7F00_7F00_7F00_7F00) >> 1);
        word = (word & 0x0000_3FFF_0000_3FFF) | ((word & 0x3FFF_0000_3FFF_0000) >> 2);
        value = (word & 0x0000_0000_0FFF_FFFF) | ((word & 0x0FFF_FFFF_0000_0000) >> 4);
        return isShortest ? last + 1 : 0;
    }
}
