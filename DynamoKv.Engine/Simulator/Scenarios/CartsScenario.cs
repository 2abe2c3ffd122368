using DynamoKv.Engine.Simulation;
using static System.FormattableString;

namespace DynamoKv.Engine.Scenarios;

/// <summary>
/// Builds the scenario of the default run. Its first seconds store a few dozen keys, and leave one key with two
/// siblings and a stale replica. All nodes are up afterward, so every request can succeed. Shared links name this
/// scenario, so the events of <see cref="CreateLinkBase"/> must not change.
/// </summary>
internal static class CartsScenario
{
    public const string Name = "carts";
    public const int DefaultNodeCount = 5;

    private const int KeysInRange = 20;
    private const int OtherKeys = 20;
    private const int Invoices = 4;
    private const int InvoiceLines = 12;
    private const int CandidateKeys = 20_000;
    private const double InitialRate = 150;

    /// <summary>The key with the conflict. The workload does not use it, so the conflict stays.</summary>
    public static Key ConflictKey { get; } = Key.Of("cart:home");

    /// <summary>The time by which the scripted requests have completed and no node suspects another.</summary>
    public static Instant ReadyAt { get; } = At(4_500);

    public static ScenarioFile Create(ulong seed, Quorum quorum, int nodeCount = DefaultNodeCount)
    {
        var file = CreateLinkBase(seed, quorum, nodeCount);
        var invoices = CreateInvoices(BuildRing(file.Cluster), file.Cluster.Nodes[0]);
        return file with { ManualActions = [.. file.ManualActions.Concat(invoices).OrderBy(line => line.At)] };
    }

    /// <summary>Builds the scenario without the invoices. A link lists its actions if they differ from these.</summary>
    public static ScenarioFile CreateLinkBase(ulong seed, Quorum quorum, int nodeCount = DefaultNodeCount)
    {
        var demo = DemoFile.Create(seed, quorum);
        var (nodes, options) = (ClusterPart.Named(nodeCount), demo.Cluster.Node);
        var gossip = options.Gossip! with { Seeds = [nodes[0]] };
        var cluster = demo.Cluster with { Nodes = nodes, Node = options with { Gossip = gossip } };
        var demoPut = (RequestAction)demo.ManualActions[0].Action;
        var firstPut = demoPut.Request with { Operation = new OperationId(nodes[0], 1) };
        var ring = BuildRing(cluster);
        var workload = demo.Background!;
        return demo with
        {
            Name = Name,
            Summary = "Ann and Bob change the same shopping cart while one of its replicas is down.",
            Cluster = cluster,
            Background = workload with { Keys = [.. workload.Keys, .. ChooseKeys(ring)], Start = At(200) },
            ManualActions =
            [
                .. new[] { Plan(200, new RequestAction(nodes[0], firstPut)), Plan(200, new LoadAction(InitialRate)),
                    Plan(900, new LoadAction(0)) }
                    .Concat(CreateConflict(ring.PreferenceListOf(ConflictKey, quorum.N), quorum))
                    .Append(Plan(3_000, new LoadAction(workload.OperationsPerSecond)))
                    .OrderBy(line => line.At),
            ],
        };
    }

    private static HashRing BuildRing(ClusterPart cluster) =>
        HashRing.Build(cluster.Nodes.Select(node => new RingMember(node, cluster.Tokens)), cluster.Ring);

    // A Merkle tree covers one range, so half of the keys share the range of the conflict.
    private static IEnumerable<Key> ChooseKeys(HashRing ring) =>
        NumberKeys("order").Take(OtherKeys).Union(FindKeysNearConflict(ring, "order").Take(KeysInRange));

    private static IEnumerable<Key> NumberKeys(string prefix) =>
        Enumerable.Range(1, CandidateKeys).Select(number => Key.Of(Invariant($"{prefix}:{number}")));

    private static IEnumerable<Key> FindKeysNearConflict(HashRing ring, string prefix)
    {
        var range = ring.PartitionOf(RingPosition.OfKey(ConflictKey));
        return NumberKeys(prefix).Where(key => range.Contains(RingPosition.OfKey(key)));
    }

    // One-word values are smaller than their hashes. With a few documents, comparing costs less than copying.
    private static IEnumerable<ManualAction> CreateInvoices(HashRing ring, NodeId via)
    {
        var lines = Enumerable.Range(1, InvoiceLines).Select(line => Invariant($"item {line} at 2.50 each, paid"));
        var content = WriteContent.Text(string.Join("; ", lines));
        return FindKeysNearConflict(ring, "invoice").Take(Invoices).Select(key => Plan(200, new RequestAction(
            via, new ClientRequest.Put(new OperationId(via, 1), key, RequestOptions.None, content, null, false))));
    }

    private static IEnumerable<ManualAction> CreateConflict(ImmutableArray<NodeId> replicas, Quorum quorum)
    {
        // The first write of the run has a known dot, so both clients can send its context.
        var milk = new CausalContext(VectorClock.Empty.Including(new Dot(new VersionActor(replicas[0], 1), 1)), null);
        yield return Put(100, "ann", replicas[0], "milk", context: null);
        yield return Put(1_450, "ann", replicas[0], "bread", milk);
        yield return Put(1_460, "bob", replicas[Math.Min(1, replicas.Length - 1)], "eggs", milk);
        if (replicas.Length > Math.Max(2, quorum.W))
        {
            yield return Plan(1_400, new CrashAction(replicas[^1], CrashLoss.Memory));
            yield return Plan(1_900, new RestartAction(replicas[^1]));
        }
    }

    // A strict write leaves no hint, so the replica stays stale until a read or anti-entropy repairs it.
    private static ManualAction Put(int milliseconds, string client, NodeId via, string value, CausalContext? context)
    {
        var options = RequestOptions.None with { IsSloppy = false };
        var put = new ClientRequest.Put(
            new OperationId(via, 1), ConflictKey, options, WriteContent.Text(value), context, OnlyIfAbsent: false);
        return Plan(milliseconds, new RequestAction(via, put, client));
    }

    private static ManualAction Plan(int milliseconds, ScenarioAction action) => new(At(milliseconds), null, action);

    private static Instant At(int milliseconds) => Instant.After(TimeSpan.FromMilliseconds(milliseconds));
}
