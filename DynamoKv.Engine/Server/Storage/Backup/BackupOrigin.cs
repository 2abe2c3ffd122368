using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Storage.Backup;

/// <summary>The cluster that a node's rows belong to.</summary>
/// <param name="Cluster">The cluster's identity in hexadecimal, or null if it has none yet.</param>
/// <param name="Ring">The members in the syntax of a founders list without addresses, or null if unknown.</param>
internal sealed record BackupOrigin(string? Cluster, string? Ring)
{
    /// <summary>True if the node may have lacked keys, because it was rebuilding or had no ring yet.</summary>
    public bool IsRebuilding { get; private init; }

    /// <summary>The cluster's N, or null if it is unknown.</summary>
    public int? ReplicationFactor { get; private init; }

    public static BackupOrigin FromStore(IReplicaStore store) => Create(
        store.ReadMetadata(DiskRegistryTracker.StorageKey) is { } registry ? DiskRegistry.Decode(registry) : null,
        store.ReadMetadata(MembershipRole.MembershipStorageKey) is { } members ? MembershipFormat.Decode(members) : []);

    public static BackupOrigin FromNode(DynamoNode node) =>
        Create(node.DiskRegistry.Current, node.MembershipSnapshot().Members.Select(member => member.Record)) with
        {
            IsRebuilding = node.Scope.Placement is null || node.Snapshot().IsRebuilding,
            ReplicationFactor = node.Scope.Placement?.Quorum.N,
        };

    /// <summary>Returns the names of the members in a <see cref="Ring"/>.</summary>
    public static IEnumerable<string> ListMembers(string ring) => ring.Split(',').Select(entry => entry.Split('+')[0]);

    private static BackupOrigin Create(DiskRegistry? registry, IEnumerable<MemberRecord> members)
    {
        var ring = string.Join(',', members.Where(member => member.IsInCurrentRing).Select(FormatMember));
        return new(
            registry is { ClusterId: not 0 } ? registry.ClusterId.ToString("x16", CultureInfo.InvariantCulture) : null,
            ring.Length > 0 ? ring : null);
    }

    private static string FormatMember(MemberRecord member) => FormattableString.Invariant(
        $"{member.Id}{(member.Rack is null ? "" : "+rack=")}{member.Rack}+tokens={member.Tokens}");
}
