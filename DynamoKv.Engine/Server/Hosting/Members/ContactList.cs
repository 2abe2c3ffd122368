using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Hosting.Members;

/// <summary>
/// The seeds and founders that a node was started with. A new list that names none of the stored peers means that the
/// cluster has moved, or that this node is a copy (docs/adr/0068).
/// </summary>
/// <param name="Entries">Each entry is "address" for a seed or "id=address" for a founder.</param>
internal sealed record ContactList(ImmutableArray<string> Entries)
{
    private const string StorageKey = "host/contacts";

    /// <summary>Stores the list, and erases the peers' stored addresses if they no longer apply.</summary>
    public void ApplyTo(IReplicaStore store, string ownAddress)
    {
        var previous = store.ReadMetadata(StorageKey) is { } note ? Encoding.UTF8.GetString(note).Split('\n')[1..] : null;
        if (previous is not null && (Entries.IsEmpty || previous.ToHashSet().SetEquals(Entries)))
        {
            return;
        }

        var members = store.ReadMetadata(MembershipRole.MembershipStorageKey) is { } bytes
            ? MembershipFormat.Decode(bytes)
            : [];

        // Older releases did not store the list. On their disks, the node's own address shows whether it has moved.
        var hasChanged = previous is null
            ? members.Any(member => member.Id == store.Node && member.Address != ownAddress)
            : !Entries.Intersect(previous).Except(GetEntries(store.Node, ownAddress)).Any();
        var peers = members.Where(member => member.Id != store.Node).SelectMany(peer => GetEntries(peer.Id, peer.Address));
        if (hasChanged && !Entries.IsEmpty && !members.IsEmpty && !Entries.Intersect(peers).Any())
        {
            store.WriteMetadata(MembershipRole.MembershipStorageKey, MembershipFormat.Encode(
                members.Select(member => member with { Address = "" })));
        }

        store.WriteMetadata(StorageKey, Encoding.UTF8.GetBytes(string.Join('\n', ["contacts/1", .. Entries])));
    }

    private static string[] GetEntries(NodeId node, string address) => [address, $"{node}={address}"];
}
