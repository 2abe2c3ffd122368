using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace DynamoKv.Tests.Architecture;

/// <summary>
/// Counts each type's lines across its partial declarations and Razor file, including comments and blank lines. A
/// nested type is counted separately unless it is declared in a Razor file.
/// </summary>
internal static class TypeSizes
{
    /// <summary>Returns each type's line count, keyed by full type name.</summary>
    public static Dictionary<string, int> Measure(IEnumerable<SourceFile> files) => files
        .SelectMany(file => MeasureDeclarations(file).Select(part => (Name: $"{file.ExpectedNamespace}.{part.Name}", part.Lines)))
        .GroupBy(part => part.Name, part => part.Lines)
        .ToDictionary(type => type.Key, type => type.Sum());

    private static IEnumerable<(string Name, int Lines)> MeasureDeclarations(SourceFile file) => file.Extension switch
    {
        ".razor" => [(Path.GetFileNameWithoutExtension(file.Path), file.Lines.Count)],
        ".cs" => MeasureDeclarations(CSharpSyntaxTree.ParseText(string.Join('\n', file.Lines)).GetRoot()),
        _ => [],
    };

    private static IEnumerable<(string Name, int Lines)> MeasureDeclarations(SyntaxNode root) => root
        .DescendantNodes(node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax || IsType(node))
        .Where(node => node is GlobalStatementSyntax || IsType(node))
        .Select(node => (GetTypeName(node), CountLines(node) - node.ChildNodes().Where(IsType).Sum(CountLines)));

    // An extension block is parsed as a type without a name, but it is part of its class.
    private static bool IsType(SyntaxNode node) =>
        node is BaseTypeDeclarationSyntax and not ExtensionBlockDeclarationSyntax;

    private static string GetTypeName(SyntaxNode node) => node is BaseTypeDeclarationSyntax type
        ? (IsType(type.Parent!) ? GetTypeName(type.Parent!) + "." : "") + type.Identifier.Text
            + (type is TypeDeclarationSyntax { Arity: > 0 and var arity } ? $"`{arity}" : "")
        : "Program";

    /// <summary>Counts the lines of a declaration, including the comments above it.</summary>
    private static int CountLines(SyntaxNode node) => node.ToFullString().Trim().Count(character => character == '\n') + 1;
}
