using DynamoKv.Client.Retries;

namespace DynamoKv.Client.Routing;

/// <summary>
/// Sends the first attempt of a get or write to a replica of its key, which saves a hop (Dynamo paper, section 6.4).
/// It never waits or sends, so the simulator's clients make their decisions with it too. Thread-safe.
/// </summary>
/// <remarks>
/// Every request first takes its turn in the rotation. It moves to a replica only if both addresses are responsive and
/// reach known nodes. Any other address keeps exactly its share of the requests, which is how the client identifies a
/// new address, uses a load balancer, and finds out whether a node has frozen.
/// </remarks>
/// <param name="nodes">The addresses and their health.</param>
/// <param name="time">The clock.</param>
/// <param name="startFetch">Starts to fetch a table from an address, and later calls <see cref="Install"/>.</param>
internal sealed class ReplicaRouter(NodeRotation nodes, TimeProvider time, Action<int, CancellationToken> startFetch)
    : IDisposable
{
    /// <summary>How often an address that has reached another node must repeat the new name to be believed.</summary>
    public const int Confirmations = 16;

    public static readonly TimeSpan FetchPeriod = TimeSpan.FromSeconds(5);

    private const int None = -1;

    private readonly Lock _gate = new();
    private readonly BackgroundCallSlot _fetches = new(FetchPeriod, time);
    private readonly AddressRecord?[] _addresses = new AddressRecord?[nodes.Count];
    private volatile ReplicaMap? _map;
    private volatile int _source = None; // The address of the latest offer, if the client lacks that version.
    private uint _gets;

    /// <summary>Returns the address for a request's first attempt, and starts a fetch if one is due.</summary>
    public int Choose(string key, bool isWrite)
    {
        if (_source is not None and var source && _fetches.TryStart(out var cancellationToken))
        {
            _source = None;
            startFetch(source, cancellationToken);
        }

        var turn = nodes.Choose();
        if (_map is not { } map || _addresses[turn]?.Node is not { } name || !map.HasNode(name)
            || !nodes.IsResponsive(turn))
        {
            return turn;
        }

        // Nodes forward writes to the first replica, so writes that go there too can share messages with them.
        var replicas = map.FindReplicas(key);
        var first = isWrite ? 0 : (int)(Interlocked.Increment(ref _gets) % (uint)replicas.Length);
        for (var tried = 0; tried < replicas.Length; tried++)
        {
            if (FindAddress(replicas[(first + tried) % replicas.Length], turn) is not None and var address)
            {
                return address;
            }
        }

        return turn;
    }

    /// <summary>Learns from the response to a get or write. The offer is null if the node made none.</summary>
    public void RecordResponse(int address, RoutingOffer? offer)
    {
        if (nodes.Count == 1)
        {
            return;
        }

        lock (_gate)
        {
            var record = _addresses[address] ??= new AddressRecord(offer?.Node);
            record.Add(offer?.Node);
            if (record.Node is not null)
            {
                _source = offer?.Version == _map?.Version ? None : address;
            }
        }
    }

    public void Install(ReplicaMap map)
    {
        lock (_gate)
        {
            (_map, _source) = (map, None);
        }
    }

    public void Dispose() => _fetches.Dispose();

    // The search starts at the turn, so that several addresses of one node all get requests.
    private int FindAddress(string node, int turn)
    {
        for (var offset = 0; offset < nodes.Count; offset++)
        {
            var address = (turn + offset) % nodes.Count;
            if (_addresses[address]?.Node == node && nodes.IsResponsive(address))
            {
                return address;
            }
        }

        return None;
    }

    /// <summary>Tells an address that reaches one node, perhaps a replacement, from one that reaches several.</summary>
    private sealed class AddressRecord(string? firstName)
    {
        private string? _lastName = firstName;
        private int _missingConfirmations;

        /// <summary>The node that the address reaches, or null if that varies or the node offers no table.</summary>
        public string? Node { get; private set; }

        public void Add(string? name)
        {
            _missingConfirmations = name == _lastName ? Math.Max(0, _missingConfirmations - 1) : Confirmations;
            _lastName = name;
            Node = _missingConfirmations == 0 ? name : null;
        }
    }
}
