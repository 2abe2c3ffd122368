namespace DynamoKv.Tests.Mutants;

/// <summary>A deliberate bug that the randomized runs must detect, to prove that the checkers work.</summary>
/// <param name="File">The source file, relative to DynamoKv.Engine.</param>
/// <param name="OriginalText">The text to replace, which must occur exactly once in the file.</param>
/// <param name="Seed">A seed from 1 to 200 whose run detects the bug.</param>
internal sealed record Mutant(string Description, string File, string OriginalText, string MutatedText, ulong Seed)
{
    /// <summary>The "swarm" options of the kind of run that detects the bug. Empty for a standard run.</summary>
    public string SwarmOptions { get; init; } = "";
}
