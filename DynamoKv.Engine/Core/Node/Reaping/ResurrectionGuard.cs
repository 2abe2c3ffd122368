using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Reaping;

/// <summary>Prevents a former member's stale rows from resurrecting deleted keys.</summary>
/// <remarks>
/// A value older than the grace period may have been deleted and its tombstone removed. So may a value that is no newer
/// than a reaped delete, because the grace period may have been shorter then. Such a row is accepted only if the local
/// replica already has it or a newer version. Otherwise the sender keeps the row.
/// </remarks>
internal sealed class ResurrectionGuard(NodeScope scope, LocalReplica local)
{
    /// <summary>Merges a row if that is safe. Returns false if the row is rejected or the disk is full.</summary>
    public bool TryAccept(Key key, SiblingSet versions, StoreReason reason) =>
        HasDoubtfulValue(versions) ? IsKnown(key, versions) : local.Merge(null, key, versions, reason);

    /// <summary>Returns true if a row may have been deleted. A full disk is not a rejection.</summary>
    public bool Rejects(Key key, SiblingSet versions) => HasDoubtfulValue(versions) && !IsKnown(key, versions);

    private bool IsKnown(Key key, SiblingSet versions)
    {
        var stored = local.Read(key) ?? SiblingSet.Empty;
        return local.Rules.Merge(stored, versions).Equals(stored);
    }

    private bool HasDoubtfulValue(SiblingSet versions)
    {
        var reapedUntil = scope.RebuildsReplicas ? scope.Roles.ReapedUntil : null;
        return scope.Options.Reaping is { } reaping && versions.Siblings.Any(sibling => !sibling.IsTombstone
            && (scope.WallTime - sibling.WrittenAt >= reaping.Grace || sibling.WrittenAt <= reapedUntil));
    }
}
