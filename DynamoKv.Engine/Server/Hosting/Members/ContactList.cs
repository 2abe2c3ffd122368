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
        if (ForgetsPeers(store, ownAddress))
        {
            store.WriteMetadata(MembershipRole.MembershipStorageKey, MembershipFormat.Encode(
                MembershipBootstrapper.ReadMembers(store).Select(member => member with { Address = "" })));
        }

        if (Replaces(ReadPrevious(store)))
        {
            store.WriteMetadata(StorageKey, Encoding.UTF8.GetBytes(string.Join('\n', ["contacts/1", .. Entries])));
        }
    }

    /// <summary>Returns whether a node with this list would contact a stored peer. Changes nothing.</summary>
    public bool LeadsToStoredPeer(IReplicaStore store, string ownAddress)
    {
        var peers = MembershipBootstrapper.ReadMembers(store)
            .Where(member => member.Id != store.Node && member is { Phase: not MemberPhase.Removed, Address: not "" })
            .SelectMany(peer => GetEntries(peer.Id, peer.Address)).Select(Unify).ToList();
        return peers.Count > 0 && (!ForgetsPeers(store, ownAddress) || Entries.Select(Unify).Intersect(peers).Any());
    }

    /// <summary>Gives one spelling to the addresses or entries that have the same host and port.</summary>
    public static string Unify(string entry) => entry.Replace("https://", "http://", StringComparison.Ordinal)
        .Replace("//localhost:", "//127.0.0.1:", StringComparison.Ordinal);

    private bool ForgetsPeers(IReplicaStore store, string ownAddress)
    {
        var (previous, members) = (ReadPrevious(store), MembershipBootstrapper.ReadMembers(store));

        // Older releases did not store the list. On their disks, the node's own address shows whether it has moved.
        var hasChanged = previous is null
            ? members.Any(member => member.Id == store.Node && member.Address != ownAddress)
            : Replaces(previous) && !Entries.Intersect(previous).Except(GetEntries(store.Node, ownAddress)).Any();
        var peers = members.Where(member => member.Id != store.Node)
            .SelectMany(peer => GetEntries(peer.Id, peer.Address));
        return hasChanged && !Entries.IsEmpty && !members.IsEmpty && !Entries.Intersect(peers).Any();
    }

    private bool Replaces(string[]? previous) =>
        previous is null || (!Entries.IsEmpty && !previous.ToHashSet().SetEquals(Entries));

    private static string[]? ReadPrevious(IReplicaStore store) =>
        store.ReadMetadata(StorageKey) is { } note ? Encoding.UTF8.GetString(note).Split('\n')[1..] : null;

    private static string[] GetEntries(NodeId node, string address) => [address, $"{node}={address}"];
}
