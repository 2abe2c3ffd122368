using System.Security.Cryptography;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Hosting.Members;

/// <summary>
/// Stores the members' move counts, and stops a node whose data folder was left behind by a move (docs/adr/0068).
/// Only the node's thread uses it.
/// </summary>
internal sealed class MoveFence(MoveTracker tracker, MoveGuard start)
{
    public const string StorageKey = "host/moves";

    private MoveHistory? _saved;

    /// <summary>Loads the history, and counts a move. Call this method before the founders are stored.</summary>
    /// <exception cref="StoreRefusedException">The folder was left behind.</exception>
    public void Load(IReplicaStore store)
    {
        var url = new Uri(ContactList.Unify(start.Address));
        var address = string.Create(CultureInfo.InvariantCulture, $"{url.Host}:{url.Port}");
        _saved = store.ReadMetadata(StorageKey) is { } bytes ? MoveHistory.Decode(bytes) : null;
        var history = _saved ?? new MoveHistory(new MoveRecord(store.Node, Lineage: 0, Count: 0, Address: ""), []);
        if (store.ReadMetadata(MembershipRole.MembershipStorageKey) is null)
        {
            var lineage = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) | 1;
            history = history with { Own = new MoveRecord(store.Node, lineage, Count: 0, Address: "") };
        }
        else if (start.IsMoveAllowed && history.Own.Address != address)
        {
            history = history with { Own = history.Own.MoveTo(address) };
        }

        tracker.Start(history, address, start.IsMoveAllowed);
        ThrowIfLeftBehind(tracker.LaterMove);
        TryWriteChanges(store);
    }

    /// <summary>Commits what handshakes have revealed. Call this method between batches.</summary>
    /// <exception cref="StoreRefusedException">The folder was left behind.</exception>
    public void Enforce(IReplicaStore store)
    {
        if (TryWriteChanges(store))
        {
            store.Commit();
        }

        // The saved history decides, so that a node that has stopped serving also refuses its next start.
        ThrowIfLeftBehind(tracker.LaterMove is null ? null : _saved?.FindLaterMove(_saved.Own));
    }

    private bool TryWriteChanges(IReplicaStore store)
    {
        if (tracker.History is not { } history || ReferenceEquals(history, _saved))
        {
            return false;
        }

        _saved = history;
        try
        {
            store.WriteMetadata(StorageKey, history.Encode());
            return true;
        }
        catch (StoreFullException)
        {
            return false; // A full store must keep serving reads and deletes. Peers repeat the moves after a restart.
        }
    }

    private void ThrowIfLeftBehind(MoveRecord? move)
    {
        if (move is not null)
        {
            throw new StoreRefusedException(
                $"Node {move.Node} cannot serve at {start.Address}, because that member has moved to {move.Address} "
                + "and left this data folder behind. Stop this node, and keep it from starting again. To use this "
                + "folder as the member instead, stop the other node, and start this one once with --moved.");
        }
    }
}
