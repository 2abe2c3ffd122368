// Tests that whitespace and invisible characters are displayed as visible labels.
using System.Text.RegularExpressions;
using CsCheck;

namespace DynamoKv.Tests.Texts;

public sealed class VisibleTextTests
{
    [Theory]
    [InlineData("cart:alice", "cart:alice")]
    [InlineData("two words", "two words")]
    [InlineData("鍵/ключ 🔑", "鍵/ключ 🔑")]
    [InlineData("cart ", "cart‹space›")]
    [InlineData("  a  b", "‹2 spaces›a‹2 spaces›b")]
    [InlineData("a\nb\r\n", "a‹line break›b‹carriage return›‹line break›")]
    [InlineData("\ta\u00A0b", "‹tab›a‹no-break space›b")]
    [InlineData("a\0\u200Bb\u202E", "a‹U+0000›‹U+200B›b‹U+202E›")]
    [InlineData("a\uFDD0b", "a‹U+FDD0›b")]
    [InlineData("cart‹space›", "cart‹U+2039›space‹U+203A›")]
    [InlineData("\u0645\u06CC\u200C\u062E\u0648\u0627\u0647\u0645", "\u0645\u06CC\u200C\u062E\u0648\u0627\u0647\u0645")]
    [InlineData("👩\u200D🚀", "👩\u200D🚀")]
    public void Replaces_invisible_characters_with_visible_labels(string text, string shown) => Assert.Equal(shown, VisibleText.Of(text));

    [Fact]
    public void Displayed_text_is_unambiguous_and_has_no_collapsible_whitespace()
    {
        const string Alphabet = "a  2\n\r\t‹›\u200B\u00A0";
        var shortStrings = Gen.Int[0, Alphabet.Length - 1].Select(place => Alphabet[place]).Array[0, 5].Select(letters => new string(letters));
        var known = new Dictionary<string, string>();
        shortStrings.ForAll(
            text =>
            {
                var shown = VisibleText.Of(text);
                Assert.True(known.TryAdd(shown, text) || known[shown] == text, $"{shown} represents two different inputs");
                Assert.Equal(shown, Regex.Replace(shown, @"\s+", " ").Trim());
            },
            iter: 20_000);
    }
}
