// Messages for anti-entropy (Dynamo paper, section 4.7).

namespace DynamoKv.Engine.Protocol;

public closed partial record Message
{
    /// <summary>The base type of anti-entropy messages.</summary>
    /// <param name="Step">The request's sequence number within the exchange, which the response echoes.</param>
    public closed record OfAntiEntropy(ExchangeId Exchange, int Step) : Message;

    /// <summary>A request that can be repeated or abandoned, because the responder is stateless.</summary>
    public closed record OfExchange(ExchangeId Exchange, int Step, ExchangeTerms Terms) : OfAntiEntropy(Exchange, Step)
    {
        /// <summary>The size at which a response with keys or rows is full, or 0 if the responder decides.</summary>
        internal long ByteLimit { get; init; }
    }

    /// <summary>Requests a comparison of the given Merkle tree hashes with the receiver's hashes.</summary>
    public sealed record CompareHashes(ExchangeId Exchange, int Step, ExchangeTerms Terms, ImmutableArray<MerkleHashAt> Nodes)
        : OfExchange(Exchange, Step, Terms);

    /// <summary>Returns the tree nodes that differ, with the hashes of their children.</summary>
    public sealed record HashesCompared(ExchangeId Exchange, int Step, ImmutableArray<MerkleDifference> Differing)
        : OfAntiEntropy(Exchange, Step);

    /// <summary>Requests the keys in the given Merkle tree leaves.</summary>
    /// <param name="After">The key after which to start in the first leaf, or null to list the whole leaf.</param>
    public sealed record ListKeys(
        ExchangeId Exchange, int Step, ExchangeTerms Terms, ImmutableArray<MerkleAddress> Leaves, Key? After)
        : OfExchange(Exchange, Step, Terms);

    /// <summary>Returns as many of the requested keys as fit in one message, in leaf order.</summary>
    /// <param name="CompleteLeaves">The number of fully listed leaves.</param>
    /// <param name="Reached">The last listed key of a partially listed leaf, if any.</param>
    public sealed record KeysListed(ExchangeId Exchange, int Step, ImmutableArray<KeyDigest> Keys, int CompleteLeaves, Key? Reached)
        : OfAntiEntropy(Exchange, Step);

    /// <summary>Sends versions to merge, and requests the receiver's versions of the wanted keys.</summary>
    public sealed record SwapVersions(
        ExchangeId Exchange, int Step, ExchangeTerms Terms, ImmutableArray<KeyVersions> Offered, ImmutableArray<Key> Wanted)
        : OfExchange(Exchange, Step, Terms);

    /// <summary>Returns the requested versions and the number of keys that the responder updated.</summary>
    public sealed record VersionsSwapped(ExchangeId Exchange, int Step, ImmutableArray<KeyVersions> Rows, int Merged)
        : OfAntiEntropy(Exchange, Step)
    {
        /// <summary>The number of offered rows that the responder rejected because its disk is full.</summary>
        public int Rejected { get; init; }

        /// <summary>The number of wanted keys that the response covers, or 0 if the request stated no limit.</summary>
        internal int Served { get; init; }
    }

    public sealed record ExchangeRefused(ExchangeId Exchange, int Step, ExchangeRefusal Reason) : OfAntiEntropy(Exchange, Step);
}

/// <summary>A key and its versions, as sent in an anti-entropy exchange.</summary>
public readonly record struct KeyVersions(Key Key, SiblingSet Versions);

/// <summary>The reason an anti-entropy exchange did not complete.</summary>
public enum ExchangeRefusal
{
    /// <summary>The peer is still building its Merkle trees, or filling them from another replica.</summary>
    Building,

    /// <summary>The nodes have different memberships, so they disagree about their shared ranges.</summary>
    OtherRing,

    /// <summary>Anti-entropy is paused on the peer.</summary>
    Paused,

    /// <summary>The peer did not respond.</summary>
    Silent,

    /// <summary>A manual exchange, a pause or a membership change interrupted the exchange.</summary>
    Interrupted,
}
