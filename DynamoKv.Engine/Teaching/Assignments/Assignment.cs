using DynamoKv.Engine.Challenges;

namespace DynamoKv.Engine.Assignments;

/// <summary>A teacher's homework: the items to solve, and everything that is needed to grade them.</summary>
internal sealed record Assignment
{
    /// <summary>The current version of the assignment file format.</summary>
    public const int Format = 1;

    public const int MaxItems = 50;

    /// <summary>Identifies the assignment in submissions. Every variant depends on it.</summary>
    public string Id { get; init; } = "";

    public string Title { get; init; } = "";

    /// <summary>The teacher's instructions, with paragraphs, `code` and *emphasis*. May be empty.</summary>
    public string Text { get; init; } = "";

    /// <summary>The restricted moves that every challenge and lesson task accepts, in addition to its own.</summary>
    public ImmutableArray<RestrictedMove> Allow { get; init; } = [];

    public ImmutableArray<AssignmentItem> Items { get; init; } = [];

    public decimal MaxPoints => Items.Sum(item => item.Points);

    /// <summary>Adds the restricted moves that the assignment allows to those that a challenge permits.</summary>
    public Challenge Widen(Challenge challenge) => challenge.BreakIt is { } rules
        ? challenge with { BreakIt = rules with { Permits = [.. rules.Permits.Union(Allow)] } }
        : challenge;
}
