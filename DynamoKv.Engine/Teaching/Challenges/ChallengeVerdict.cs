using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Challenges;

/// <summary>The result of judging an answer to a challenge.</summary>
/// <param name="MovesUsed">The number of moves played, or of settings changed.</param>
/// <param name="Reason">Why the answer does or does not solve the challenge, as plain text.</param>
internal sealed record ChallengeVerdict(bool IsSolved, int MovesUsed, string Reason)
{
    /// <summary>True if the answer broke a rule or exceeded a limit, so that its goals were not checked.</summary>
    public bool IsRejected { get; init; }

    /// <summary>The state of each goal, or of each guarantee and then each budget. Empty if rejected.</summary>
    public ImmutableArray<GoalStatus> Goals { get; init; } = [];

    /// <summary>The result of each move, such as "timed out", or null for a move that is not a request.</summary>
    public ImmutableArray<string?> MoveResults { get; init; } = [];

    /// <summary>A scenario that replays the answer, or the run that refutes it. Null if nothing was run.</summary>
    public ScenarioFile? Replay { get; init; }

    /// <summary>The run in which a Fix it answer violates a guarantee, if any.</summary>
    public HuntFailure? Counterexample { get; init; }

    /// <summary>The counterexample, step by step. Empty unless the judge explains failures.</summary>
    public ImmutableArray<StoryLine> Story { get; init; } = [];

    public static ChallengeVerdict Reject(int movesUsed, string reason) =>
        new(IsSolved: false, movesUsed, reason) { IsRejected = true };
}
