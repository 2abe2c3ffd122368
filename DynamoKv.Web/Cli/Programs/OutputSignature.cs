using System.Text.RegularExpressions;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Identifies a failure across runs whose faults, values and log messages differ.</summary>
/// <remarks>
/// Two runs with one bug rarely print the same lines, because diffs and logs depend on the faults. A signature
/// therefore has only the lines that speak of a failure and the last line of each stream, without their values.
/// </remarks>
internal readonly partial struct OutputSignature(int? code, params string[] streams)
{
    private readonly int? _code = code;
    private readonly HashSet<string> _patterns = [.. streams.SelectMany(FindPatterns)];

    /// <summary>Returns whether two runs fail in the same way. One of them may report further errors.</summary>
    public bool Matches(OutputSignature other) => _code == other._code
        && (_patterns.Count == 0) == (other._patterns.Count == 0)
        && (_patterns.IsSubsetOf(other._patterns) || _patterns.IsSupersetOf(other._patterns));

    private static IEnumerable<string> FindPatterns(string stream)
    {
        // A line that was cut to the terminal's width can end inside a value, which then cannot be masked.
        var patterns = ErrorLine.Split(stream)
            .Where(line => !line.EndsWith("...", StringComparison.Ordinal))
            .Select(ErrorLine.RemoveValues)
            .Where(pattern => pattern.Any(char.IsLetter))
            .ToList();
        return patterns.Where(pattern => FailureWordRegex().IsMatch(pattern)).Concat(patterns.TakeLast(1));
    }

    [GeneratedRegex(
        @"assert|error|exception|expect|fail|fatal|panic|\bnot\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex FailureWordRegex();
}
