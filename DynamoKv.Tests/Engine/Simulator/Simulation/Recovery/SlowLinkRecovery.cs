using DynamoKv.Engine.Simulation.Swarm;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Measures one recovery with real nodes' settings, while small requests go to every node.</summary>
/// <remarks>The cluster is loaded at full speed. Every node then has the given rate in each direction.</remarks>
internal sealed class SlowLinkRecovery
{
    private static readonly TimeSpan Tick = Ms(100);

    private readonly SimulationRun _run;
    private readonly RecoveryKind _kind;
    private readonly NodeId _subject;
    private readonly Dictionary<long, long> _sizes = [];
    private readonly HashSet<(NodeId Node, Key Key)> _missing = [];
    private readonly HashSet<NodeId> _receivers = [];
    private readonly Dictionary<NodeId, int> _requests = [];
    private long _receivedBytes;
    private int _suspicions;
    private Instant? _firstRowSentAt;
    private Instant _lastRowStoredAt;

    private SlowLinkRecovery(SimulationRun run, RecoveryKind kind) =>
        (_run, _kind, _subject) = (run, kind, kind == RecoveryKind.Join ? new NodeId("X") : run.Nodes[^1]);

    /// <summary>Writes the keys, and runs the recovery until it has ended or the time is up.</summary>
    public static Result Measure(
        RecoveryKind kind, int megabits, int valueBytes, int keyCount, TimeSpan limit, int? nodeCount = null,
        long? recoveryRate = null)
    {
        // A fourth node can hold hints, or can leave.
        var names = "ABCDEFGHI"[..(nodeCount ?? (kind is RecoveryKind.Hints or RecoveryKind.Leave ? 4 : 3))];
        var scenario = new Scenario
        {
            Name = "slow link recovery",
            Seed = 1,
            Members = [.. names.Select(name => new RingMember(new NodeId(name.ToString())))],
            Profile = ProtocolProfile.Production,
            Node = new NodeOptions
            {
                Gossip = new() { Seeds = [new NodeId("A")] },
                Handoff = new(),
                AntiEntropy = new(),
                RecoveryBytesPerSecond = recoveryRate,
            },
        };
        using var run = new SimulationRun(scenario, new MemoryStoreFactory());
        Key[] keys = [.. Enumerable.Range(0, keyCount).Select(number => Key.Of($"key-{number}"))];
        var recovery = new SlowLinkRecovery(run, kind);
        recovery.Load(keys, valueBytes);
        return recovery.Recover(keys, megabits * 125_000L, valueBytes, limit);
    }

    private static bool CarriesRows(Message message) => message is Message.HintDelivery or Message.TransferBatch
        or Message.VersionsSwapped { Rows.IsEmpty: false } or Message.SwapVersions { Offered.IsEmpty: false };

    private void Load(Key[] keys, int valueBytes)
    {
        Advance(TimeSpan.FromSeconds(5));
        if (_kind is RecoveryKind.Hints or RecoveryKind.CatchUp)
        {
            _run.Apply(new CrashAction(_subject, CrashLoss.Memory));
        }

        var (via, value) = (_run.Nodes[0], new WriteContent(new byte[valueBytes], ""));
        foreach (var chunk in keys.Chunk(500))
        {
            foreach (var key in chunk)
            {
                var put = new ClientRequest.Put(_run.NextOperation(via), key, RequestOptions.None, value, null, false);
                _run.Apply(new RequestAction(via, put));
            }

            Advance(Tick);
        }

        Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(keys.Length, _run.TakeResponses().Count(response => response is ClientResponse.Written));
    }

    private Result Recover(Key[] keys, long rate, int valueBytes, TimeSpan limit)
    {
        _run.Apply(new LinkAction("slow", null, null, Latency.Constant(TimeSpan.Zero), 0, 0) { Bandwidth = rate });
        Begin();
        FindMissingRows(keys);
        var (start, needed) = (_run.Now, _missing.Count);
        _run.World.Log.Listener = (_, node, what) => Observe(node, what);
        for (var tick = 0; _run.Now - start < limit && !IsFinished(); tick++)
        {
            SendSmallRequests(tick);
            Advance(Tick);
        }

        // The last requests get their responses, and copies that are still on their way count as well.
        var (isFinished, stored) = (IsFinished(), (needed - _missing.Count) * (double)valueBytes);
        var (received, end) = (_receivedBytes, isFinished ? _lastRowStoredAt : _run.Now);
        Advance(TimeSpan.FromSeconds(3));
        var served = _run.TakeResponses().Where(response => response is ClientResponse.Read or ClientResponse.Written)
            .CountBy(response => response.Operation.Entry).ToDictionary();
        return new Result(
            isFinished, end - start, (isFinished ? _receivedBytes : received) / stored,
            stored / (end - (_firstRowSentAt ?? start)).TotalSeconds / rate,
            _requests.Max(node => 1 - ((double)served.GetValueOrDefault(node.Key) / node.Value)), _suspicions);
    }

    private void Begin()
    {
        if (_kind == RecoveryKind.Rebuild)
        {
            _run.Apply(new CrashAction(_subject, CrashLoss.Disk));
        }

        _run.Apply(_kind switch
        {
            RecoveryKind.Join => new JoinAction(_subject, RingMember.DefaultTokens),
            RecoveryKind.Leave => new LeaveAction(_subject),
            _ => new RestartAction(_subject),
        });
    }

    private void FindMissingRows(Key[] keys)
    {
        var members = _run.Scenario.Members;
        var ring = HashRing.Build(
            _kind switch
            {
                RecoveryKind.Join => members.Add(new RingMember(_subject)),
                RecoveryKind.Leave => members[..^1],
                _ => members,
            },
            _run.Scenario.Ring);
        _missing.UnionWith(
            from key in keys
            from node in ring.PreferenceListOf(key, _run.Quorum.N)
            where _run.ReadRow(node, key).IsEmpty
            select (node, key));
        _receivers.UnionWith(_missing.Select(row => row.Node));
    }

    private bool IsFinished() => _missing.Count == 0 && _run.Nodes.All(node => _run.Hints(node).Count == 0
        && _run.Inspect(node) is { IsRebuilding: false, Placement.Next: null });

    // As behind a load balancer, only members get requests. Each gets five per second.
    private void SendSmallRequests(int tick)
    {
        foreach (var node in tick % 2 == 0 ? _run.Nodes : [])
        {
            if (_run.Inspect(node) is { IsMember: true })
            {
                var (operation, key) = (_run.NextOperation(node), Key.Of($"small-{node}-{tick / 4}"));
                var value = new WriteContent(new byte[100], "");
                _requests[node] = _requests.GetValueOrDefault(node) + 1;
                _run.Apply(new RequestAction(node, tick % 4 == 0
                    ? new ClientRequest.Put(operation, key, RequestOptions.None, value, null, OnlyIfAbsent: false)
                    : new ClientRequest.Get(operation, key, RequestOptions.None)));
            }
        }
    }

    private void Observe(NodeId? node, TraceEvent what)
    {
        switch (what)
        {
            case WorldEvent.MessageSent sent when _receivers.Contains(sent.Receiver):
                _sizes[sent.Number] = MessageSize.Of(sent.Message);
                _firstRowSentAt ??= CarriesRows(sent.Message) ? _run.Now : null;
                break;
            case WorldEvent.MessageDelivered delivered when _sizes.Remove(delivered.Number, out var bytes):
                _receivedBytes += bytes;
                break;
            case TraceEvent.VersionsStored stored when _missing.Remove((node!.Value, stored.Key)):
                _lastRowStoredAt = _run.Now;
                break;
            case TraceEvent.PeerStatusChanged { Status: PeerStatus.Suspect or PeerStatus.Down }: _suspicions++; break;
            default: break;
        }
    }

    private void Advance(TimeSpan time)
    {
        _run.RunUntil(_run.Now + time);
        Assert.Null(_run.StopReason);
    }

    /// <summary>The figures of one recovery.</summary>
    /// <param name="BytesPerByte">All bytes that the receivers got, per byte of the values that they lacked.</param>
    /// <param name="RateShare">The rate of stored values since the first row was sent, over the link's rate.</param>
    /// <param name="FailedShare">The largest share of small requests that failed through one node.</param>
    /// <param name="Suspicions">How often a failure detector marked a running node as suspect or down.</param>
    public sealed record Result(
        bool IsFinished, TimeSpan Time, double BytesPerByte, double RateShare, double FailedShare, int Suspicions)
    {
        public override string ToString() => string.Create(
            CultureInfo.InvariantCulture,
            $"{(IsFinished ? "finished" : "unfinished")} after {Time.TotalSeconds:0.0} s, {BytesPerByte:0.00} bytes per "
            + $"byte, {RateShare:0%} of the rate, {FailedShare:0.0%} of requests failed, {Suspicions} suspicions");
    }
}
