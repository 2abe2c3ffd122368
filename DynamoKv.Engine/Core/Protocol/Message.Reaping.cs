// Messages for tombstone reaping.
namespace DynamoKv.Engine.Protocol;

public closed partial record Message
{
    /// <summary>The base type of tombstone reaping messages.</summary>
    /// <param name="Round">The proposer's round number.</param>
    public closed record OfReaping(long Round) : Message
    {
        /// <summary>The send time on a real node's wall clock, or zero if not set.</summary>
        internal Instant SenderWallTime { get; init; }
    }

    /// <summary>Asks a member to vote on reaping the listed keys.</summary>
    /// <param name="Epoch">The proposer's membership epoch.</param>
    public sealed record ReapProposed(long Round, long Epoch, ImmutableArray<ReapedKey> Keys) : OfReaping(Round)
    {
        /// <summary>The proposer's horizon, which covers the keys by the second vote.</summary>
        internal ReapHorizon? Horizon { get; init; }
    }

    /// <summary>Returns one vote per proposed key, in order. True allows the key to be reaped.</summary>
    public sealed record ReapAnswered(long Round, ImmutableArray<bool> Agreed) : OfReaping(Round);

    /// <summary>Instructs a member to reap the keys that all members approved.</summary>
    public sealed record ReapAgreed(long Round, ImmutableArray<ReapedKey> Keys) : OfReaping(Round);
}

/// <summary>A key to reap and the digest of the versions to remove.</summary>
public readonly record struct ReapedKey(Key Key, ulong Digest);
