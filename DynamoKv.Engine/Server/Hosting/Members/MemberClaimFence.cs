using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Transfers;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Engine.Hosting.Members;

/// <summary>Stops a single-node cluster that another cluster claims as its member (docs/adr/0068).</summary>
/// <remarks>
/// The node may have lost its disk, or may be unrelated and reuse a member's name and address. Only the operator knows,
/// so a file in the node's folder blocks every start until the operator adds seeds or deletes the file.
/// </remarks>
/// <param name="folder">The node's folder, or null if its data is only in memory.</param>
internal sealed class MemberClaimFence(ClusterGuard guard, string? folder)
{
    public const string FileName = "claimed-by-cluster.txt";

    private readonly string? _path = folder is null ? null : Path.Combine(folder, FileName);
    private bool _isRecorded;

    /// <exception cref="StoreRefusedException">A cluster has claimed the node since the process started.</exception>
    public void ThrowIfClaimed()
    {
        if (guard.Claim is not { } claim)
        {
            return;
        }

        var message = Describe(claim);
        if (_path is not null && !_isRecorded)
        {
            AtomicFile.Write(_path, message + '\n');
            _isRecorded = true;
        }

        throw new StoreRefusedException(message);
    }

    /// <summary>Applies the operator's decision about a recorded claim, before the node starts.</summary>
    /// <exception cref="StoreRefusedException">The operator has not decided yet.</exception>
    public void Resolve(IReplicaStore store)
    {
        ThrowIfClaimed();
        if (!File.Exists(_path))
        {
            return;
        }

        // A database with peers has replaced the one that the claim was about.
        if (!HasPeers(store))
        {
            if (!guard.HasContacts)
            {
                throw new StoreRefusedException(File.ReadAllText(_path).Trim());
            }

            DiscardOwnCluster(store);
        }

        File.Delete(_path);
    }

    private static bool HasPeers(IReplicaStore store) =>
        store.ReadMetadata(MembershipRole.MembershipStorageKey) is { } stored
        && MembershipFormat.Decode(stored).Any(member => member.Id != store.Node);

    // The store then resembles a restored backup: the node adopts its seeds' cluster, hands off its rows, and rebuilds.
    private static void DiscardOwnCluster(IReplicaStore store)
    {
        store.WriteMetadata(MembershipRole.MembershipStorageKey, null);
        store.WriteMetadata(MembershipRole.QuorumStorageKey, null);
        store.WriteMetadata(DiskRegistryTracker.StorageKey, null);
        store.WriteMetadata(TransferStateStore.RestoredMetadataKey, new byte[] { 1 });
        store.Commit();
    }

    private string Describe(MemberClaim claim)
    {
        var seed = claim.Address.Length > 0 ? claim.Address : $"<the URL of {claim.Peer}>";
        var problem = $"Node {claim.Self} has stopped serving. It runs as a cluster of its own, but {claim.Peer} knows "
            + "it as a member of an existing cluster, so it has probably lost its disk.";
        var unrelated = $"If the clusters are unrelated, stop {claim.Self}, give it another address or cluster secret";
        return _path is null
            ? $"{problem} To rebuild it, restart it with --seeds {seed}. {unrelated}, and start it again."
            : $"{problem} To rebuild it and keep the writes that it has acknowledged, restart it with the same data "
                + $"folder and --seeds {seed}. {unrelated}, and delete {_path}.";
    }
}
