using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace DynamoKv.Engine.Primitives;

/// <summary>
/// Numbers as Protobuf and the canonical formats write them: seven bits a byte, the lowest first, the top bit set on
/// all but the last. Times and names of operations take six to eight bytes, so these are read and written as one word.
/// </summary>
internal static class Varint
{
    /// <summary>The longest one, in bytes.</summary>
    public const int MaxBytes = 10;

    private const ulong TopBits = 0x8080_8080_8080_8080;

    /// <summary>Writes a number and gives its length. Bytes behind it, up to the tenth, may be changed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)] // most have one byte, and a call costs more than that
    public static int Write(Span<byte> to, ulong value)
    {
        if (value >= 0x80)
        {
            return WriteLong(to, value);
        }

        to[0] = (byte)value;
        return 1;
    }

    private static int WriteLong(Span<byte> to, ulong value)
    {
        if (value >> 28 != 0 || to.Length < sizeof(uint))
        {
            return WriteLongest(to, value);
        }

        var word = (uint)value;
        word += word & ~0x7Fu; // each doubling leaves a gap for a top bit
        word += word & ~0x7FFFu;
        word += word & ~0x7F_FFFFu;
        var before = BitOperations.Log2(word) & ~7;
        BinaryPrimitives.WriteUInt32LittleEndian(to, word | (0x80_8080 & ((1u << before) - 1)));
        return (before >> 3) + 1;
    }

    private static int WriteLongest(Span<byte> to, ulong value)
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
        BinaryPrimitives.WriteUInt64LittleEndian(to, value | (TopBits & ((1UL << (8 * last)) - 1)));
        return last + 1;
    }

    /// <summary>Folds a signed number so that small ones of both signs stay short.</summary>
    public static long ZigZag(long value) => (value << 1) ^ (value >> 63);

    /// <summary>The signed number that was folded so.</summary>
    public static long FromZigZag(ulong folded) => (long)(folded >> 1) ^ -(long)(folded & 1);

    /// <summary>Where a number ends that is known to be whole.</summary>
    public static int End(ReadOnlySpan<byte> bytes, int at)
    {
        while (bytes[at] >= 0x80)
        {
            at++;
        }

        return at + 1;
    }

    /// <summary>Reads a number that is known to be whole.</summary>
    public static ulong ReadKnown(ReadOnlySpan<byte> from)
    {
        var value = 0UL;
        for (var at = 0; ; at++)
        {
            value |= (from[at] & 0x7FUL) << (7 * at);
            if (from[at] < 0x80)
            {
                return value;
            }
        }
    }

    /// <summary>
    /// Reads a number that ends within the next eight bytes, all of which are there; gives how many it has. 0: it is
    /// not that easy, or it is written longer than it needs.
    /// </summary>
    public static int TryRead(ReadOnlySpan<byte> from, out ulong value)
    {
        if (!BinaryPrimitives.TryReadUInt64LittleEndian(from, out var word) || (~word & TopBits) is var ends && ends == 0)
        {
            value = 0;
            return 0;
        }

        var last = BitOperations.TrailingZeroCount(ends) >> 3;
        word &= (ends ^ (ends - 1)) & ~TopBits;
        var isShortest = last == 0 || word >> (8 * last) != 0;
        word = (word & 0x007F_007F_007F_007F) | ((word & 0x7F00_7F00_7F00_7F00) >> 1);
        word = (word & 0x0000_3FFF_0000_3FFF) | ((word & 0x3FFF_0000_3FFF_0000) >> 2);
        value = (word & 0x0000_0000_0FFF_FFFF) | ((word & 0x0FFF_FFFF_0000_0000) >> 4);
        return isShortest ? last + 1 : 0;
    }
}
