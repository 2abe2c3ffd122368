// Checks the size limits, header comments and namespaces of source files.
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Architecture;

public sealed partial class SourceFileTests
{
    private const int MaxScriptLines = 500;
    private const int MaxMethodLines = 60;
    private const int MaxLineLength = 200;

    private static IEnumerable<SourceFile> CSharpFiles => Repository.Sources.Where(file => file.Extension == ".cs");

    [Fact]
    public void No_script_or_style_sheet_exceeds_the_line_limit() =>
        ProblemAssert.None(Repository.Sources
            .Where(file => file.Extension is not (".cs" or ".razor") && file.Lines.Count > MaxScriptLines)
            .Select(file => $"{file.Path}: {file.Lines.Count} lines, limit {MaxScriptLines}"));

    [Fact]
    public void No_method_exceeds_the_line_limit() =>
        ProblemAssert.None(CSharpFiles.SelectMany(file => MethodScanner.FindMethods(file).Where(method => method.Length > MaxMethodLines)
            .Select(method => $"{file.FormatLocation(method.Line)}: {method.Length} lines, limit {MaxMethodLines}")));

    [Fact]
    public void No_line_exceeds_the_column_limit() =>
        ProblemAssert.None(CSharpFiles.SelectMany(file => file.Lines
            .Select((line, index) => (line, index))
            .Where(at => at.line.Length > MaxLineLength)
            .Select(at => $"{file.FormatLocation(at.index)}: {at.line.Length} columns, limit {MaxLineLength}")));

    [Fact]
    public void Every_file_has_a_header_comment_or_a_type_summary() =>
        ProblemAssert.None(Repository.Sources
            .Where(file => !file.Path.EndsWith("_Imports.razor", StringComparison.Ordinal))
            // A component's style sheet needs no header, because the component's header covers both files.
            .Where(file => !file.Path.EndsWith(".razor.css", StringComparison.Ordinal))
            .Where(file => !HasHeaderComment(file) && !HasSingleDocumentedType(file))
            .Select(file => file.Path));

    [Fact]
    public void No_file_has_both_a_one_line_header_comment_and_a_type_summary() =>
        ProblemAssert.None(CSharpFiles
            .Where(file => HasHeaderComment(file) && !file.Lines[1].StartsWith("//", StringComparison.Ordinal) && HasSingleDocumentedType(file))
            .Select(file => $"{file.Path}: remove the header comment, because the type has a summary"));

    [Fact]
    public void Every_namespace_matches_its_folder() =>
        ProblemAssert.None(CSharpFiles.Select(CheckNamespace).OfType<string>());

    [Theory]
    [InlineData("A.cs", "using System;", false)]
    [InlineData("A.cs", "// What it is.", true)]
    [InlineData("A.razor", "@* What it is. *@", true)]
    [InlineData("A.razor", "<p>", false)]
    [InlineData("a.css", "/* What it is. */", true)]
    [InlineData("a.js", "// What it is.", true)]
    public void Header_check_distinguishes_comments_from_code(string path, string line, bool isComment) =>
        Assert.Equal(isComment, HasHeaderComment(new SourceFile(path, [line])));

    [Fact]
    public void Summary_check_requires_exactly_one_type_with_a_summary()
    {
        string[] documented = ["namespace A;", "", "/// <summary>What it is.</summary>", "[Serializable]", "internal sealed class B;"];

        Assert.True(HasSingleDocumentedType(new SourceFile("B.cs", documented)));
        Assert.False(HasSingleDocumentedType(new SourceFile("B.cs", [.. documented, "", "internal sealed class C;"])));
        Assert.False(HasSingleDocumentedType(new SourceFile("B.cs", ["namespace A;", "", "internal sealed class B;"])));
    }

    [Fact]
    public void Namespace_check_detects_a_file_in_the_wrong_folder() =>
        Assert.NotNull(CheckNamespace(new SourceFile("DynamoKv.Engine/Core/Ring/A.cs", ["// A.", "namespace DynamoKv.Engine.Node;"])));

    [Fact]
    public void Method_length_check_counts_the_lines_of_the_body()
    {
        var file = new SourceFile("A.cs", ["class A", "{", "    void B()", "    {", "        C();", "        D();", "    }", "}"]);
        Assert.Equal([(3, 2)], MethodScanner.FindMethods(file));
    }

    private static bool HasHeaderComment(SourceFile file)
    {
        var first = file.Lines.FirstOrDefault(line => !string.IsNullOrWhiteSpace(line))?.TrimStart('\uFEFF') ?? string.Empty;
        return first.StartsWith("//", StringComparison.Ordinal) || first.StartsWith("@*", StringComparison.Ordinal)
            || first.StartsWith("/*", StringComparison.Ordinal);
    }

    /// <summary>
    /// Returns true if the file declares exactly one top-level type and that type has a summary. Such a file needs no
    /// header comment.
    /// </summary>
    private static bool HasSingleDocumentedType(SourceFile file)
    {
        var types = Enumerable.Range(0, file.Lines.Count).Where(index => TypeDeclarationRegex().IsMatch(file.Lines[index])).ToArray();
        return types is [var type] && file.Lines.Take(type).Reverse()
            .TakeWhile(line => line.Length > 0 && !line.StartsWith("namespace", StringComparison.Ordinal))
            .Any(line => line.StartsWith("/// <summary>", StringComparison.Ordinal));
    }

    private static string? CheckNamespace(SourceFile file)
    {
        var declared = file.Lines.Select(line => NamespaceRegex().Match(line)).FirstOrDefault(match => match.Success)?.Groups[1].Value;
        return declared is null || declared == file.ExpectedNamespace ? null : $"{file.Path} declares {declared}";
    }

    [GeneratedRegex(@"^(?:(?:public|internal|file|sealed|static|abstract|closed|partial|readonly|ref|unsafe) )*(?:class|record|struct|interface|enum|delegate) ")]
    private static partial Regex TypeDeclarationRegex();

    [GeneratedRegex(@"^namespace ([\w.]+)\s*[;{]?\s*$")]
    private static partial Regex NamespaceRegex();
}
