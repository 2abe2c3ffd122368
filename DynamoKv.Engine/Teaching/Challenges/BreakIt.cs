using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Engine.Challenges;

/// <summary>The rules of a challenge in which the player makes moves until the cluster reaches a goal.</summary>
internal sealed record BreakIt
{
    /// <summary>The keys that the player may use. The first is the one to select in the views.</summary>
    public ImmutableArray<Key> Keys { get; init; } = [];

    /// <summary>The clients that the player may act as. Each client keeps its own contexts.</summary>
    public ImmutableArray<string> Clients { get; init; } = [LessonAct.Student];

    /// <summary>Moves that have already been played when the player starts.</summary>
    public ImmutableArray<LessonAct> Setup { get; init; } = [];

    /// <summary>The kinds of move that the player may make. Waiting is always allowed, and counts as a move.</summary>
    public ImmutableArray<ActKind> Allow { get; init; } = [];

    public ImmutableArray<RestrictedMove> Permits { get; init; } = [];

    /// <summary>True if the player may put or delete without the client's context.</summary>
    public bool AllowsBlindWrites { get; init; } = true;

    public int MaxMoves { get; init; } = 20;

    /// <summary>The simulated time that passes after each move except a wait, so that its messages arrive.</summary>
    public TimeSpan Pace { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The duration of the wait move that the page offers, which is also the longest wait allowed.</summary>
    public TimeSpan Wait { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The conditions that must all hold after the last move.</summary>
    public ImmutableArray<ChallengeGoal> Goals { get; init; } = [];

    public VariantScope Varies { get; init; }

    public int Par { get; init; }

    /// <summary>The par solution. Empty if the file gives only its length.</summary>
    public ImmutableArray<LessonAct> Solution { get; init; } = [];
}
