namespace DynamoKv.Engine.Quorums;

/// <summary>The replication factor and the read and write quorum sizes (Dynamo paper, section 4.5).</summary>
/// <param name="N">The replication factor, from 1 to <see cref="MaxReplicas"/>.</param>
/// <param name="R">The responses required for a read, from 1 to N.</param>
/// <param name="W">The acknowledgements required for a write, from 1 to N.</param>
/// <param name="PrimariesRead">How many of the R responses must be from primary replicas (0 to R).</param>
/// <param name="PrimariesWrite">How many of the W must be from primary replicas (0 to W).</param>
public sealed record Quorum(int N, int R, int W, int PrimariesRead = 0, int PrimariesWrite = 0)
{
    /// <summary>The maximum N. A <see cref="QuorumCounter"/> must fit N primary replicas and N fallback nodes.</summary>
    public const int MaxReplicas = QuorumCounter.MaxAsked / 2;

    /// <summary>The common configuration from the Dynamo paper: N = 3, R = 2, W = 2.</summary>
    public static Quorum Default { get; } = new(3, 2, 2);

    /// <summary>True if R + W > N, which guarantees that strict read and write quorums intersect.</summary>
    public bool Overlaps => R + W > N;

    /// <summary>A warning about possible stale reads or lost writes, or null if R + W > N and W > 1.</summary>
    public string? Weakness => (Overlaps, W) switch
    {
        (false, 1) => "Reads may miss the latest write, and a single disk failure can lose an acknowledged write.",
        (false, _) => "Reads may miss the latest write because R + W is not greater than N.",
        (true, 1) => "A single disk failure can lose an acknowledged write because W is 1.",
        _ => null,
    };

    /// <summary>Caps N, R and W at the member count (at least 1). If R + W > N held before, it still holds.</summary>
    public Quorum LimitTo(int members) => members >= N
        ? this
        : new(members, Math.Min(R, members), Math.Min(W, members), Math.Min(PrimariesRead, members), Math.Min(PrimariesWrite, members));

    /// <summary>Returns a warning if the member count (at least 1) is less than N, or null otherwise.</summary>
    public string? GetShortageWarning(int members) => members >= N
        ? null
        : $"Each key has only {CountedNoun.Format(members, "replica")}. A replication factor of {N} requires {N} members.";

    /// <summary>Returns an error message for the first value that is out of range, or null if valid.</summary>
    public string? Validate() =>
        CheckRange("n", N, 1, MaxReplicas) ?? CheckRange("r", R, 1, N) ?? CheckRange("w", W, 1, N)
        ?? CheckRange("pr", PrimariesRead, 0, R) ?? CheckRange("pw", PrimariesWrite, 0, W);

    private static string? CheckRange(string name, int value, int min, int max) =>
        value >= min && value <= max
            ? null
            : $"The value of '{name}' must be between {min} and {max}, but it is {value}.";
}
