// Checks the key comparer against a direct comparison of UTF-8 bytes.
using CsCheck;

namespace DynamoKv.Tests.Storage;

public sealed class Utf8KeyOrderTests
{
    // Uses code points on both sides of each UTF-8 length boundary and around the surrogate range.
    private static readonly Gen<Key> KeyGenerator = Gen
        .OneOf(0x41, 0x42, 0x7F, 0x80, 0x7FF, 0x800, 0xD7FF, 0xE000, 0xFFFF, 0x10000, 0x1F600, 0x10FFFF)
        .Array[1, 5]
        .Select(points => Key.Of(string.Concat(points.Select(char.ConvertFromUtf32))));

    [Fact]
    public void Keys_sort_in_utf8_byte_order() =>
        Gen.Select(KeyGenerator, KeyGenerator).ForAll(
            (left, right) =>
                Math.Sign(Utf8KeyOrder.Instance.Compare(left, right)) == Math.Sign(CompareBytes(left, right)),
            iter: 10_000);

    private static int CompareBytes(Key left, Key right) =>
        Encoding.UTF8.GetBytes(left.Text).AsSpan().SequenceCompareTo(Encoding.UTF8.GetBytes(right.Text));
}
