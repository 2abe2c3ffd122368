// Checks that the documentation's file references resolve, and that it justifies every package.
using System.Text.RegularExpressions;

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
    public void Every_package_is_listed_in_the_dependencies_ADR()
    {
        var reasons = File.ReadAllText(Repository.GetPath("docs/adr/0004-dependencies.md"));
        var packages = PackageRegex().Matches(File.ReadAllText(Repository.GetPath("Directory.Packages.props"))).Select(match => match.Groups[1].Value).ToArray();

        Assert.NotEmpty(packages);
        ProblemAssert.None(packages.Where(package => !reasons.Contains($"| {package} |", StringComparison.Ordinal)));
    }

    private static IEnumerable<string> FindFileReferences(string text) =>
        FileNameRegex().Matches(text).Select(match => match.Groups[1].Value).Distinct();

    private static bool Exists(string path) => File.Exists(Repository.GetPath(path)) || Directory.Exists(Repository.GetPath(path));

    [GeneratedRegex(@"`((?:[\w.-]+/)*[\w.-]+\.(?:cs|razor|js|css|md|json|sln|props|txt)|(?:DynamoKv\.\w+|docs|\.ci)(?:/[\w.-]+)*/?)`")]
    private static partial Regex FileNameRegex();

    [GeneratedRegex("PackageVersion Include=\"([^\"]+)\"")]
    private static partial Regex PackageRegex();
}
