namespace DynamoKv.Tests.Architecture;

/// <summary>Checks the size limit of types, which needs the C# parser.</summary>
public sealed class TypeSizeTests
{
    private const int MaxTypeLines = 500;

    [Fact]
    public void No_type_exceeds_the_line_limit() => ProblemAssert.None(FindOversizedTypes(Repository.Sources));

    [Fact]
    public void A_type_line_count_includes_its_partial_files_and_markup()
    {
        string[] part = ["namespace App;", "partial class Page", "{", .. Enumerable.Repeat("// Member", 197), "}"];
        SourceFile[] code = [new("App/Page.razor.cs", part), new("App/Page.Actions.cs", part)];
        static SourceFile Markup(int lines) => new("App/Page.razor", [.. Enumerable.Repeat("<br>", lines)]);

        Assert.Empty(FindOversizedTypes([.. code, Markup(100)]));
        Assert.Equal(["App.Page: 501 lines, limit 500"], FindOversizedTypes([.. code, Markup(101)]));
    }

    [Fact]
    public void Nested_types_are_measured_separately_from_their_container()
    {
        string[] lines =
        [
            "class Outer", "{", "    int _field;",
            "    /// <summary>Documented.</summary>", "    enum Inner", "    {", "        A,", "    }",
            "}",
        ];

        var sizes = TypeSizes.Measure([new SourceFile("App/Outer.cs", lines)]);

        Assert.Equal(new Dictionary<string, int> { ["App.Outer"] = 4, ["App.Outer.Inner"] = 5 }, sizes);
    }

    private static IEnumerable<string> FindOversizedTypes(IEnumerable<SourceFile> files) =>
        TypeSizes.Measure(files.Where(MayContainOversizedType))
            .Where(type => type.Value > MaxTypeLines)
            .Select(type => $"{type.Key}: {type.Value} lines, limit {MaxTypeLines}");

    /// <summary>Returns false for short files without partial types, so the slow parsing can be skipped.</summary>
    private static bool MayContainOversizedType(SourceFile file) =>
        file.Extension == ".razor" || file.Lines.Count > MaxTypeLines
        || file.Lines.Any(line => line.Contains("partial ", StringComparison.Ordinal));
}
