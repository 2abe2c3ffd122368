using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Documents;

/// <summary>Formats and checks the reference pages that are generated from the product's declarations.</summary>
internal static partial class GeneratedPage
{
    /// <summary>Fails if the page is outdated. With DYNAMOKV_REWRITE=1, regenerates the page first.</summary>
    public static void AssertCurrent(string path, string testClass, IEnumerable<string> lines)
    {
        var command = $"DYNAMOKV_REWRITE=1 dotnet test --filter {testClass}";
        var expected = $"{string.Join('\n', lines)}\n\nThis page is generated. To update it, run `{command}`.\n";
        if (Environment.GetEnvironmentVariable("DYNAMOKV_REWRITE") == "1")
        {
            File.WriteAllText(Repository.GetPath(path), expected);
        }

        Assert.True(expected == File.ReadAllText(Repository.GetPath(path)), $"{path} is outdated. Run: {command}");
    }

    /// <summary>Separates a final "Default: ..." sentence from a description.</summary>
    public static (string Text, string? Default) SplitDefault(string description) =>
        description.Split(" Default: ", 2) is [var text, var value] ? (text, value.TrimEnd('.')) : (description, null);

    /// <summary>Formats quoted text, options, URLs and words with placeholders as code.</summary>
    public static string ToMarkdown(string text) => CodeRegex().Replace(text, "`${code}`");

    public static string FormatRow(params string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", @"\|", StringComparison.Ordinal)))} |";

    [GeneratedRegex(@"(?<!\w)'(?<code>[^']+)'(?!\w)"
        + @"|(?<![^\s(])(?<code>dynamokv\b|(?:--\w|[^\s(']*(?:<[\w ]+>|://|__))\S*?(?=[.,:;)]*(?:\s|$)))")]
    private static partial Regex CodeRegex();
}
