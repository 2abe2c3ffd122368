namespace DynamoKv.Engine.Texts;

/// <summary>
/// Makes invisible characters visible, so that "cart " becomes "cart‹space›". Browsers collapse spaces and hide control
/// characters. Names are used instead of symbols because screen readers skip symbols.
/// </summary>
internal static class VisibleText
{
    private const int ZeroWidthNonJoiner = 0x200C;
    private const int ZeroWidthJoiner = 0x200D;

    /// <summary>Replaces leading, trailing and repeated spaces and invisible characters with their names.</summary>
    public static string Of(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (!text.AsSpan().ContainsAnyExceptInRange('!', '~'))
        {
            return text;
        }

        var builder = new StringBuilder(text.Length + 16);
        var runes = text.EnumerateRunes().ToArray();
        for (var index = 0; index < runes.Length; index++)
        {
            if (runes[index].Value != ' ')
            {
                var name = GetInvisibleCharacterName(runes[index], before: index == 0 ? default : runes[index - 1]);
                builder.Append(name is null ? runes[index].ToString() : $"‹{name}›");
                continue;
            }

            var first = index;
            while (index + 1 < runes.Length && runes[index + 1].Value == ' ')
            {
                index++;
            }

            builder.Append(FormatSpaces(index - first + 1, isLeadingOrTrailing: first == 0 || index == runes.Length - 1));
        }

        return builder.ToString();
    }

    private static string FormatSpaces(int count, bool isLeadingOrTrailing) => count == 1
        ? isLeadingOrTrailing ? "‹space›" : " "
        : string.Create(CultureInfo.InvariantCulture, $"‹{count} spaces›");

    private static string? GetInvisibleCharacterName(Rune rune, Rune before) => rune.Value switch
    {
        '\n' => "line break",
        '\r' => "carriage return",
        '\t' => "tab",
        0xA0 => "no-break space",
        ZeroWidthNonJoiner or ZeroWidthJoiner when IsShapedByJoiners(before) => null,
        '‹' or '›' => FormatCodePoint(rune), // Escape the delimiters so that input cannot imitate a marker.
        >= 0xFDD0 and <= 0xFDEF => FormatCodePoint(rune), // Unicode noncharacters never have a glyph.
        _ => IsInvisible(Rune.GetUnicodeCategory(rune)) ? FormatCodePoint(rune) : null,
    };

    private static bool IsInvisible(UnicodeCategory category) => category is UnicodeCategory.Control or UnicodeCategory.Format
        or UnicodeCategory.SpaceSeparator or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;

    private static string FormatCodePoint(Rune rune) => string.Create(CultureInfo.InvariantCulture, $"U+{rune.Value:X4}");

    /// <summary>True for emoji and Arabic, Indic and Southeast Asian scripts, which use zero-width joiners.</summary>
    private static bool IsShapedByJoiners(Rune before) => before.Value is (>= 0x0600 and < 0x1100) or 0xFE0F
        || Rune.GetUnicodeCategory(before) is UnicodeCategory.OtherSymbol or UnicodeCategory.ModifierSymbol;
}
