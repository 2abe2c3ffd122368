using System.Security.Cryptography;
using DynamoKv.Engine.Hosting.EventLoop;
using DynamoKv.Engine.Hosting.Members;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting.Supervision;

/// <summary>
/// One incarnation of a node, together with its open store. A store failure ends the incarnation, because memory and
/// disk may disagree. The next incarnation reopens the store.
/// </summary>
internal sealed class HostedIncarnation : IDisposable
{
    private const string FreeSpaceProbeMetadataKey = "host/room";
    private const int FreeSpaceProbeBytes = 256 * 1024;

    private HostedIncarnation(DynamoNode node, IReplicaStore store, WorkMeter meter, TimeSpan startedAt) =>
        (Node, Store, Meter, StartedAt) = (node, store, meter, startedAt);

    public DynamoNode Node { get; }

    public IReplicaStore Store { get; }

    public WorkMeter Meter { get; }

    /// <summary>The monotonic time at which this incarnation started.</summary>
    public TimeSpan StartedAt { get; }

    public TimerQueue Timers { get; } = new();

    /// <summary>The digest of the last membership that was passed to the transport.</summary>
    public ulong? PublishedDigest { get; set; }

    /// <summary>The N, R and W values that were last published to other threads.</summary>
    public Quorum? PublishedQuorum { get; set; }

    /// <summary>Opens the store and creates a node on it, without starting the node.</summary>
    /// <param name="counters">The counters carried over from earlier incarnations.</param>
    public static HostedIncarnation Open(
        NodeId id, NodeOptions nodeOptions, NodeHostOptions options, IStoreFactory stores, TimeSpan startedAt, NodeCounters counters,
        ITransport transport, TimeProvider time)
    {
        var store = stores.Open(id);
        try
        {
            options.ClaimFence?.Resolve(store);
            VerifyFreeSpace(store);
            MembershipBootstrapper.InitializeStore(store, options, nodeOptions.Quorum);
            var random = new DeterministicRandom(BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))));
            var meter = new WorkMeter(time);
            var environment = new NodeEnvironment(options.Profile, transport.IsAway)
            {
                GetWireVersion = transport.GetWireVersion,
                GetLinkDelay = peer => transport.GetLinkDelay(peer),
                GetWorkTimes = meter.Read,
                AdvertisedAddress = PublishedAddress.Choose(store, options.Address),
                DeletedKeysMayReturn = options.DeletedKeysMayReturn,
            };
            var node = new DynamoNode(id, nodeOptions, RingFactory.With(options.Ring), store, random, environment)
            {
                Counters = counters,
            };
            return new HostedIncarnation(node, store, meter, startedAt);
        }
        catch
        {
            store.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => Store.Dispose();

    // Probe with a large write: a small write can succeed on a full disk, and then the first request would fail.
    private static void VerifyFreeSpace(IReplicaStore store)
    {
        try
        {
            store.WriteMetadata(FreeSpaceProbeMetadataKey, new byte[FreeSpaceProbeBytes]);
        }
        catch (StoreFullException)
        {
            return; // A size-limited store rejects individual writes but still allows reads and deletes.
        }

        store.Commit();
        store.WriteMetadata(FreeSpaceProbeMetadataKey, null);
        store.Commit();
    }
}
