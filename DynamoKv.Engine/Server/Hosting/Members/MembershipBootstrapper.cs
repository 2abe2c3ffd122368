using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Hosting.Members;

/// <summary>
/// Writes the initial membership to a store that has none. From then on, the stored membership takes precedence over
/// the configuration.
/// </summary>
internal static class MembershipBootstrapper
{
    /// <summary>
    /// Initializes an empty or restored store and marks it for a replica rebuild, because it may lack data. An existing
    /// membership is left unchanged.
    /// </summary>
    /// <param name="quorum">The initial N, R and W. Also written once to older stores that lack them.</param>
    public static void InitializeStore(IReplicaStore store, NodeHostOptions options, Quorum quorum)
    {
        var founders = options.Founders;
        var isEmpty = store.ReadMetadata(MembershipRole.MembershipStorageKey) is null;
        if (isEmpty)
        {
            options.ValidateFounders?.Invoke(); // A refused start must not record its contacts or its address.
        }

        options.MoveGuard?.ApplyTo(store, options);
        options.MoveFence?.Load(store);
        options.Contacts.ApplyTo(store, options.Address);
        PublishedAddress.Record(store, options);
        if (isEmpty)
        {
            ReplicaRebuild.Mark(store);
            if (!founders.IsDefaultOrEmpty)
            {
                store.WriteMetadata(MembershipRole.MembershipStorageKey, MembershipFormat.Encode(founders.Select(founder => founder.ToRecord()).OrderBy(record => record.Id)));
            }
        }

        if (store.ReadMetadata(MembershipRole.MembershipStorageKey) is not null && store.ReadMetadata(MembershipRole.QuorumStorageKey) is null)
        {
            store.WriteMetadata(MembershipRole.QuorumStorageKey, QuorumFormat.Encode(QuorumRecord.Founded(quorum)));
        }
    }

    /// <summary>Returns the stored members, or none if the store has no membership.</summary>
    public static ImmutableArray<MemberRecord> ReadMembers(IReplicaStore store) =>
        store.ReadMetadata(MembershipRole.MembershipStorageKey) is { } bytes ? MembershipFormat.Decode(bytes) : [];
}
