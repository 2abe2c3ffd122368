namespace DynamoKv.Engine.Texts;

/// <summary>Suggests the known word that is closest to a misspelled word.</summary>
internal static class NearestWord
{
    // One edit costs more than all the tie-breaking penalties combined.
    private const int EditCost = 1_000;
    private const int InsertOrDeleteCost = EditCost + 2;
    private const int SubstitutionCost = EditCost + 4; // A letter is omitted or doubled more often than it is mistyped.
    private const int CaseChangeCost = 1;
    private const int MaxWordLength = 64;

    /// <summary>Returns a suggestion such as "Did you mean 'partition'?", or else a list of the known words.</summary>
    public static string Advice(string unknown, IReadOnlyCollection<string> known) =>
        Find(unknown, known) is { } word ? $"Did you mean '{word}'?"
        : known.Count == 0 ? "There are no valid choices here."
        : known.Count == 1 ? $"Expected '{known.First()}'."
        : $"Expected one of: {string.Join(", ", known)}.";

    /// <summary>Returns the closest word, or null if none is close. Ties go to the more common typo.</summary>
    public static string? Find(string unknown, IReadOnlyCollection<string> known)
    {
        ArgumentNullException.ThrowIfNull(unknown);
        if (unknown.Length > MaxWordLength)
        {
            return null;
        }

        return RankCandidates(unknown, known).FirstOrDefault().Word;
    }

    /// <summary>Returns all close words that have the smallest edit distance, in ordinal order.</summary>
    public static IReadOnlyList<string> FindAll(string unknown, IReadOnlyCollection<string> known)
    {
        ArgumentNullException.ThrowIfNull(unknown);
        var near = unknown.Length > MaxWordLength ? [] : RankCandidates(unknown, known).ToArray();
        return [.. near.TakeWhile(candidate => candidate.Cost / EditCost == near[0].Cost / EditCost).Select(candidate => candidate.Word).Order(StringComparer.Ordinal)];
    }

    /// <summary>Returns true if the words differ by one edit or transposition, ignoring case.</summary>
    public static bool IsOneLetterOff(string unknown, string word)
    {
        ArgumentNullException.ThrowIfNull(unknown);
        ArgumentNullException.ThrowIfNull(word);
        return unknown.Length <= MaxWordLength && GetEditDistance(unknown, word) / EditCost == 1;
    }

    private static IEnumerable<(string Word, int Cost)> RankCandidates(string unknown, IReadOnlyCollection<string> known) =>
        known.Select(word => (Word: word, Cost: GetEditDistance(unknown, word))).Where(candidate => IsCloseEnough(candidate.Cost / EditCost, unknown, candidate.Word))
            .OrderBy(candidate => candidate.Cost).ThenBy(candidate => candidate.Word, StringComparer.Ordinal);

    // Allow two edits, or more in a long word. At least half of the letters must match, so 'q' is not close to 'n'.
    private static bool IsCloseEnough(int edits, string unknown, string word) =>
        edits <= Math.Max(2, unknown.Length / 3) && edits <= Math.Max(unknown.Length, word.Length) / 2;

    /// <summary>Weights insertions, deletions, substitutions and transpositions by their costs.</summary>
    private static int GetEditDistance(string left, string right)
    {
        var rows = new int[left.Length + 1, right.Length + 1];
        for (var i = 0; i <= left.Length; i++)
        {
            rows[i, 0] = i * InsertOrDeleteCost;
        }

        for (var j = 0; j <= right.Length; j++)
        {
            rows[0, j] = j * InsertOrDeleteCost;
        }

        for (var i = 1; i <= left.Length; i++)
        {
            for (var j = 1; j <= right.Length; j++)
            {
                rows[i, j] = Math.Min(Math.Min(rows[i - 1, j], rows[i, j - 1]) + InsertOrDeleteCost, rows[i - 1, j - 1] + GetSubstitutionCost(left[i - 1], right[j - 1]));
                if (i > 1 && j > 1 && left[i - 1] == right[j - 2] && left[i - 2] == right[j - 1])
                {
                    rows[i, j] = Math.Min(rows[i, j], rows[i - 2, j - 2] + EditCost);
                }
            }
        }

        return rows[left.Length, right.Length];
    }

    private static int GetSubstitutionCost(char left, char right) =>
        left == right ? 0 : char.ToUpperInvariant(left) == char.ToUpperInvariant(right) ? CaseChangeCost : SubstitutionCost;
}
