// Checks that the documentation's file references resolve, and that it justifies every package.
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace DynamoKv.Tests.Architecture;

public sealed partial class DocumentationTests
{
    [Theory]
    [InlineData("ARCHITECTURE.md")]
    [InlineData("docs/contributing/extending.md")]
    [InlineData("docs/contributing/pages.md")]
    [InlineData("docs/contributing/experiments-and-grading.md")]
    public void Every_file_mentioned_in_an_architecture_document_exists(string document)
    {
        var paths = FindFileReferences(File.ReadAllText(Repository.GetPath(document))).ToList();

        Assert.NotEmpty(paths);
        ProblemAssert.None(paths.Where(path => !Exists(path)));
    }

    [Fact]
    public void Detects_a_reference_to_a_missing_file() =>
        Assert.Equal(["DynamoKv.Engine/Nowhere.cs"], FindFileReferences("see `DynamoKv.Engine/Nowhere.cs` and `README.md`").Where(path => !Exists(path)));

    [Fact]
    public void Every_package_has_a_comment_with_its_reason()
    {
        var packages = XDocument.Load(Repository.GetPath("Directory.Packages.props")).Descendants("PackageVersion").ToArray();

        Assert.NotEmpty(packages);
        ProblemAssert.None(packages.Where(package => package.PreviousNode is not XComment).Select(package => package.ToString()));
    }

    private static IEnumerable<string> FindFileReferences(string text) =>
        FileNameRegex().Matches(text).Select(match => match.Groups[1].Value).Distinct();

    private static bool Exists(string path) => File.Exists(Repository.GetPath(path)) || Directory.Exists(Repository.GetPath(path));

    [GeneratedRegex(@"`((?:[\w.-]+/)*[\w.-]+\.(?:cs|razor|js|css|md|json|sln|props|txt)|(?:DynamoKv\.\w+|docs|\.ci)(?:/[\w.-]+)*/?)`")]
    private static partial Regex FileNameRegex();
}
