namespace DynamoKv.Engine.Storage;

/// <summary>
/// Orders keys by their UTF-8 bytes, which matches Unicode code point order and database byte order.
/// <see cref="Key.CompareTo"/> compares UTF-16 code units and differs outside the Basic Multilingual Plane.
/// </summary>
internal sealed class Utf8KeyOrder : IComparer<Key>
{
    public static Utf8KeyOrder Instance { get; } = new();

    public int Compare(Key x, Key y)
    {
        ReadOnlySpan<char> left = x.Text;
        ReadOnlySpan<char> right = y.Text;
        var shared = left.CommonPrefixLength(right);
        return shared == left.Length || shared == right.Length
            ? left.Length.CompareTo(right.Length)
            : GetSortRank(left[shared]).CompareTo(GetSortRank(right[shared]));
    }

    // Surrogates encode code points above U+FFFF, but as UTF-16 code units they sort below U+E000..U+FFFF.
    private static int GetSortRank(char unit) => char.IsSurrogate(unit) ? unit + 0x10000 : unit;
}
