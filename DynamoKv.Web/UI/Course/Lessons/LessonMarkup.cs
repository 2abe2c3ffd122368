using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>Splits lesson text into plain text, `code`, *emphasis* and the names of nodes.</summary>
internal static partial class LessonMarkup
{
    /// <param name="cluster">The cluster whose node names to recognize, or null to recognize none.</param>
    public static List<LessonFragment> Parse(string text, ClusterSnapshot? cluster)
    {
        var (fragments, end) = (new List<LessonFragment>(), 0);
        foreach (Match match in TokenPattern().Matches(text))
        {
            if (ToFragment(text, match, cluster) is { } fragment)
            {
                fragments.Add(new LessonFragment(text[end..match.Index]));
                fragments.Add(fragment);
                end = match.Index + match.Length;
            }
        }

        fragments.Add(new LessonFragment(text[end..]));
        return fragments;
    }

    private static LessonFragment? ToFragment(string text, Match match, ClusterSnapshot? cluster)
    {
        if (match.Groups[1].Success || match.Groups[2].Success)
        {
            return new LessonFragment(match.Value[1..^1])
            {
                IsCode = match.Groups[1].Success,
                IsEmphasis = match.Groups[2].Success,
            };
        }

        return cluster is not null && NodeId.IsValid(match.Value)
            && cluster.Nodes.TryGetValue(new NodeId(match.Value), out var node)
            && MeansNode(match.Value, text.AsSpan(0, match.Index), text.AsSpan(match.Index + match.Length))
            ? new LessonFragment(match.Value) { Node = NodeStyle.ForNode(node) }
            : null;
    }

    /// <summary>Tells a node's name from the English word or the symbol that has the same spelling.</summary>
    private static bool MeansNode(string name, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        before.EndsWith("node ", StringComparison.OrdinalIgnoreCase) || name switch
        {
            "N" or "R" or "W" => false,
            _ when CapTheoremPattern().IsMatch(after) => false,
            "A" => !SentenceStartPattern().IsMatch(before) || FollowsNamePattern().IsMatch(after)
                || PastOrModalVerbPattern().IsMatch(after),
            "I" => FollowsNamePattern().IsMatch(after),
            _ => true,
        };

    // A word includes its inner colons and hyphens, so that neither "cart:A" nor "B-tree" contains a name.
    [GeneratedRegex(InlineMarkup.SpanPattern + @"|\w+(?:[-:.]\w+)*")]
    private static partial Regex TokenPattern();

    [GeneratedRegex(@"(?:^|[.?!:][""”’')*]*\s)\s*[""“‘'(]?$", RegexOptions.RightToLeft)]
    private static partial Regex SentenceStartPattern();

    // An article precedes a singular noun, so a following word that ends in "s" is a verb, unless it is like "process".
    [GeneratedRegex(@"^(?:$|[,.;:?!)]|['’]s\b| (?:(?:also|still|now|then|never|only|already) )?"
        + @"(?:and|or|is|alone|itself|(?!series\b)[a-z]+[^\Wisu]s)(?![\w-]))")]
    private static partial Regex FollowsNamePattern();

    [GeneratedRegex(@"^ (?:(?:also|still|now|then|never|only|already) )?"
        + @"(?:(?:had|did|can|cannot|could|will|would|must|may|took|wrote|went|came|got)\b"
        + @"|(?:[a-z]+ed|sent|kept|lost|held)(?:[,.;:?!]|$| (?:the|an?|its?|both|no|and|to)\b))")]
    private static partial Regex PastOrModalVerbPattern();

    [GeneratedRegex(@"^ (?:in|of) CAP\b")]
    private static partial Regex CapTheoremPattern();
}
