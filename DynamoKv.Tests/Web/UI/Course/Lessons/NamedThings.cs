using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace DynamoKv.Tests.UI.Course.Lessons;

/// <summary>Compares the keys and nodes in a rendered step's text and question with the step's picture.</summary>
internal static partial class NamedThings
{
    /// <summary>Returns the named keys that have no label, and the named nodes that are not highlighted.</summary>
    /// <param name="lessonText">The lesson file, which tells keys without a colon from values.</param>
    public static string[] FindMissing(IElement lesson, string lessonText)
    {
        IEnumerable<string> Read(string selector) =>
            lesson.QuerySelectorAll(selector).Select(element => element.TextContent.Trim());
        var words = string.Join(' ', PictureText.ReadLines(lesson.QuerySelectorAll(".pane")));
        var keys = Read(".lesson-prose code, .question code").Where(code => KeyRegex().IsMatch(code)
            || lessonText.Contains($"{{ key: {code},", StringComparison.Ordinal));
        var nodes = Read(".lesson-prose .node-mention, .question .node-mention");

        // Only the ring and the topology draw every node, and only a ring with tokens gives keys a position.
        bool HasKey(string key) => lesson.QuerySelector(".ring .bands") is null
            ? words.Contains(key, StringComparison.Ordinal)
            : Read(".key-name:not(.ink-quiet)").Contains(key);
        bool HasNode(string node) => lesson.QuerySelector(".ring .node, .host") is null
            ? Regex.IsMatch(words, $@"\b{node}\b")
            : Read(".node.is-named .badge-name, .host.is-named .badge-name").Contains(node);
        var tokens = lesson.QuerySelector(".token-mark") is null ? [] : TokenRegex()
            .Matches(string.Join(' ', Read(".lesson-prose, .question"))).Select(match => match.Groups[1].Value);
        return
        [
            .. keys.Where(key => !HasKey(key)).Distinct(),
            .. nodes.Where(node => !HasNode(node)).Distinct().Select(node => $"node {node}"),
            .. tokens.Except(Read(".token-mark.is-named .badge-name")).Select(node => $"{node}'s token"),
        ];
    }

    [GeneratedRegex(@"^[a-z]+:\S+$")]
    private static partial Regex KeyRegex();

    [GeneratedRegex(@"([A-Z])'s (?:token|range)")]
    private static partial Regex TokenRegex();
}
