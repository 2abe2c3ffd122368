// Checks that every UI resource string is used.
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace DynamoKv.Tests.Architecture;

public sealed partial class ResourceStringTests
{
    private static readonly string[] WebSourceLines =
        [.. Repository.Sources.Where(file => file.IsIn("DynamoKv.Web") && file.Extension is ".cs" or ".razor").SelectMany(file => file.Lines)];

    private static readonly string[] ResourceNames =
        [.. Directory.EnumerateFiles(Repository.GetPath("DynamoKv.Web/UI"), "*.resx", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).SelectMany(ReadResourceNames)];

    [Fact]
    public void Every_resource_string_is_used() => ProblemAssert.None(FindUnused(ResourceNames, WebSourceLines));

    [Fact]
    public void Detects_an_unused_resource_string() =>
        Assert.Equal(["NavText.Old"], FindUnused(["NavText.Play", "NavText.Old"], ["<a>@NavText.Play</a>", "NavText.Older"]));

    private static IEnumerable<string> FindUnused(IEnumerable<string> texts, IEnumerable<string> lines) =>
        texts.Except(lines.SelectMany(line => ResourceReferenceRegex().Matches(line)).Select(use => use.Value));

    private static IEnumerable<string> ReadResourceNames(string path) =>
        XDocument.Load(path).Root!.Elements("data").Select(text => $"{Path.GetFileNameWithoutExtension(path)}.{text.Attribute("name")!.Value}");

    [GeneratedRegex(@"\b\w+Text\.\w+")]
    private static partial Regex ResourceReferenceRegex();
}
