namespace DynamoKv.Web.Components.Texts;

/// <summary>How much room letters take in a picture, which can't break or measure a text by itself.</summary>
internal static class LetterWidth
{
    /// <summary>How wide a bold letter is, in parts of its size: near enough for a margin of 8 on both sides.</summary>
    public static double Bold(char letter) => letter switch
    {
        'i' or 'j' or 'l' or 'I' or '.' or ',' or ':' or ';' or '\'' or '|' or '!' or ' ' => 0.32,
        'f' or 'r' or 't' or '-' or '(' or ')' or '/' => 0.42,
        'm' or 'w' or 'M' or 'W' or '@' or '%' or '→' or '…' => 0.98,
        >= 'A' and <= 'Z' => 0.74,
        'Æ' or 'Œ' or 'Ж' or 'Ш' or 'Щ' or 'Ю' or 'Љ' or 'Њ' => 1.25,
        'æ' or 'œ' or 'Μ' or 'М' or 'Ф' or 'Ы' or 'ж' or 'ф' or 'ш' or 'щ' or 'ы' or 'ю' or 'љ' or 'њ' or '—' => 1.05,
        '#' or '&' or '+' or '<' or '=' or '>' or '^' or '~' => 0.84,
        >= '\u2190' => 1, // arrows, signs, pictures, and the scripts of East Asia
        > 'z' when char.IsLetter(letter) => char.IsUpper(letter) ? 0.84 : 0.7,
        _ => 0.6,
    };

    /// <summary>How wide a letter is where all have one width.</summary>
    public static double Fixed(char letter) => letter >= '\u2E80' ? 1.21 : 0.605;
}
