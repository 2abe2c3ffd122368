// Numbers that are written and read as one word, beside the same byte by byte.
using CsCheck;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Primitives;

public sealed class VarintTests
{
    private static readonly Gen<ulong> OfAnyLength = Gen.Select(Gen.ULong, Gen.Int[0, 63], (bits, less) => bits >> less);

    [Fact]
    public void A_number_is_written_alike_with_room_to_spare_and_with_none() =>
        OfAnyLength.Sample(
            number =>
            {
                var expected = ByteByByte(number);
                var (wide, tight) = (new byte[Varint.MaxBytes], new byte[expected.Length]);
                Assert.Equal(expected, wide[..Varint.Write(wide, number)]);
                Assert.Equal(expected, tight[..Varint.Write(tight, number)]);
            },
            iter: PropertyRuns.Many);

    [Fact]
    public void A_number_of_up_to_eight_bytes_is_read_whatever_follows_it() =>
        Gen.Select(OfAnyLength, Gen.Byte.Array[8]).Sample(
            (number, rest) =>
            {
                var written = ByteByByte(number);
                var length = Varint.TryRead([.. written, .. rest], out var read);
                return written.Length > 8 ? length == 0 : (length, read) == (written.Length, number);
            },
            iter: PropertyRuns.Many);

    [Theory]
    [InlineData("8000FFFFFFFFFFFF")] // longer than it needs
    [InlineData("FFFFFFFFFFFFFF00")]
    [InlineData("8101")] // no whole word
    public void What_is_not_plain_is_left_to_whoever_reads_byte_by_byte(string bytes) =>
        Assert.Equal(0, Varint.TryRead(Convert.FromHexString(bytes), out _));

    [Fact]
    public void A_number_that_is_known_to_be_whole_is_read_and_passed_at_any_length() =>
        Gen.Select(OfAnyLength, Gen.Byte.Array[0, 3]).Sample(
            (number, rest) =>
            {
                var written = ByteByByte(number);
                return Varint.ReadKnown([.. written, .. rest]) == number && Varint.End([0xFF, .. written, .. rest], 1) == written.Length + 1;
            },
            iter: PropertyRuns.Many);

    private static byte[] ByteByByte(ulong number) =>
        number < 0x80 ? [(byte)number] : [(byte)(number | 0x80), .. ByteByByte(number >> 7)];
}
