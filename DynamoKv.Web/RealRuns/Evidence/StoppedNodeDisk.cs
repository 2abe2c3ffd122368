using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>What a node had stored when it stopped, without the warm-up keys.</summary>
/// <param name="Membership">The stored membership, which is empty if the node has none.</param>
internal sealed record StoppedNodeDisk(DiskState Data, MembershipView Membership)
{
    /// <summary>Reads the database in a node's data folder. The disk is empty if a fault deleted the folder.</summary>
    public static StoppedNodeDisk Read(NodeId node, string dataFolder)
    {
        if (!Directory.Exists(dataFolder))
        {
            return new StoppedNodeDisk(new DiskState(node, [], []), MembershipView.Empty);
        }

        using var stores = new SqliteStoreFactory(Directory.GetParent(dataFolder)!.FullName);
        var store = stores.Open(node);
        var rows = store.Scan(null, int.MaxValue).Where(row => !WarmUpKeys.Contains(row.Key));
        var hints = store.HintTargets.SelectMany(kept => store.HintsFor(kept.Target, int.MaxValue))
            .Where(hint => !WarmUpKeys.Contains(hint.Key));
        return new StoppedNodeDisk(new DiskState(node, [.. rows], [.. hints]), ReadMembership(store));
    }

    private static MembershipView ReadMembership(IReplicaStore store)
    {
        var view = store.ReadMetadata(MembershipRole.MembershipStorageKey) is { } members
            ? MembershipView.Of(MembershipFormat.Decode(members))
            : MembershipView.Empty;
        return store.ReadMetadata(MembershipRole.QuorumStorageKey) is { } quorum
            ? view.With(QuorumFormat.Decode(quorum))
            : view;
    }
}
