using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Documents;

/// <summary>A command in a page's console block, and the lines that it must print. "..." matches any text.</summary>
internal sealed partial record TranscriptStep(string Command, IReadOnlyList<string> Excerpts)
{
    public static IEnumerable<TranscriptStep> ExtractFromMarkdown(string markdown) =>
        ConsoleBlockRegex().Matches(markdown)
            .SelectMany(block => block.Groups[1].Value.Split("\n$ ", StringSplitOptions.RemoveEmptyEntries))
            .Select(step => step.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            .Select(lines => new TranscriptStep(lines[0], lines[1..]));

    /// <summary>Returns whether each excerpt matches a whole line, in any order, because siblings have none.</summary>
    public bool Matches(string output) => Excerpts.All(excerpt => Regex.IsMatch(
        output,
        $"^ *{string.Join(".*", excerpt.Split("...", StringSplitOptions.TrimEntries).Select(Regex.Escape))}$",
        RegexOptions.Multiline));

    [GeneratedRegex("```console(\n.*?)```", RegexOptions.Singleline)]
    private static partial Regex ConsoleBlockRegex();
}
