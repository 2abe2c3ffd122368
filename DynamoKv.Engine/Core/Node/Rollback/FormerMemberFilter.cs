using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Drops a removed node's writes and read repairs if they hold a value that may have been reaped.</summary>
/// <remarks>
/// A coordinator sends its stored versions along with the new one, and a removed node can still coordinate requests.
/// Its hints and orphaned rows pass, because the receiver checks them with <see cref="Reaping.ResurrectionGuard"/>.
/// </remarks>
internal sealed class FormerMemberFilter(
    NodeScope scope, LocalReplica local, HintManager hints, ReapHorizonTracker horizon)
{
    /// <summary>Filters the messages from an index of the outbox onward.</summary>
    public void Apply(int start)
    {
        if (!scope.AuditsRejoins || !scope.IsFormerMember(scope.Self))
        {
            return;
        }

        for (var index = scope.Outbox.MessageSpan.Length - 1; index >= start; index--)
        {
            var (_, message) = scope.Outbox.MessageSpan[index];
            if (MayResurrect(MessageClass.Of(message)))
            {
                scope.Outbox.RemoveMessageAt(index);
            }
        }
    }

    private bool MayResurrect(MessageClass content) => content switch
    {
        MessageClass.Write write => write.Versions.Siblings.Any(MayHaveBeenReaped),
        MessageClass.Repair repair => repair.Versions.Siblings.Any(
            version => MayHaveBeenReaped(version) && IsStored(repair.Key, version)),
        MessageClass.OperationRows => false, // Only a replica sends bulk puts, so a removed node sends none.
        MessageClass.Probe or MessageClass.Control or MessageClass.StoredHint or MessageClass.Background => false,
    };

    private bool MayHaveBeenReaped(Sibling version) =>
        !version.IsTombstone && horizon.Current?.MayHaveReaped(version.Dot) == true;

    // Any other version of a read repair came from a current member.
    private bool IsStored(Key key, Sibling version) =>
        hints.MergeWithHints(local.Read(key) ?? SiblingSet.Empty, key).Siblings.Any(own => own.Dot == version.Dot);
}
