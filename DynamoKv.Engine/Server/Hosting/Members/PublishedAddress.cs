using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Hosting.Members;

/// <summary>Decides whether a node's configured address may replace the address in its member record.</summary>
/// <remarks>
/// An operator may have added the node at a forwarded URL that the node does not know. Such a node publishes nothing
/// until its configured address changes.
/// </remarks>
internal static class PublishedAddress
{
    // The configured address that must not be published. Empty once the node publishes its address.
    private const string StorageKey = "host/unpublished-address";

    /// <summary>Records the configured address. Call this method before the founders are stored.</summary>
    public static void Record(IReplicaStore store, NodeHostOptions options)
    {
        var members = store.ReadMetadata(MembershipRole.MembershipStorageKey);
        var previous = Read(store);
        var waitsToBeAdded = options.Founders.IsDefaultOrEmpty && options.Contacts.Entries.IsEmpty;
        var isErased = members is not null
            && MembershipFormat.Decode(members).Any(member => member.Id == store.Node && member.Address.Length == 0);

        // A disk with members and no record is from an older release, so it does not show how the node was added.
        var mayBeForwarded = previous is null ? members is not null || waitsToBeAdded : previous == options.Address;
        var unpublished = mayBeForwarded && !isErased ? options.Address : "";
        if (unpublished != previous)
        {
            store.WriteMetadata(StorageKey, Encoding.UTF8.GetBytes(unpublished));
        }
    }

    /// <summary>Returns the address to publish, or an empty string to leave the member record unchanged.</summary>
    public static string Choose(IReplicaStore store, string configured) => Read(store) == configured ? "" : configured;

    /// <summary>Returns the configured address of the last start if it was not published.</summary>
    public static string? Read(IReplicaStore store) =>
        store.ReadMetadata(StorageKey) is { } note ? Encoding.UTF8.GetString(note) : null;
}
