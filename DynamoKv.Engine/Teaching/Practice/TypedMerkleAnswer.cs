using System.Text.RegularExpressions;

namespace DynamoKv.Engine.Practice;

/// <summary>A typed answer to a <see cref="CompareMerkleTreesQuestion"/>.</summary>
/// <param name="Leaves">Distinct leaf numbers in ascending order.</param>
internal sealed partial record TypedMerkleAnswer(int Hashes, int[] Leaves)
{
    private static readonly string[] FillerWords =
    [
        "THE", "NUMBER", "OF", "IN", "TOTAL", "IS", "ARE", "A", "SENDS", "SENT", "EXCHANGED", "COMPARED", "THAT",
        "DIFFER", "DIFFERS", "DIFFERING", "DIFFERENT",
    ];

    /// <summary>
    /// Reads "9 hashes, leaves 3 and 6", "L3 L6, hashes: 9" or "9; 3, 6". The count comes first unless it has a label.
    /// Returns null for any other form.
    /// </summary>
    public static TypedMerkleAnswer? Read(string[] words)
    {
        string[] kept = [.. words.Where(word => !FillerWords.Contains(word))];
        var match = ShapeRegex().Match(string.Concat(kept.Select(Classify)));
        return match.Success ? new(Numbers("count").Single(), [.. Numbers("leaf").Distinct().Order()]) : null;

        IEnumerable<int> Numbers(string group) =>
            match.Groups[group].Captures.Select(capture => AnswerWords.ReadNumber(kept[capture.Index])!.Value);
    }

    private static char Classify(string word) => word switch
    {
        "HASH" or "HASHES" or "H" or "COMPARISONS" => 'H',
        "LEAF" or "LEAVES" or "LEAFS" or "L" => 'L',
        _ => AnswerWords.ReadNumber(word) is null ? '?' : 'n',
    };

    // Matches one character per word. A number between the count and a leaf label, as in "9 hashes, 2 leaves: 3, 6",
    // could be a leaf or a count of leaves, so it does not match.
    [GeneratedRegex(
        """
        ^ (H (?<count>n) | (?<count>n) H?)  ((L+ (?<leaf>n)+)+ | (?<leaf>n)+) $
        | ^ ((L+ (?<leaf>n)+)+ | (?<leaf>n)+)  (H (?<count>n) | (?<count>n) H) $
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex ShapeRegex();
}
