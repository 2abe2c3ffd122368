// Tests that a malformed sibling set is rejected with the reason and the byte offset.

namespace DynamoKv.Tests.Versioning;

public sealed class SiblingSetDecodeErrorTests
{
    // An encoded version with dot A/1:1, an empty causal past, timestamp 0 and an empty plain-text value.
    private const string VersionHex = "01410101" + "000002" + "00";
    private const string LaterVersionHex = "01410102" + "000002" + "00";

    [Theory]
    [InlineData("", "byte 0: the format version is missing")]
    [InlineData("0200", "byte 0: format version 2 is not supported (expected 1)")]
    [InlineData("0100ff", "byte 2: the data is followed by 1 unexpected byte.")]
    [InlineData("018000", "byte 1: the number of versions is encoded with more bytes")]
    [InlineData("01ffffffffffffffffffff01", "byte 1: the number of versions is longer than 64 bits")]
    [InlineData("01ffffffffffffffffff02", "byte 1: the number of versions is encoded with more bytes")]
    [InlineData("01ffffffffffffffffff01", "byte 1: the number of versions is out of range")]
    [InlineData("01ffffffffffffffff7f", "byte 10: 9223372036854775807 versions do not fit into 0 bytes")]
    [InlineData("0102" + VersionHex + VersionHex, "byte 18: version 2 is out of order")]
    [InlineData("0102" + LaterVersionHex + VersionHex, "byte 18: version 2 is out of order")]
    [InlineData("0101" + "002d0101" + "00000200", "byte 3: a node name is not a valid")]
    [InlineData("0101" + "012d0101" + "00000200", "byte 3: a node name is not a valid")]
    [InlineData("0101" + "01c30101" + "00000200", "byte 3: a node name is not a valid")]
    [InlineData("0101" + "01410100" + "00000200", "byte 5: the counter of a dot is out of range")]
    [InlineData("0101" + "01410101" + "01000200", "byte 6: a vector clock is marked as having timestamps")]
    [InlineData("0101" + "01410101" + "04000200", "byte 6: a vector clock with 2 entries")]
    [InlineData("0101" + "01410101" + "0401410101014101010000000200", "byte 15: entry 2 of a vector clock is out of order")]
    [InlineData("0101" + "01410101" + "000010000000", "byte 9: the flags byte has the unsupported value 16")]
    [InlineData("0101" + "01410101" + "00000a0000", "byte 9: the length of a version's metadata is out of range")]
    [InlineData("0101" + "01410101" + "00000a01ff00", "byte 11: a version's metadata is not valid UTF-8")]
    [InlineData("0101" + "01410101" + "00000a8180010000", "byte 12: metadata of 16385 bytes is too long")]
    [InlineData("0101" + "01410101" + "0000020541", "byte 10: a value needs 5 bytes, but only 1 remains.")]
    [InlineData("0101" + "01410101" + "000000010a00", "byte 11: a content type has unprintable")]
    public void Decode_rejects_malformed_bytes_with_the_offset_and_reason(string hex, string expected)
    {
        var refused = Assert.Throws<FormatException>(() => SiblingSet.Decode(Convert.FromHexString(hex)));

        Assert.Contains("sibling set", refused.Message, StringComparison.Ordinal);
        Assert.Contains(expected, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Decode_rejects_an_impossible_version_count_without_a_large_allocation()
    {
        // These few bytes claim 100 million versions and a vector clock with millions of entries.
        var bytes = Convert.FromHexString("0180c2d72f" + "01410101" + "80c2d72f");
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Throws<FormatException>(() => SiblingSet.Decode(bytes));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000);
    }
}
