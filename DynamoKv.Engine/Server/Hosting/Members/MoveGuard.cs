namespace DynamoKv.Engine.Hosting.Members;

/// <summary>
/// Prevents a data folder from returning to its cluster at another host or port without the operator's consent. The
/// cluster cannot tell a member that has moved from a copy that takes its place (docs/adr/0068).
/// </summary>
/// <param name="Address">The node's configured address, which may have a wildcard host or port 0.</param>
/// <param name="IsMoveAllowed">Whether the operator specified --moved.</param>
internal sealed record MoveGuard(string Address, bool IsMoveAllowed)
{
    private const string StorageKey = "host/address";

    /// <summary>Records the address. Call this method before the contacts are stored.</summary>
    /// <exception cref="StoreRefusedException">The node needs --moved. The store is unchanged.</exception>
    public void ApplyTo(IReplicaStore store, NodeHostOptions options)
    {
        var recorded = store.ReadMetadata(StorageKey) is { } note ? Encoding.UTF8.GetString(note) : null;
        if (recorded == Address)
        {
            return;
        }

        if (!IsMoveAllowed && FindPreviousAddress(store, recorded) is { } previous
            && options.Contacts.LeadsToStoredPeer(store, options.Address))
        {
            throw new StoreRefusedException(
                $"Node {store.Node} last ran at {previous}, but its address is now {Address}, so it would take that "
                + "member's place in the cluster. If you moved the member, start it once with --moved. If this data "
                + "folder is a copy, list only the copies' addresses in --founders or --seeds.");
        }

        store.WriteMetadata(StorageKey, Encoding.UTF8.GetBytes(Address));
    }

    // Returns null unless the store shows that the node has moved.
    private string? FindPreviousAddress(IReplicaStore store, string? recorded)
    {
        if (recorded is null && new Uri(Address).Host is "0.0.0.0" or "[::]")
        {
            return null; // Release 0.12.0 stored no wildcard address.
        }

        // That release may have run the node since the address was recorded, and keeps it in one of two other places.
        // A member record holds the configured address only after the node has joined and has updated the record.
        var published = MembershipBootstrapper.ReadMembers(store).FirstOrDefault(
            member => member.Id == store.Node && member.Phase == MemberPhase.Joined && member.ChangedAt > Instant.Zero);
        string?[] stored = [recorded, PublishedAddress.Read(store), published?.Address];
        var known = stored.OfType<string>().Where(address => address.Length > 0).ToList();
        return known.Select(ContactList.Unify).Contains(ContactList.Unify(Address)) ? null : known.FirstOrDefault();
    }
}
