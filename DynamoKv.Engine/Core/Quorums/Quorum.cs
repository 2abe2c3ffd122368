namespace DynamoKv.Engine.Quorums;

/// <summary>
/// N replicas a key; R answers make a read, W acknowledgements a write; of these, how many must come from primaries
/// (Dynamo 4.5).
/// </summary>
/// <param name="N">Replicas a key, 1 to <see cref="MaxReplicas"/>.</param>
/// <param name="R">Answers that make a read, 1 to N.</param>
/// <param name="W">Acknowledgements that make a write, 1 to N.</param>
/// <param name="PrimariesRead">How many of the R must be primaries, 0 to R; 0 asks for none.</param>
/// <param name="PrimariesWrite">How many of the W must be primaries, 0 to W; 0 asks for none.</param>
public sealed record Quorum(int N, int R, int W, int PrimariesRead = 0, int PrimariesWrite = 0)
{
    /// <summary>
    /// The largest N; half of what a <see cref="Tally"/> can ask, which leaves a fallback for every primary.
    /// </summary>
    public const int MaxReplicas = Tally.MaxAsked / 2;

    /// <summary>The paper's common setting: (3, 2, 2).</summary>
    public static Quorum Default { get; } = new(3, 2, 2);

    /// <summary>
    /// R + W > N: a read's replicas meet a write's. Promises an intersection only with a strict quorum.
    /// </summary>
    public bool Overlaps => R + W > N;

    /// <summary>What these numbers do not promise, in one sentence; null: a read meets every write, and a write has two disks.</summary>
    public string? Weakness => (Overlaps, W) switch
    {
        (false, 1) => "Reads may miss the latest write, and a single disk failure can lose an acknowledged write.",
        (false, _) => "Reads may miss the latest write because R + W is not greater than N.",
        (true, 1) => "A single disk failure can lose an acknowledged write because W is 1.",
        _ => null,
    };

    /// <summary>
    /// The same numbers as far as so many members can carry them: no number is larger than there are members. Quorums
    /// that overlap among N overlap among fewer members too.
    /// </summary>
    /// <param name="members">How many there are, at least 1.</param>
    public Quorum Among(int members) => members >= N
        ? this
        : new(members, Math.Min(R, members), Math.Min(W, members), Math.Min(PrimariesRead, members), Math.Min(PrimariesWrite, members));

    /// <summary>
    /// Null when there are enough members for N copies of each key; else one sentence that says how many there are
    /// instead.
    /// </summary>
    /// <param name="members">How many there are, at least 1.</param>
    public string? Shortage(int members) => members >= N
        ? null
        : $"Each key has only {CountedNoun.Of(members, "replica")}. A replication factor of {N} requires {N} members.";

    /// <summary>
    /// Null when all numbers fit; else one sentence that names the first that does not, and its range.
    /// </summary>
    public string? Problem() => LoggedText.ForDisplayOrNull(LoggedProblem());

    /// <summary>The same error as it appears in the response to a rejected request.</summary>
    internal string? LoggedProblem() =>
        Problem("n", N, 1, MaxReplicas) ?? Problem("r", R, 1, N) ?? Problem("w", W, 1, N)
        ?? Problem("pr", PrimariesRead, 0, R) ?? Problem("pw", PrimariesWrite, 0, W);

    // This text is hashed in the event log and must not change. LoggedText rewords it for display.
    private static string? Problem(string name, int value, int least, int most) =>
        value >= least && value <= most ? null : $"{name} is {value}: use {least} to {most}.";
}
