using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Moves the versions that an audit found reaped from rows and hints to <see cref="SetAside"/>.</summary>
internal sealed class ReapedVersionRemover(NodeScope scope, LocalReplica local, HintManager hints)
{
    public SetAsideRows SetAside { get; } = new(local.Store);

    /// <exception cref="StoreFullException">The disk is full.</exception>
    public void Remove(IEnumerable<AuditedKey> decided)
    {
        var reaped = decided.Select(audited => new KeyVersions(audited.Key, audited.Reaped))
            .Where(row => !row.Versions.IsEmpty).ToList();
        if (reaped.Count == 0)
        {
            return;
        }

        SetAside.Append(reaped);
        foreach (var (key, versions) in reaped)
        {
            CoreInvariant.Assert(
                scope.Recovery.IsWithheld(key), "a key must be withheld until it is set aside", scope.Recovery.Phase);
            Remove(key, versions);
            scope.Counters.RowsSetAside++;
        }
    }

    // A hint can also hold an older version that only the removed versions superseded.
    private void Remove(Key key, SiblingSet reaped)
    {
        SiblingSet GetRemainder(SiblingSet stored) => SiblingSet.Of(
            stored.Siblings.Where(version => !local.Rules.Merge(reaped, SiblingSet.Single(version)).Equals(reaped)));

        var row = local.Read(key) ?? SiblingSet.Empty;
        var kept = GetRemainder(row);
        if (!kept.IsEmpty && !kept.Equals(row))
        {
            scope.Outbox.Trace(new TraceEvent.RowRemoved(key, RemoveReason.SetAside)); // The rest is stored again.
        }

        if (!kept.Equals(row) && !(kept.IsEmpty
            ? local.Remove(key, row, RemoveReason.SetAside)
            : local.Replace(null, key, kept, StoreReason.Repaired)))
        {
            throw new StoreFullException($"The disk of {scope.Self} is full.");
        }

        var changed = local.Store.HintsOf(key).Where(hint => !GetRemainder(hint.Versions).Equals(hint.Versions));
        foreach (var hint in changed.ToList())
        {
            scope.Outbox.Trace(new TraceEvent.HintDropped(hint.Target, key, HintLoss.Reaped));
            if (GetRemainder(hint.Versions) is { IsEmpty: false } remainder)
            {
                local.Store.WriteHint(hint with { Versions = remainder });
                scope.Outbox.Trace(new TraceEvent.HintKept(null, hint.Target, key, remainder));
            }
            else
            {
                hints.Remove(hint);
            }
        }
    }
}
