// Client requests and their options.

namespace DynamoKv.Engine.Protocol;

/// <summary>The type of a client operation.</summary>
public enum OperationKind
{
    Get,

    Put,

    /// <summary>Deletes a key by writing a tombstone.</summary>
    Delete,
}

/// <summary>Per-request overrides of the cluster's settings. A null value keeps the cluster's setting.</summary>
/// <param name="Read">The read quorum (R).</param>
/// <param name="Write">The write quorum (W).</param>
/// <param name="PrimariesRead">How many of the R responses must come from primary replicas.</param>
/// <param name="PrimariesWrite">How many of the W acknowledgements must come from primary replicas.</param>
/// <param name="Timeout">How long the coordinator waits.</param>
/// <param name="IsSloppy">Whether fallback nodes may take part (Dynamo paper, section 4.6).</param>
/// <param name="NotFoundCounts">Whether a "not found" response counts toward R (Riak's notfound_ok).</param>
/// <param name="IsBasicQuorum">Whether a read ends as soon as a majority of N has failed (Riak's basic_quorum).</param>
/// <param name="Replicas">
/// How many replicas to contact, in preference order. The others are updated by anti-entropy.
/// </param>
public sealed record RequestOptions(
    int? Read = null, int? Write = null, int? PrimariesRead = null, int? PrimariesWrite = null, TimeSpan? Timeout = null, bool? IsSloppy = null,
    bool NotFoundCounts = true, bool IsBasicQuorum = false, int? Replicas = null)
{
    public static RequestOptions None { get; } = new();

    /// <summary>Whether to reject a write if the coordinator holds a version that the context does not cover.</summary>
    /// <remarks>
    /// Conditional writes are routed to the first reachable primary replica, so only one of several with the same
    /// context succeeds. A write that the coordinator has not seen still becomes a sibling.
    /// </remarks>
    public bool OnlyIfUnchanged { get; init; }
}

/// <summary>The base type of all client requests.</summary>
/// <param name="Operation">The operation ID. The host that accepts the request overwrites this value.</param>
public closed record ClientRequest(OperationId Operation, Key Key, RequestOptions Options)
{
    public abstract OperationKind Kind { get; }

    /// <summary>Reads a key's concurrent versions and their context (Dynamo paper, section 4.1).</summary>
    public sealed record Get(OperationId Operation, Key Key, RequestOptions Options) : ClientRequest(Operation, Key, Options)
    {
        /// <inheritdoc/>
        public override OperationKind Kind => OperationKind.Get;
    }

    /// <summary>Writes a value that supersedes the versions in its context (Dynamo paper, section 4.1).</summary>
    /// <param name="Context">
    /// The context from an earlier read, or null to supersede the coordinator's stored versions.
    /// </param>
    /// <param name="OnlyIfAbsent">Whether to write only if a quorum read finds no live value.</param>
    public sealed record Put(
        OperationId Operation, Key Key, RequestOptions Options, WriteContent Content, CausalContext? Context, bool OnlyIfAbsent)
        : ClientRequest(Operation, Key, Options)
    {
        /// <inheritdoc/>
        public override OperationKind Kind => OperationKind.Put;

        /// <summary>Narrows <see cref="OnlyIfAbsent"/> to a key without even a tombstone or expired value.</summary>
        /// <remarks>The wire format lacks this condition, so such a put is refused instead of forwarded.</remarks>
        internal bool OnlyIfNew { get; init; }
    }

    /// <summary>
    /// Writes a tombstone that supersedes the versions in its context. Without a context, the coordinator first reads
    /// the key and deletes the versions that it finds.
    /// </summary>
    public sealed record Delete(OperationId Operation, Key Key, RequestOptions Options, CausalContext? Context)
        : ClientRequest(Operation, Key, Options)
    {
        /// <inheritdoc/>
        public override OperationKind Kind => OperationKind.Delete;

        /// <summary>The metadata of the tombstone, which is empty unless an import deletes the key.</summary>
        /// <remarks>A coordinator of wire version 4 ignores it, so its tombstone counts as a client's.</remarks>
        internal string Metadata { get; init; } = "";
    }
}
