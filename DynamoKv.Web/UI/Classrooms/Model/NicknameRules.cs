namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>Validates nicknames, rejecting any that could be an email address or a spreadsheet formula.</summary>
public static class NicknameRules
{
    /// <summary>Validates a nickname and normalizes its whitespace, or returns the reason it is invalid.</summary>
    public static (string Name, ClassroomError Refusal) Parse(string? input)
    {
        if ((input ?? string.Empty).Length > 8 * ClassLimits.MaxNicknameLength)
        {
            return (string.Empty, ClassroomError.NicknameTooLong);
        }

        var name = string.Join(' ', (input ?? string.Empty).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        if (name.Length == 0)
        {
            return (name, ClassroomError.MissingNickname);
        }

        if (!name.CanBeNormalized() || !char.IsLetterOrDigit(name[0]) || !name.All(IsAllowedCharacter))
        {
            return (string.Empty, ClassroomError.InvalidNickname);
        }

        name = name.Normalize(NormalizationForm.FormC);
        return name.Length > ClassLimits.MaxNicknameLength ? (string.Empty, ClassroomError.NicknameTooLong) : (name, ClassroomError.None);
    }

    /// <summary>Appends a number to a nickname that is taken, as in "Ann 2". The name is never truncated.</summary>
    public static string MakeUnique(string name, IReadOnlyCollection<string> taken)
    {
        var unique = name;
        var visible = taken.Select(RemoveJoiners).ToHashSet(StringComparer.OrdinalIgnoreCase);
        for (var number = 2; visible.Contains(RemoveJoiners(unique)); number++)
        {
            var suffix = string.Create(CultureInfo.InvariantCulture, $" {number}");
            unique = name + suffix;
        }

        return unique;
    }

    private static bool IsAllowedCharacter(char letter) =>
        char.IsLetterOrDigit(letter) || letter is ' ' or '.' or '-' or '\'' or '‘' or '’' || IsJoiner(letter)
        || char.GetUnicodeCategory(letter) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;

    // Persian and Indic names need the zero-width joiners, but an invisible character must not make a name unique.
    private static bool IsJoiner(char letter) => letter is '\u200C' or '\u200D';

    private static string RemoveJoiners(string name) => string.Concat(name.Where(letter => !IsJoiner(letter)));

    // Unicode normalization fails on unpaired surrogates.
    private static bool CanBeNormalized(this string name) => !name.Any(char.IsSurrogate);
}
