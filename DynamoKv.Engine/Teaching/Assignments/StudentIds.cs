namespace DynamoKv.Engine.Assignments;

/// <summary>Validates student IDs, and decides which spellings identify the same student.</summary>
internal static class StudentIds
{
    public const int MaxLength = 64;

    /// <summary>The distance from the full-width characters of East Asian keyboards to ASCII.</summary>
    private const int FullWidthOffset = '\uFF01' - '!';

    /// <summary>
    /// Returns the form that selects variants: lowercase, with single spaces and without full-width characters. Saved
    /// submissions depend on the result, so it must never change.
    /// </summary>
    public static string Normalize(string student)
    {
        var narrow = string.Concat(
            student.Select(c => c is >= '\uFF01' and <= '\uFF5E' ? (char)(c - FullWidthOffset) : c));
        var words = narrow.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries);

        // The round trip unifies letters that have two lowercase forms, such as the Greek sigma.
        return string.Join(' ', words).ToUpperInvariant().ToLowerInvariant();
    }

    /// <summary>Returns the reason that an ID cannot be used, or null if it is valid.</summary>
    public static string? FindProblem(string student) => student.Trim() switch
    {
        "" => "The student ID is empty. Enter the ID that your teacher asked for.",
        { Length: > MaxLength } => $"The student ID is longer than {MaxLength} characters. Enter a shorter ID.",
        var id => id.EnumerateRunes().Select(FindProblem).FirstOrDefault(problem => problem is not null),
    };

    // string.Normalize does nothing with invariant globalization, so a separate accent cannot be composed.
    private static string? FindProblem(Rune rune) => rune.Value is >= 0x300 and <= 0x36F
        ? $"The student ID contains an accent that is separate from its letter (U+{rune.Value:X4}). "
            + "Retype the accented letter. If this message remains, enter the ID without accents."
        : rune == Rune.ReplacementChar || Rune.GetUnicodeCategory(rune) is UnicodeCategory.Control
            or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator
        ? $"The student ID contains an invisible or damaged character (U+{rune.Value:X4}). "
            + "Clear the field, and type the ID instead of pasting it."
        : null;
}
