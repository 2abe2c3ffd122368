// The result of checking a history against one guarantee.
namespace DynamoKv.Engine.Checking.Histories;

/// <summary>Whether a history satisfies a guarantee.</summary>
public enum VerdictOutcome
{
    Pass,

    /// <summary>The guarantee was violated, and the verdict includes a counterexample.</summary>
    Fail,

    /// <summary>The check is inconclusive because the search budget ran out or the history lacks data.</summary>
    Unknown,
}

/// <summary>The result of checking a history against one guarantee.</summary>
/// <param name="Checker">The name of the guarantee, such as "linearizable".</param>
/// <param name="Sentence">Describes the first violation, what was checked, or why the check is inconclusive.</param>
public sealed record HistoryVerdict(string Checker, VerdictOutcome Outcome, string Sentence)
{
    /// <summary>The operations whose removal would make the check pass. Empty unless the check failed.</summary>
    public ImmutableArray<HistoryRow> Witness { get; init; } = [];

    /// <summary>The operations that the verdict's description mentions.</summary>
    public ImmutableArray<HistoryRow> Example { get; init; } = [];

    /// <summary>The number of violations.</summary>
    public int ViolationCount { get; init; }

    /// <summary>The sorted event numbers at which the operations in <see cref="Example"/> start and end.</summary>
    public ImmutableArray<long> Lines =>
        [.. Example.SelectMany(row => new[] { row.BeginLine, row.EndLine }).Where(line => line > 0).Distinct().Order()];

    public override string ToString() => $"{Checker}: {Outcome.ToString().ToLowerInvariant()}: {Sentence}";
}
