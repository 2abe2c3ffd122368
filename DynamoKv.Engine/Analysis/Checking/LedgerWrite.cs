// A write recorded by the invariant checkers, and the quorum that acknowledged it.

namespace DynamoKv.Engine.Checking;

/// <summary>
/// A write and its true causal past, regardless of what its vector clock claims. <c>index</c> is its position in the
/// key's history, <c>storedAt</c> is the number of the first event that contains it, and <c>operation</c> is null if
/// unknown.
/// </summary>
internal sealed class LedgerWrite(int index, Sibling version, OperationId? operation, WriteSet past, long storedAt)
{
    public int Index => index;

    public Sibling Version => version;

    public Dot Dot => version.Dot;

    public OperationId? Operation => operation;

    public WriteSet CausalPast => past;

    public long StoredAtEvent => storedAt;

    /// <summary>The number of the event that acknowledged the write to a client, or 0 if there is none.</summary>
    public long AcknowledgedAtEvent { get; set; }

    public QuorumRequirement AcknowledgingQuorum { get; set; }

    /// <summary>True if the write is a tombstone that has been reaped.</summary>
    public bool IsReaped { get; set; }

    /// <summary>The reason for which the run's settings allowed this write to be lost, if they did.</summary>
    public Exemption? Exemption { get; set; }

    /// <summary>The nodes that held this write or a descendant when they lost data.</summary>
    public Dictionary<NodeId, CopyLoss> LostCopies { get; } = [];

    /// <summary>True if, after a lost copy, no disk held this write or a descendant.</summary>
    public bool IsDestroyed { get; set; }

    public override string ToString() => $"{(version.IsTombstone ? "delete" : "put")} {Dot}{(operation is { } id ? $" ({id})" : "")}";
}

/// <summary>The R or W value of a request, and whether the quorum is strict (excludes fallback nodes).</summary>
internal readonly record struct QuorumRequirement(int Count, bool IsStrict);
