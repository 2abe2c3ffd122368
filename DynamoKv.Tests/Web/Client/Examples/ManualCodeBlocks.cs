using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>Extracts the fenced code blocks from the client's documentation.</summary>
internal static partial class ManualCodeBlocks
{
    public const string ManualPage = "docs/build/writing-an-application.md";
    public const string SessionsPage = "docs/build/sessions.md";
    public const string PackagePage = "DynamoKv.Client/README.md";

    public static string[] Read(string page, string language) =>
        [.. BlockRegex().Matches(File.ReadAllText(Repository.GetPath(page)))
            .Where(block => block.Groups["language"].Value == language)
            .Select(block => block.Groups["code"].Value)];

    [GeneratedRegex(@"^```(?<language>\w+)\n(?<code>.*?)^```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex BlockRegex();
}
