using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Documents;

/// <summary>Checks that links, their anchors, and the manual's paths in source files all resolve.</summary>
public sealed partial class DocumentLinkTests
{
    private const string IndexPage = "docs/README.md";

    private static readonly string[] TextExtensions =
        ["", ".md", ".cs", ".razor", ".resx", ".js", ".css", ".csproj", ".props", ".yaml", ".yml", ".py", ".sh", ".conf"];

    private static readonly string[] Folders =
    [
        "docs", "deploy", "examples", "exercises", "scenarios", ".ci", ".github",
        "DynamoKv.Benchmarks", "DynamoKv.Bunit", "DynamoKv.Client", "DynamoKv.Engine", "DynamoKv.Tests", "DynamoKv.Web",
    ];

    private static readonly string[] Files =
    [
        .. Folders.Select(Repository.GetPath).SelectMany(ListFiles).Concat(Directory.EnumerateFiles(Repository.Root))
            .Where(path => TextExtensions.Contains(Path.GetExtension(path)))
            .Select(path => Path.GetRelativePath(Repository.Root, path).Replace('\\', '/')),
    ];

    private static IEnumerable<string> Pages => Files.Where(path => Path.GetExtension(path) == ".md");

    [Fact]
    public void Every_relative_link_and_picture_has_a_target() =>
        ProblemAssert.None(Pages.SelectMany(page => FindBrokenLinks(page, Read(page)).Select(link => $"{page}: {link}")));

    [Fact]
    public void Every_manual_path_named_in_a_file_exists() =>
        ProblemAssert.None(Files.SelectMany(file => FindBrokenPaths(Read(file)).Select(path => $"{file}: {path}")));

    [Fact]
    public void Every_page_is_within_two_links_of_the_readme()
    {
        Assert.Contains(IndexPage, FindLinks(Read("README.md")));
        ProblemAssert.None(Pages
            .Where(page => page.Split('/') is ["docs", not ("adr" or "README.md"), ..])
            .Except(FindLinks(Read(IndexPage)).Select(link => $"docs/{link}")));
    }

    [Fact]
    public void Detects_a_missing_page_anchor_or_picture() => Assert.Equal(
        ["gone.md", "#gone", "reference/limits.md#gone", "gone.png"],
        FindBrokenLinks(IndexPage, "[a](gone.md) [b](#gone) [c](#teach) [d](reference/limits.md#gone) <img src=\"gone.png\">"));

    [Theory]
    [InlineData("gone.md")]
    [InlineData("README.md#gone")]
    [InlineData("adr/9999")]
    public void Detects_a_missing_manual_path(string path) =>
        Assert.Equal($"docs/{path}", Assert.Single(FindBrokenPaths($"See docs/{path}, {IndexPage} and docs/adr/0001.")));

    private static IEnumerable<string> ListFiles(string folder) =>
        Directory.EnumerateDirectories(folder)
            .Where(child => Path.GetFileName(child) is not ("bin" or "obj" or "lib" or "TestResults" or "secrets"))
            .SelectMany(ListFiles).Concat(Directory.EnumerateFiles(folder));

    private static string Read(string path) => File.ReadAllText(Repository.GetPath(path));

    private static IEnumerable<string> FindLinks(string text) =>
        LinkRegex().Matches(CodeBlockRegex().Replace(text, "")).Select(match => match.Groups[1].Value);

    private static IEnumerable<string> FindBrokenLinks(string page, string text) =>
        FindLinks(text).Where(link => !Exists(link[0] == '#' ? page + link : Path.Combine(Path.GetDirectoryName(page)!, link)));

    private static IEnumerable<string> FindBrokenPaths(string text) =>
        ManualPathRegex().Matches(text).Select(match => match.Value)
            .Where(path => !Exists(path) && !Pages.Any(page => page.StartsWith($"{path}-", StringComparison.Ordinal)));

    private static bool Exists(string target)
    {
        var parts = target.Split('#');
        return Path.Exists(Repository.GetPath(parts[0])) && (parts.Length == 1 || FindAnchors(parts[0]).Contains(parts[1]));
    }

    // Follows GitHub's rules, which number the repetitions of a heading.
    private static IEnumerable<string> FindAnchors(string page) =>
        HeadingRegex().Matches(CodeBlockRegex().Replace(Read(page), ""))
            .GroupBy(match => PunctuationRegex().Replace(match.Groups[1].Value, "").Replace(' ', '-').ToLowerInvariant())
            .SelectMany(group => group.Select((_, index) => index == 0 ? group.Key : $"{group.Key}-{index}"));

    [GeneratedRegex("""(?:\]\(|src="|srcset=")(?!/)([^)":\s]+)[)"]""")]
    private static partial Regex LinkRegex();

    // A decision record can be cited by its number alone.
    [GeneratedRegex(@"(?<![\w/])docs/(?:[\w./-]+\.(?:md|json|py|yaml|png|svg)(?:#[\w-]+)?|adr/\d{4})")]
    private static partial Regex ManualPathRegex();

    [GeneratedRegex("^ *```.*?^ *```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex CodeBlockRegex();

    [GeneratedRegex("^#+ (.+)", RegexOptions.Multiline)]
    private static partial Regex HeadingRegex();

    [GeneratedRegex(@"[^\w -]")]
    private static partial Regex PunctuationRegex();
}
