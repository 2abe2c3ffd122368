// Checks the word-at-a-time varint encoder and decoder against a byte-by-byte reference.
using CsCheck;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Primitives;

public sealed class VarintTests
{
    private static readonly Gen<ulong> NumberGenerator = Gen.Select(Gen.ULong, Gen.Int[0, 63], (bits, less) => bits >> less);

    [Fact]
    public void Varint_encoding_is_the_same_in_a_large_or_an_exact_size_buffer() =>
        NumberGenerator.ForAll(
            number =>
            {
                var expected = EncodeByteByByte(number);
                var (wide, tight) = (new byte[Varint.MaxBytes], new byte[expected.Length]);
                Assert.Equal(expected, wide[..Varint.Write(wide, number)]);
                Assert.Equal(expected, tight[..Varint.Write(tight, number)]);
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void TryRead_decodes_up_to_eight_bytes_regardless_of_trailing_data() =>
        Gen.Select(NumberGenerator, Gen.Byte.Array[8]).ForAll(
            (number, rest) =>
            {
                var written = EncodeByteByByte(number);
                var length = Varint.TryRead([.. written, .. rest], out var read);
                return written.Length > 8 ? length == 0 : (length, read) == (written.Length, number);
            },
            iter: PropertyIterations.Default);

    [Theory]
    [InlineData("8000FFFFFFFFFFFF")] // This encoding uses more bytes than necessary.
    [InlineData("FFFFFFFFFFFFFF00")]
    [InlineData("8101")] // This input is shorter than one 64-bit word.
    public void TryRead_returns_zero_for_input_that_needs_the_slow_path(string bytes) =>
        Assert.Equal(0, Varint.TryRead(Convert.FromHexString(bytes), out _));

    private static byte[] EncodeByteByByte(ulong number) =>
        number < 0x80 ? [(byte)number] : [(byte)(number | 0x80), .. EncodeByteByByte(number >> 7)];
}
