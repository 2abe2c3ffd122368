// The versioning modes and their rules for puts and merges.
namespace DynamoKv.Engine.Versioning;

/// <summary>Determines how conflicting writes are detected and resolved. Set per cluster or per bucket.</summary>
public enum VersionMode
{
    /// <summary>Dotted version vectors, which keep exactly the concurrent writes.</summary>
    Dotted,

    /// <summary>Plain vector clocks, which can accumulate false siblings and lose a write that no client read.</summary>
    VectorClock,

    /// <summary>The latest timestamp wins. Concurrent writes are lost, and clock skew can lose later writes.</summary>
    LastWriteWins,
}

/// <summary>
/// The stateless put and merge rules of a versioning mode. Merge is commutative, associative and idempotent for all
/// sets that the same mode can produce.
/// </summary>
public abstract class VersionRules
{
    /// <summary>The vector clock truncation threshold suggested in the Dynamo paper, section 4.4.</summary>
    public const int PaperTruncation = 10;

    private static readonly DottedVersionVectorRules DottedInstance = new();
    private static readonly PlainVectorClockRules PlainClockInstance = new(PaperTruncation);
    private static readonly LastWriteWinsRules LastWriteWinsInstance = new();

    public abstract VersionMode Mode { get; }

    /// <summary>Returns the shared rules instance for a mode.</summary>
    public static VersionRules For(VersionMode mode) => mode switch
    {
        VersionMode.Dotted => DottedInstance,
        VersionMode.VectorClock => PlainClockInstance,
        VersionMode.LastWriteWins => LastWriteWinsInstance,
        _ => throw new ArgumentOutOfRangeException(nameof(mode), mode, "Unknown versioning mode."),
    };

    /// <summary>Creates plain vector clock rules with a custom truncation threshold of at least 2 entries.</summary>
    public static VersionRules PlainClocks(int truncateAt) => new PlainVectorClockRules(truncateAt);

    /// <summary>
    /// Adds a new version with a fresh dot to the coordinator's current set. If <paramref name="context"/> is null, the
    /// new version supersedes every version in that set.
    /// </summary>
    public abstract SiblingSet Put(
        SiblingSet current, VectorClock? context, WriteContent content, bool isTombstone, Dot dot, Instant now);

    /// <summary>Merges two sets and drops superseded versions. Returns an input if it equals the result.</summary>
    public abstract SiblingSet Merge(SiblingSet left, SiblingSet right);
}
