using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>A puzzle: a scenario, and either a guarantee to break or settings to fix.</summary>
/// <remarks>Text supports paragraphs, `code` and *emphasis*, like the text of a lesson.</remarks>
internal sealed record Challenge
{
    /// <summary>The current version of the challenge file format.</summary>
    public const int Format = 1;

    public int Version { get; init; } = Format;

    /// <summary>The identifier in URLs: lowercase letters, digits and hyphens.</summary>
    public string Id { get; init; } = "";

    /// <summary>The position in the list of challenges.</summary>
    public int Number { get; init; } = 1;

    public string Title { get; init; } = "";

    public ChallengeLevel Level { get; init; }

    /// <summary>One sentence for the list of challenges.</summary>
    public string Summary { get; init; } = "";

    public string Text { get; init; } = "";

    /// <summary>Hints in the order in which a player may request them.</summary>
    public ImmutableArray<string> Hints { get; init; } = [];

    /// <summary>Why the solution works, to show once the challenge is solved. May be empty.</summary>
    public string Explanation { get; init; } = "";

    /// <summary>The ID of the lesson that teaches the idea, if any.</summary>
    public string? Lesson { get; init; }

    /// <summary>The views to open, by their names in lesson files. If empty, the ring view opens.</summary>
    public ImmutableArray<string> Views { get; init; } = [];

    public ScenarioFile Scenario
    {
        get;
        init => field = value is null ? null! : value with { TriesChangesOnce = true }; // Null after a parse error.
    } = new();

    /// <summary>Exactly one of <see cref="BreakIt"/> and <see cref="FixIt"/> is set.</summary>
    public BreakIt? BreakIt { get; init; }

    public FixIt? FixIt { get; init; }

    /// <summary>The size of the smallest known solution, in moves or in changed settings.</summary>
    public int Par => BreakIt?.Par ?? FixIt!.Par;

    /// <summary>The par solution, or null if the file gives only its size.</summary>
    public ChallengeAnswer? Solution => BreakIt is { Solution.IsEmpty: false } ? new() { Moves = BreakIt.Solution }
        : FixIt is { Solution.IsEmpty: false } ? new() { Settings = FixIt.Solution }
        : null;

    /// <summary>Other versions of the puzzle, each as the fields of the file that it replaces.</summary>
    public ImmutableArray<ImmutableArray<(string Path, TextNode Value)>> Alternatives { get; init; } = [];

    /// <summary>The number that <see cref="ChallengeVariant"/> created this challenge from, or 0.</summary>
    public ulong Variant { get; init; }

    /// <summary>The parsed file, from which variants are derived. All variants share this instance.</summary>
    public TextNode.Mapping? Source { get; init; }
}
