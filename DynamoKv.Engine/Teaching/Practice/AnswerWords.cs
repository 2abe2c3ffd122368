using System.Text.RegularExpressions;

namespace DynamoKv.Engine.Practice;

/// <summary>Splits a typed answer into words and numbers, ignoring case, spacing, separators and brackets.</summary>
internal static partial class AnswerWords
{
    /// <summary>Returns the uppercase words and numbers, or none if the text has a symbol that could matter.</summary>
    public static string[] Split(string? typed) => typed is null || MeaningfulSymbolRegex().IsMatch(typed)
        ? []
        : [.. WordRegex().Matches(typed.ToUpperInvariant()).Select(word => word.Value).Where(word => word != "AND")];

    public static int? ReadNumber(string word) =>
        int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>
    /// Reads pairs such as "B 1 A 2", or one bare number for each name. Returns the numbers in the order of the names,
    /// with null for an omitted name. Returns null if a name is unknown or repeated.
    /// </summary>
    public static int?[]? ReadNamedNumbers(string[] words, string[] names)
    {
        var numbers = Array.ConvertAll(words, ReadNumber);
        if (numbers.All(number => number is not null))
        {
            return numbers.Length == names.Length ? numbers : null;
        }

        var values = new int?[names.Length];
        for (var i = 0; i < words.Length; i += 2)
        {
            var index = Array.IndexOf(names, words[i]);
            if (index < 0 || values[index] is not null || numbers.ElementAtOrDefault(i + 1) is not { } number)
            {
                return null;
            }

            values[index] = number;
        }

        return values;
    }

    [GeneratedRegex("[A-Z]+|[0-9]+")]
    private static partial Regex WordRegex();

    // Ignoring one of these symbols would change the meaning of the answer.
    [GeneratedRegex(
        """
        [^A-Za-z0-9\s,;:.=/|&()\[\]{}<>⟨⟩→'"“”‘’_-]  # an unknown character
        | (?<![A-Za-z]\s*)-\s*[0-9]                  # a negative number, or a range such as 1-3
        | [0-9]\s*-\s*[Kk]                           # a range such as k1-k3
        | [0-9]\.[0-9]                               # a decimal point
        | [A-Za-z]\s*[<>]=?\s*[0-9]                  # a comparison such as R > 2
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex MeaningfulSymbolRegex();
}
