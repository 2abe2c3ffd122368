using System.Runtime.ExceptionServices;
using System.Security.Cryptography;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// A node on its open store. When the store fails the life ends with it: memory and disk disagree, and a new life is a
/// new node on a store that was opened anew.
/// </summary>
internal sealed class NodeLife : IDisposable
{
    private const string RoomNote = "host/room";
    private const int RoomBytes = 256 * 1024;

    private NodeLife(DynamoNode node, IReplicaStore store, TimeSpan began) =>
        (Node, Store, Began) = (node, store, began);

    /// <summary>The node.</summary>
    public DynamoNode Node { get; }

    /// <summary>Its disk.</summary>
    public IReplicaStore Store { get; }

    /// <summary>When the life began, by the monotonic clock.</summary>
    public TimeSpan Began { get; }

    /// <summary>What it wants to be reminded of; it ends with the life.</summary>
    public TimerQueue Timers { get; } = new();

    /// <summary>The membership of which the transport was told.</summary>
    public long ToldEpoch { get; set; } = -1;

    /// <summary>The cluster's N, R and W that were told with it.</summary>
    public Quorum? ToldQuorum { get; set; }

    /// <summary>What a helper's batch threw: the node's own thread ends the life with it.</summary>
    public ExceptionDispatchInfo? Failure { get; set; }

    /// <summary>Opens the disk and makes a node on it; the node has not started.</summary>
    /// <param name="id">Who lives.</param>
    /// <param name="behaviour">How it behaves.</param>
    /// <param name="options">How it begins where its disk is empty.</param>
    /// <param name="stores">Where its disk is.</param>
    /// <param name="began">When, by the monotonic clock.</param>
    /// <param name="counters">Count on from the lives before.</param>
    public static NodeLife Open(
        NodeId id, NodeOptions behaviour, NodeHostOptions options, IStoreFactory stores, TimeSpan began, NodeCounters counters)
    {
        var store = stores.Open(id);
        try
        {
            ProveRoom(store);
            FirstStart.Prepare(store, options.Founders, behaviour.Quorum);
            var chance = new DeterministicRandom(BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))));
            var node = new DynamoNode(id, behaviour, new RingCatalogue(founders: null), store, chance) { Counters = counters };
            node.Scope.Scans = ScanPace.OfRealNode;
            node.Scope.SendsDigests = true;
            return new NodeLife(node, store, began);
        }
        catch
        {
            store.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => Store.Dispose();

    // A few bytes find room on a full disk, and the first request would be the next to fail.
    private static void ProveRoom(IReplicaStore store)
    {
        try
        {
            store.WriteNote(RoomNote, new byte[RoomBytes]);
        }
        catch (StoreFullException)
        {
            return; // a store with a largest size refuses each write by itself, and can still be read and emptied
        }

        store.Commit();
        store.WriteNote(RoomNote, null);
        store.Commit();
    }
}
