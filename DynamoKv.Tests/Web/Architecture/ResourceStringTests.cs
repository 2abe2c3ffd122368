// Checks that every UI resource string is used, and only by its own layer or a higher one.
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace DynamoKv.Tests.Architecture;

public sealed partial class ResourceStringTests
{
    private const string PagesPath = "DynamoKv.Web/UI";

    private static readonly string[] WebSourceLines =
        [.. Repository.Sources.Where(file => file.IsIn("DynamoKv.Web") && file.Extension is ".cs" or ".razor").SelectMany(file => file.Lines)];

    private static readonly string[] ResourceNames =
        [.. Directory.EnumerateFiles(Repository.GetPath(PagesPath), "*.resx", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).SelectMany(ReadResourceNames)];

    [Fact]
    public void Every_resource_string_is_used() => ProblemAssert.None(FindUnused(ResourceNames, WebSourceLines));

    [Fact]
    public void Detects_an_unused_resource_string() =>
        Assert.Equal(["NavText.Old"], FindUnused(["NavText.Play", "NavText.Old"], ["<a>@NavText.Play</a>", "NavText.Older"]));

    /// <summary>All resource classes share one namespace, so the check of the assemblies cannot see this.</summary>
    [Fact]
    public void No_page_folder_uses_a_string_of_a_higher_layer() =>
        ProblemAssert.None(FindUpwardUses(Repository.Sources));

    [Fact]
    public void Detects_a_string_of_a_higher_layer() => Assert.Single(FindUpwardUses(
    [
        new SourceFile($"{PagesPath}/Views/A.razor", ["@LabText.Title", "@ControlText.Cancel"]),
        new SourceFile($"{PagesPath}/Lab/B.razor", ["@LabText.Title"]),
    ]));

    private static IEnumerable<string> FindUpwardUses(IEnumerable<SourceFile> files)
    {
        var folders = LayeringRules.PageFolders.ToList();
        int GetRank(string path) => folders.IndexOf(path.Split('/', '\\')[0]);
        var root = Repository.GetPath(PagesPath);
        var ranks = Directory.EnumerateFiles(root, "*.resx", SearchOption.AllDirectories).ToDictionary(
            path => Path.GetFileNameWithoutExtension(path), path => GetRank(Path.GetRelativePath(root, path)));
        return files.Where(file => file.IsIn(PagesPath) && file.Extension is ".cs" or ".razor").SelectMany(
            file => file.Lines.SelectMany(line => ResourceReferenceRegex().Matches(line))
                .Where(use => ranks.GetValueOrDefault(use.Value.Split('.')[0], -1) > GetRank(file.Path[(PagesPath.Length + 1)..]))
                .Select(use => $"{file.Path} uses {use.Value}: move the string to a lower layer"));
    }

    private static IEnumerable<string> FindUnused(IEnumerable<string> texts, IEnumerable<string> lines) =>
        texts.Except(lines.SelectMany(line => ResourceReferenceRegex().Matches(line)).Select(use => use.Value));

    private static IEnumerable<string> ReadResourceNames(string path) =>
        XDocument.Load(path).Root!.Elements("data").Select(text => $"{Path.GetFileNameWithoutExtension(path)}.{text.Attribute("name")!.Value}");

    [GeneratedRegex(@"\b\w+Text\.\w+")]
    private static partial Regex ResourceReferenceRegex();
}
