// Tests key validation and ordering.
namespace DynamoKv.Tests.Primitives;

public sealed class KeyTests
{
    [Theory]
    [InlineData("a")]
    [InlineData(" ")]
    [InlineData("\0")]
    [InlineData("корзина/購物車/سلة/🛒")]
    public void Accepts_any_valid_Unicode_text(string text)
    {
        Assert.True(Key.TryCreate(text, out var key, out var error));
        Assert.Null(error);
        Assert.Equal(text, key.Text);
        Assert.Equal(Key.Of(text), key);
    }

    [Theory]
    [InlineData("k", 1024)]
    [InlineData("ж", 512)]
    [InlineData("🛒", 256)]
    public void Limits_keys_to_1024_UTF8_bytes(string letter, int count)
    {
        var longest = string.Concat(Enumerable.Repeat(letter, count));
        Assert.True(Key.TryCreate(longest, out _, out _));
        Assert.False(Key.TryCreate(longest + "k", out _, out var error));
        Assert.Matches("1,025 bytes.*1,024", error);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    public void Rejects_an_empty_key(string? text)
    {
        Assert.False(Key.TryCreate(text, out _, out var error));
        Assert.Matches("empty.*1 to 1,024 bytes", error);
    }

    [Theory]
    [InlineData(0xD83D)]
    [InlineData(0xDE00)]
    public void Rejects_an_unpaired_surrogate(int surrogate)
    {
        Assert.False(Key.TryCreate($"a{(char)surrogate}b", out _, out var error));
        Assert.Contains("not valid Unicode", error, StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(() => Key.Of($"a{(char)surrogate}b"));
    }

    [Fact]
    public void Keys_compare_ordinally_without_Unicode_normalization()
    {
        Assert.True(Key.Of("Z").CompareTo(Key.Of("a")) < 0);
        Assert.True(Key.Of("a").CompareTo(Key.Of("aa")) < 0);
        Assert.NotEqual(Key.Of("\u00e9"), Key.Of("e\u0301"));
    }
}
