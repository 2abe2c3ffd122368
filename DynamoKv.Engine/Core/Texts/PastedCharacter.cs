namespace DynamoKv.Engine.Texts;

/// <summary>
/// An invisible or look-alike character that a word processor or web page substituted for a space, quote or hyphen.
/// Such characters often cause parse errors that are hard to see.
/// </summary>
/// <param name="Index">The zero-based position in the text.</param>
/// <param name="Name">A description, such as "a no-break space (U+00A0)".</param>
/// <param name="Instead">The intended input, such as "a space".</param>
internal sealed record PastedCharacter(int Index, string Name, string Instead)
{
    private const string Space = "a space";
    private const string Nothing = "nothing";
    private const string DoubleQuote = "\"";
    private const string SingleQuote = "'";

    private static readonly Dictionary<char, (string Name, string Instead)> KnownCharacters = new()
    {
        ['\u00A0'] = ("a no-break space", Space),
        ['\u2007'] = ("a figure space", Space),
        ['\u2009'] = ("a thin space", Space),
        ['\u202F'] = ("a narrow no-break space", Space),
        ['\u3000'] = ("an ideographic space", Space),
        ['\u00AD'] = ("a soft hyphen", Nothing),
        ['\u200B'] = ("a zero-width space", Nothing),
        ['\u200E'] = ("a left-to-right mark", Nothing),
        ['\u2060'] = ("a word joiner", Nothing),
        ['\uFEFF'] = ("a byte order mark", Nothing),
        ['\u2010'] = ("a typographic hyphen", "-"),
        ['\u2011'] = ("a no-break hyphen", "-"),
        ['\u2013'] = ("a dash", "-"),
        ['\u2014'] = ("a dash", "-"),
        ['\u2212'] = ("a minus sign", "-"),
        ['\u2018'] = ("a typographic quote", SingleQuote),
        ['\u2019'] = ("a typographic quote", SingleQuote),
        ['\u201A'] = ("a typographic quote", SingleQuote),
        ['\u201C'] = ("a typographic quote", DoubleQuote),
        ['\u201D'] = ("a typographic quote", DoubleQuote),
        ['\u201E'] = ("a typographic quote", DoubleQuote),
        ['\u00AB'] = ("a typographic quote", DoubleQuote),
        ['\u00BB'] = ("a typographic quote", DoubleQuote),
        ['\uFF1A'] = ("a full-width colon", ":"),
        ['\uFF0C'] = ("a full-width comma", ","),
    };

    public string Advice => $"Character {(Index + 1).ToString(CultureInfo.InvariantCulture)} is {Name}. {FixInstruction}";

    private string FixInstruction => Instead switch
    {
        Nothing => "Delete it.",
        Space => "Replace it with a regular space.",
        DoubleQuote or SingleQuote => $"Replace it with a straight quote ({Instead}).",
        _ => $"Replace it with '{Instead}'.",
    };

    /// <summary>
    /// Describes the first suspicious character on the given 1-based line or the line before it, because parsers may
    /// report errors one line late. Returns an empty string if there is none.
    /// </summary>
    public static string Near(string text, int line)
    {
        ArgumentNullException.ThrowIfNull(text);
        var lines = text.Split('\n');
        for (var number = Math.Min(line, lines.Length); number >= Math.Max(1, line - 1); number--)
        {
            if (In(lines[number - 1]) is { } pasted)
            {
                return string.Create(CultureInfo.InvariantCulture, $" Line {number}, column {pasted.Index + 1} contains {pasted.Name}. {pasted.FixInstruction}");
            }
        }

        return "";
    }

    /// <summary>Returns the first suspicious character in the text, or null if there is none.</summary>
    public static PastedCharacter? In(string text) => FindFirst(text, _ => true);

    /// <summary>Returns the first invisible character, look-alike space or leading curly quote, or null.</summary>
    public static PastedCharacter? Disguising(string text) =>
        FindFirst(text, pasted => pasted.Instead is Space or Nothing || (pasted.Index == 0 && pasted.Instead is DoubleQuote or SingleQuote));

    private static PastedCharacter? FindFirst(string text, Func<PastedCharacter, bool> predicate)
    {
        ArgumentNullException.ThrowIfNull(text);
        for (var index = 0; index < text.Length; index++)
        {
            if (text[index] > '\u007F' && KnownCharacters.TryGetValue(text[index], out var known)
                && new PastedCharacter(index, string.Create(CultureInfo.InvariantCulture, $"{known.Name} (U+{(int)text[index]:X4})"), known.Instead) is var pasted && predicate(pasted))
            {
                return pasted;
            }
        }

        return null;
    }
}
