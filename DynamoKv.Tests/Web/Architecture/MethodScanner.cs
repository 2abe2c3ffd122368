using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Architecture;

/// <summary>Finds the block-bodied methods in a source file.</summary>
internal static partial class MethodScanner
{
    /// <summary>Returns each method's opening-brace line (zero-based) and body length in lines.</summary>
    public static IEnumerable<(int Line, int Length)> FindMethods(SourceFile file)
    {
        for (var line = 1; line < file.Lines.Count; line++)
        {
            if (OpeningBraceRegex().IsMatch(file.Lines[line]) && IsSignature(file, line))
            {
                yield return (line, CountBodyLines(file, line));
            }
        }
    }

    // Types and statements start with a keyword, so any other line that looks like a signature is a method.
    private static bool IsSignature(SourceFile file, int brace)
    {
        var indent = file.Lines[brace].Length - 1;
        var start = brace - 1;
        while (start > 0 && GetIndent(file.Lines[start]) > indent)
        {
            start--;
        }

        var signature = file.Lines[start].Trim();
        return GetIndent(file.Lines[start]) == indent && SignatureRegex().IsMatch(signature) && !TypeKeywordRegex().IsMatch(signature);
    }

    private static int CountBodyLines(SourceFile file, int brace)
    {
        var closing = file.Lines[brace].Replace('{', '}');
        var end = brace + 1;
        while (end < file.Lines.Count && !file.Lines[end].StartsWith(closing, StringComparison.Ordinal))
        {
            end++;
        }

        return end - brace - 1;
    }

    private static int GetIndent(string line) => line.Length - line.TrimStart().Length;

    [GeneratedRegex(@"^ {4,8}\{$")]
    private static partial Regex OpeningBraceRegex();

    [GeneratedRegex(@"^(?!(if|for|foreach|while|switch|using|lock|catch|else|fixed|do|try)\b)[\w<>\[\],.?() ]+\s[\w.<>,]+\(")]
    private static partial Regex SignatureRegex();

    [GeneratedRegex(@"\b(class|record|struct|interface|enum|namespace|new|return|=>)\b")]
    private static partial Regex TypeKeywordRegex();
}
