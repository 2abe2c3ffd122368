// Checks formatting that the compiler does not enforce: line endings, whitespace and the order of using directives.
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Architecture;

public sealed partial class SourceFormattingTests
{
    [Fact]
    public void Source_files_use_LF_and_have_no_tabs_or_trailing_whitespace() =>
        ProblemAssert.None(Repository.Sources.SelectMany(file => FindWhitespaceProblems(file.Path, File.ReadAllText(Repository.GetPath(file.Path)))));

    [Theory]
    [InlineData("DynamoKv.Engine/Core/Node/MembershipChanges/")]
    [InlineData("DynamoKv.Engine/Core/Node/Transfers/")]
    public void Code_for_membership_changes_fits_in_120_columns(string folder)
    {
        var files = Repository.Sources.Where(file => file.Path.StartsWith(folder, StringComparison.Ordinal)).ToList();

        Assert.NotEmpty(files);
        ProblemAssert.None(
            from file in files
            from line in file.Lines.Index()
            where line.Item.Length > 120
            select $"{file.Path}:{line.Index + 1} is longer than 120 columns");
    }

    [Fact]
    public void Using_directives_are_sorted() =>
        ProblemAssert.None(Repository.Sources.Where(file => file.Extension == ".cs").Select(FindMisplacedUsing).OfType<string>());

    /// <summary>
    /// "dotnet run" prints the path of a launch settings file to standard output, which corrupts output that other
    /// programs parse.
    /// </summary>
    [Fact]
    public void No_project_has_launch_settings() => Assert.DoesNotContain(
        Directory.EnumerateDirectories(Repository.Root, "DynamoKv.*"),
        project => File.Exists(Path.Combine(project, "Properties", "launchSettings.json")));

    [Theory]
    [InlineData("class A;\n", 0)]
    [InlineData("", 0)]
    [InlineData("class A;", 1)]
    [InlineData("class A;\r\n", 1)]
    [InlineData("class A; \nclass B;\n", 1)]
    [InlineData("\tclass A;\n", 1)]
    public void Whitespace_check_detects_bad_line_endings_tabs_and_trailing_spaces(string text, int problems) =>
        Assert.Equal(problems, FindWhitespaceProblems("A.cs", text).Count());

    [Theory]
    [InlineData("using System.Text; using DynamoKv.Engine; using DynamoKv.Engine.Ring; using static System.Math; using A = System.Int32;", null)]
    [InlineData("using DynamoKv.Engine; using System.Text;", "A.cs:2: 'System.Text' stands too late")]
    [InlineData("using System.Text; using System.Linq;", "A.cs:2: 'System.Linq' stands too late")]
    [InlineData("using static System.Math; using Xunit;", "A.cs:2: 'Xunit' stands too late")]
    public void Using_order_check_detects_a_misplaced_directive(string usings, string? problem) =>
        Assert.Equal(problem, FindMisplacedUsing(new SourceFile("A.cs", usings.Replace("; ", ";\n", StringComparison.Ordinal).Split('\n'))));

    private static IEnumerable<string> FindWhitespaceProblems(string path, string text)
    {
        if (text.Contains('\r', StringComparison.Ordinal))
        {
            yield return $"{path}: lines must end with \\n only";
        }

        if (text.Length > 0 && !text.EndsWith('\n'))
        {
            yield return $"{path}: the file does not end with a newline";
        }

        if (text.Contains('\t', StringComparison.Ordinal))
        {
            yield return $"{path}: use spaces instead of tabs";
        }

        if (TrailingWhitespaceRegex().IsMatch(text))
        {
            yield return $"{path}: a line has trailing whitespace";
        }
    }

    /// <summary>
    /// Reports the first using directive that is out of order, or returns null. The order is System namespaces, other
    /// namespaces, static usings, then aliases. Each group is sorted by name segment.
    /// </summary>
    private static string? FindMisplacedUsing(SourceFile file)
    {
        (int Group, string Name)? last = null;
        foreach (var (number, line) in file.Lines.Index())
        {
            if (UsingRegex().Match(line) is not { Success: true } match)
            {
                continue;
            }

            var name = match.Groups["name"].Value;
            var group = match.Groups["alias"].Success ? 3 : match.Groups["static"].Success ? 2 : name.Split('.')[0] == "System" ? 0 : 1;
            // The replacement separator sorts before any letter.
            var sortKey = (Group: group, Name: name.Replace('.', '\u0001'));
            if (last is var (before, other) && (sortKey.Group, string.Compare(sortKey.Name, other, StringComparison.OrdinalIgnoreCase)).CompareTo((before, 0)) < 0)
            {
                return $"{file.FormatLocation(number)}: '{name}' stands too late";
            }

            last = sortKey;
        }

        return null;
    }

    [GeneratedRegex(@"^(global )?using (?<static>static )?(?<alias>\w+ = )?(?<name>[\w.]+)[^(]*;$")]
    private static partial Regex UsingRegex();

    [GeneratedRegex("[ \t]\r?\n")]
    private static partial Regex TrailingWhitespaceRegex();
}
