using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace DynamoKv.Tests.Mutants;

/// <summary>
/// Rewrites a source file so that a runtime switch selects each method's original or mutated body. The engine then
/// needs to be compiled only once for all mutants.
/// </summary>
/// <remarks>
/// Planted bugs show that the checkers can fail. They are text replacements instead of flags, so the product contains
/// none of them. Each one changes a single method body, and names a seed that exposes it.
/// </remarks>
internal static class MutantWeaver
{
    /// <summary>The source code for the mutant switch, which is thread-static because seeds run in parallel.</summary>
    public const string SwitchSource = """
        using DynamoKv.Engine.Simulation.Swarm;
        internal static class MutantSwitch
        {
            [global::System.ThreadStatic]
            public static int On;
            public static string? Run(ulong seed, string options, int number)
            {
                On = number;
                SwarmKind[] kinds =
                    [SwarmKind.Default, SwarmKind.BulkWrites, SwarmKind.Operators, SwarmKind.Presumptions,
                        SwarmKind.Procedures, SwarmKind.Growth, SwarmKind.SlowLinks];
                var name = options.Replace("--profile production", "").Trim();
                var profile = name == options ? SwarmProfile.Plain : SwarmProfile.Production;
                try { return kinds.Single(kind => kind.CommandLineOptions == name).RunSeed(seed, profile).FailureReport; }
                finally { On = 0; }
            }
        }
        """;

    /// <summary>Returns the source text with the given mutants woven in.</summary>
    /// <param name="text">The original source text.</param>
    /// <param name="mutants">The file's mutants, each with a nonzero number.</param>
    /// <exception cref="InvalidOperationException">
    /// A mutant's original text does not occur exactly once, or the mutant changes more than one method body.
    /// </exception>
    public static string Weave(string text, IEnumerable<(int Number, Mutant Mutant)> mutants)
    {
        var edits = mutants.Select(one => (one.Number, Of: ExtractBodies(text, one.Mutant))).GroupBy(one => one.Of.Span);
        var source = SourceText.From(text);
        return source.WithChanges(edits.OrderBy(edit => edit.Key.Start).Select(edit => new TextChange(edit.Key, BuildSwitchedBody(edit)))).ToString();
    }

    private static string BuildSwitchedBody(IGrouping<TextSpan, (int Number, (TextSpan Span, string Right, string Wrong, bool IsGetter) Of)> edit)
    {
        var choice = new StringBuilder();
        foreach (var (number, of) in edit)
        {
            choice.Append($"if (global::MutantSwitch.On == {number}) {of.Wrong} else ");
        }

        var (_, right, _, isGetter) = edit.First().Of;
        return isGetter ? $" {{ get {{ {choice}{right} }} }}" : $" {{ {choice}{right} }}";
    }

    private static (TextSpan Span, string Right, string Wrong, bool IsGetter) ExtractBodies(string text, Mutant mutant)
    {
        var mutated = ApplyMutant(text, mutant);
        var at = text.IndexOf(mutant.OriginalText, StringComparison.Ordinal);
        var last = at + mutant.OriginalText.Length - 1;
        var right = FindEnclosingBody(text, last);
        // The text after the body is identical in both versions.
        var end = right.Span.End + mutated.Length - text.Length;
        var wrong = FindEnclosingBody(mutated, mutant.MutatedText.Length == 0 ? end - 1 : at + mutant.MutatedText.Length - 1);
        return text[..right.Span.Start].TrimEnd() == mutated[..wrong.Span.Start].TrimEnd() && wrong.Span.End == end
            ? (right.Span, right.Block, wrong.Block, right.IsGetter)
            : throw new InvalidOperationException($"'{mutant.Description}' changes more than the body of one method of {mutant.File}.");
    }

    // Returns the body of the innermost method that contains the position, formatted as a block.
    private static (TextSpan Span, string Block, bool IsGetter) FindEnclosingBody(string text, int position)
    {
        var root = CSharpSyntaxTree.ParseText(text, MutantCompiler.ParseOptions).GetRoot(TestContext.Current.CancellationToken);
        foreach (var node in root.FindToken(position).Parent!.AncestorsAndSelf())
        {
            switch (node)
            {
                case BaseMethodDeclarationSyntax { Body: { } body }:
                    return (body.Span, body.ToString(), false);
                case AccessorDeclarationSyntax { Body: { } body }:
                    return (body.Span, body.ToString(), false);
                case BaseMethodDeclarationSyntax { ExpressionBody: { } arrow, SemicolonToken: var semicolon } method:
                    return (TextSpan.FromBounds(arrow.SpanStart, semicolon.Span.End), ConvertToBlock(arrow, IsVoid(method)), false);
                case PropertyDeclarationSyntax { ExpressionBody: { } arrow, SemicolonToken: var semicolon }:
                    return (TextSpan.FromBounds(arrow.SpanStart, semicolon.Span.End), ConvertToBlock(arrow, isVoid: false), true);
            }
        }

        throw new InvalidOperationException($"No method contains the text: {text[position..Math.Min(position + 40, text.Length)]}");
    }

    private static bool IsVoid(BaseMethodDeclarationSyntax method) =>
        method is ConstructorDeclarationSyntax or MethodDeclarationSyntax { ReturnType: PredefinedTypeSyntax { Keyword.RawKind: (int)SyntaxKind.VoidKeyword } };

    private static string ConvertToBlock(ArrowExpressionClauseSyntax arrow, bool isVoid) =>
        isVoid ? $"{{ {arrow.Expression}; }}" : $"{{ return {arrow.Expression}; }}";

    private static string ApplyMutant(string text, Mutant mutant)
    {
        var count = text.Split(mutant.OriginalText).Length - 1;
        return count == 1
            ? text.Replace(mutant.OriginalText, mutant.MutatedText, StringComparison.Ordinal)
            : throw new InvalidOperationException(
                $"'{mutant.Description}': the text to replace must occur exactly once in {mutant.File}, "
                + $"but occurs {count} times. Update the mutant to match the code: {mutant.OriginalText}");
    }
}
