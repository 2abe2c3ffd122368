using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of the "cluster" section of a scenario file.</summary>
internal static class ClusterGrammar
{
    private static readonly MappingFieldFactory<ClusterPart> ClusterFields = new(new ClusterPart());
    private static readonly MappingFieldFactory<RingSettings> RingFields = new(new RingSettings(new ClusterPart().Tokens, new RingOptions()));
    private static readonly MappingFieldFactory<QuorumSettings> QuorumFields = new(new QuorumSettings(Quorum.Default, IsSloppy: true));
    private static readonly MappingFieldFactory<DiskOptions> DiskFields = new(new DiskOptions());

    private static readonly ScenarioValueCodec<int> QuorumSize =
        ScalarCodecs.IntegerOrKeyword(1, Quorum.MaxReplicas, MajorityQuorums.Keyword, MajorityQuorums.Unresolved);

    public static MappingCodec<ClusterPart> Cluster { get; } = new(
        "cluster", "Nodes and their settings.", ClusterFields.Defaults,
        ClusterFields.Define(
            "nodes", "List of node names, or a number of nodes. With a number, nodes are named A to Z, or n001, n002 and so on if there are more than 26.",
            NameCodecs.ClusterNodes, part => part.Nodes, (part, nodes) => part with { Nodes = nodes }),
        ClusterFields.Define("racks",
            "Groups of nodes that can fail together. Replicas are placed in different racks where possible.",
            new DictionaryCodec<System.Collections.Immutable.ImmutableArray<Primitives.NodeId>>(
                "rack name", NameCodecs.NodeList),
            part => part.Racks, (part, racks) => part with { Racks = racks }),
        ClusterFields.Define("ring", "How the ring is divided among the nodes (Dynamo paper, section 6.2).",
            CreateRingCodec(), part => new RingSettings(part.Tokens, part.Ring), (part, ring) => part with { Tokens = ring.Tokens, Ring = ring.Options }),
        ClusterFields.Define("weights", "Number of tokens for individual nodes, overriding `ring.tokens`.",
            new DictionaryCodec<int>("node name", ScalarCodecs.Integer(1, RingMember.MaxTokens)),
            part => part.Weights, (part, weights) => part with { Weights = weights }),
        ClusterFields.Define(
            "quorum", "Quorum settings (Dynamo paper, section 4.5).", CreateQuorumCodec(),
            GetQuorum, WithQuorum),
        NodeOptionField("versions", "How versions of a value are tracked (Dynamo paper, section 4.4).",
            CreateVersionsCodec(), node => new VersioningSettings(node.VersionMode, node.MaxClockPairs),
            (node, versions) => node with { VersionMode = versions.Mode, MaxClockPairs = versions.MaxClockEntries }),
        NodeOptionField("read_repair", "When the coordinator of a read repairs stale replicas: after it responds (`async`), before it responds (`sync`) or never (`off`).",
            ScalarCodecs.Choice(("async", ReadRepairMode.Async), ("sync", ReadRepairMode.Sync), ("off", ReadRepairMode.Off)), node => node.ReadRepair,
            (node, mode) => node with { ReadRepair = mode }),
        NodeOptionField("hints", "Hinted handoff (Dynamo paper, section 4.6).", new FeatureToggleCodec<HandoffOptions>(NodeFeatureGrammar.Hints), node => node.Handoff,
            (node, hints) => node with { Handoff = hints is null ? null : hints with { IsSloppy = node.Handoff?.IsSloppy ?? true } }),
        NodeOptionField(
            "anti_entropy", "Anti-entropy with Merkle trees (Dynamo paper, section 4.7).",
            new FeatureToggleCodec<AntiEntropyOptions>(NodeFeatureGrammar.AntiEntropy), node => node.AntiEntropy,
            (node, trees) => node with { AntiEntropy = trees }),
        NodeOptionField("gossip", "Gossip-based membership and failure detection (Dynamo paper, section 4.8).", new FeatureToggleCodec<GossipOptions>(NodeFeatureGrammar.Gossip), node => node.Gossip,
            (node, gossip) => node with { Gossip = gossip }),
        NodeOptionField("failure_detector", "How nodes detect failed peers.", NodeFeatureGrammar.FailureDetector, node => node.Gossip ?? NodeFeatureGrammar.Gossip.Defaults,
            (node, detector) => node with { Gossip = node.Gossip is { } gossip ? gossip with { PhiThreshold = detector.PhiThreshold, DownAfter = detector.DownAfter } : null }),
        NodeOptionField("transfers", "Transfer of key ranges when nodes join or leave (Dynamo paper, section 4.9).",
            NodeFeatureGrammar.Transfers, node => node.Transfers, (node, transfers) => node with { Transfers = transfers }),
        NodeOptionField("recovery_rate",
            "Limit on the data that each node receives through hinted handoff, anti-entropy and transfers together. "
                + "A limit requires the production profile.",
            new KeywordOrValueCodec<long?>(DefaultedField.Unlimited, new NullableCodec<long>(ScalarCodecs.ByteRate)),
            node => node.RecoveryBytesPerSecond,
            (node, rate) => node with { RecoveryBytesPerSecond = rate }),
        NodeOptionField("reaping", "Permanent removal of tombstones.",
            new FeatureToggleCodec<ReapingOptions>(NodeFeatureGrammar.Reaping), node => node.Reaping, (node, reaping) => node with { Reaping = reaping }),
        NodeOptionField("buffered_writes", "Buffers writes in memory, with only one replica writing to disk immediately (Dynamo paper, section 6.1).",
            new FeatureToggleCodec<BufferedWriteOptions>(NodeFeatureGrammar.BufferedWrites), node => node.BufferedWrites,
            (node, buffered) => node with { BufferedWrites = buffered }),
        NodeOptionField(
            "admission", "Admission control for background work (Dynamo paper, section 6.5).",
            new FeatureToggleCodec<AdmissionOptions>(NodeFeatureGrammar.Admission), node => node.Admission,
            (node, admission) => node with { Admission = admission }),
        NodeOptionField("coordinator",
            "How the coordinator is chosen (Dynamo paper, sections 5 and 6.4). If omitted, requests use "
                + "`first_reachable`, except that gets use `entry_node` in the production profile.",
            new NullableCodec<CoordinatorChoice>(CreateCoordinatorChoiceCodec()), node => node.ExplicitCoordinator,
            (node, choice) => node with { ExplicitCoordinator = choice }),
        NodeOptionField("hedge_after",
            "How long a get waits for R replicas before it asks another one. With `0ms`, it asks all N at once. "
                + "The coordinator asks itself first, then the reachable replicas in preference order, and always "
                + "replaces one that refuses or disconnects. It asks all of them if the key is moving or has fallback "
                + "nodes, or if a synchronous repair finds fewer than W up-to-date replicas.",
            ScalarCodecs.DurationOrNever, node => node.HedgeAfter, (node, delay) => node with { HedgeAfter = delay }),
        NodeOptionField("timeout", "How long a coordinator waits for a quorum.", ScalarCodecs.Duration, node => node.RequestTimeout, (node, timeout) => node with { RequestTimeout = timeout }),
        NodeOptionField("suspicion", "How long a node treats an unresponsive peer as unreachable before trying it again.", ScalarCodecs.Duration, node => node.SuspicionPeriod,
            (node, period) => node with { SuspicionPeriod = period }),
        NodeOptionField("max_siblings", "Maximum number of siblings per key.",
            ScalarCodecs.Integer(1, 100_000), node => node.MaxSiblings, (node, max) => node with { MaxSiblings = max }),
        ClusterFields.Define("profile", ProfileGrammar.ProfileSummary, ProfileGrammar.Profile,
            part => part.Profile, (part, profile) => part with { Profile = profile }),
        ClusterFields.Define("features", ProfileGrammar.FeaturesSummary, ProfileGrammar.Features,
            part => part.Features, (part, features) => part with { Features = features }),
        ClusterFields.Define("storage", "Storage engine of the nodes. The choice does not affect simulation results.",
            ScalarCodecs.Choice(("memory", StorageKind.Memory), ("sqlite", StorageKind.Sqlite)),
            part => part.Storage, (part, storage) => part with { Storage = storage }),
        ClusterFields.Define("disk", "Disk behavior when no fault is active.", CreateDiskCodec(), part => part.Disk, (part, disk) => part with { Disk = disk }),
        ClusterFields.Define<ServiceOptions>("service", "Limits capacity by making each node process one request at a time. If omitted, capacity is unlimited.",
            CreateServiceCodec(), part => part.Service!, (part, service) => part with { Service = service }) with
        {
            ListStatedFields = part => part.StatedFields,
        },
        ClusterFields.Define("slow_nodes_queue",
            "Whether `slow.by` makes a node serve one request at a time even without `service`. "
                + "Otherwise, it only delays each request.",
            ScalarCodecs.Boolean, part => part.SlowNodesQueue, (part, queues) => part with { SlowNodesQueue = queues }))
    {
        IsBlock = true,
        Validator = Validate,
    };

    private static MappingField<ClusterPart> NodeOptionField<T>(string name, string summary, ScenarioValueCodec<T> shape, Func<NodeOptions, T> get, Func<NodeOptions, T, NodeOptions> set) =>
        ClusterFields.Define(name, summary, shape, part => get(part.Node), (part, value) => part with { Node = set(part.Node, value) });

    private static MappingCodec<RingSettings> CreateRingCodec() => new(
        "cluster.ring", "How the ring is divided among the nodes (Dynamo paper, section 6.2).", RingFields.Defaults,
        RingFields.Define("tokens", "Number of tokens per node. Ignored when `strategy` is 3.",
            ScalarCodecs.Integer(1, RingMember.MaxTokens), part => part.Tokens, (part, tokens) => part with { Tokens = tokens }),
        RingFields.Define("strategy", "Partitioning strategy: random tokens (1), random tokens with equal-sized partitions (2), or equal-sized partitions shared equally among the nodes (3).",
            ScalarCodecs.Choice(
                ("1", PartitionStrategy.RandomTokens), ("2", PartitionStrategy.RandomTokensEqualPartitions), ("3", PartitionStrategy.EqualPartitionsEqualTokens)),
            part => part.Options.Strategy, (part, strategy) => part with { Options = part.Options with { Strategy = strategy } }),
        RingFields.Define("partitions", "Number of partitions (Q) for strategies 2 and 3.", ScalarCodecs.Integer(1, RingOptions.MaxPartitions), part => part.Options.Partitions,
            (part, partitions) => part with { Options = part.Options with { Partitions = partitions } }));

    private static MappingCodec<QuorumSettings> CreateQuorumCodec() => new(
        "cluster.quorum", "Quorum settings (Dynamo paper, section 4.5).", QuorumFields.Defaults,
        QuorumFields.Define("n", "Replication factor (N).", ScalarCodecs.Integer(1, Quorum.MaxReplicas), part => part.Quorum.N, (part, n) => part with { Quorum = part.Quorum with { N = n } }),
        QuorumFields.Define("r", "Read quorum (R). A `majority` is the smallest number above half of N.", QuorumSize,
            part => part.Quorum.R, (part, r) => part with { Quorum = part.Quorum with { R = r } }),
        QuorumFields.Define("w", "Write quorum (W).", QuorumSize,
            part => part.Quorum.W, (part, w) => part with { Quorum = part.Quorum with { W = w } }),
        QuorumFields.Define("pr", "Minimum number of primary replicas that must respond to a read.",
            ScalarCodecs.Integer(0, Quorum.MaxReplicas), part => part.Quorum.PrimariesRead,
            (part, pr) => part with { Quorum = part.Quorum with { PrimariesRead = pr } }),
        QuorumFields.Define("pw", "Minimum number of primary replicas that must acknowledge a write.",
            ScalarCodecs.Integer(0, Quorum.MaxReplicas), part => part.Quorum.PrimariesWrite,
            (part, pw) => part with { Quorum = part.Quorum with { PrimariesWrite = pw } }),
        QuorumFields.Define("sloppy", "Whether fallback nodes replace unreachable primary replicas.", ScalarCodecs.Boolean, part => part.IsSloppy,
            (part, sloppy) => part with { IsSloppy = sloppy }))
    {
        Validator = part => MajorityQuorums.Resolve(part.Quorum).Validate(),
    };

    private static MappingCodec<VersioningSettings> CreateVersionsCodec()
    {
        var fields = new MappingFieldFactory<VersioningSettings>(new VersioningSettings(VersionMode.Dotted, VersionRules.PaperTruncation));
        return new MappingCodec<VersioningSettings>(
            "cluster.versions", "How versions of a value are tracked (Dynamo paper, section 4.4).", fields.Defaults,
            fields.Define("mode",
                "Versioning scheme: dotted version vectors (`dotted`), the Dynamo paper's vector clocks (`vector_clock`), or timestamps (`last_write_wins`), which lose concurrent writes.",
                ScalarCodecs.Choice(("dotted", VersionMode.Dotted), ("vector_clock", VersionMode.VectorClock), ("last_write_wins", VersionMode.LastWriteWins)),
                part => part.Mode, (part, mode) => part with { Mode = mode }),
            fields.Define("max_entries", "In `vector_clock` mode, a vector clock drops its oldest entry when it reaches this number of entries.",
                ScalarCodecs.Integer(2, 256), part => part.MaxClockEntries, (part, max) => part with { MaxClockEntries = max }))
        {
            Validator = part => part.MaxClockEntries != VersionRules.PaperTruncation && part.Mode != VersionMode.VectorClock
                ? "'max_entries' can be used only with 'mode: vector_clock'." : null,
        };
    }

    private static MappingCodec<DiskOptions> CreateDiskCodec() => new(
        "cluster.disk", "Disk behavior when no fault is active.", DiskFields.Defaults,
        DiskFields.Define("latency", "Time for a write to become durable.", LatencyGrammar.Latency, disk => disk.CommitLatency, (disk, latency) => disk with { CommitLatency = latency }),
        DiskFields.Define("max_batch", "Maximum number of inputs, such as messages, that a node processes in one disk commit.",
            ScalarCodecs.Integer(1, 100_000), disk => disk.MaxBatch, (disk, max) => disk with { MaxBatch = max }));

    private static MappingCodec<ServiceOptions> CreateServiceCodec()
    {
        var fields = new MappingFieldFactory<ServiceOptions>(new ServiceOptions(Latency.Constant(TimeSpan.Zero)));
        return new MappingCodec<ServiceOptions>(
            "cluster.service", "Limits capacity by making each node process one request at a time. If omitted, capacity is unlimited.", fields.Defaults,
            fields.Define("time", "Time that a node takes to process one client request or replica operation.",
                LatencyGrammar.Latency, service => service.Time, (service, time) => service with { Time = time }, isRequired: true),
            fields.Define<Latency?>("background",
                "Time that a node takes for each row that it receives through hinted handoff, read repair, "
                    + "anti-entropy or a transfer. The rows wait in the same queue as requests, where a batch takes "
                    + "one place and is not interrupted. With `free`, the basic default, "
                    + "rows bypass the queue and take no time.",
                new KeywordOrValueCodec<Latency>(DefaultedField.Free, LatencyGrammar.Latency), service => service.Background,
                (service, time) => service with { Background = time }) with
            {
                ProductionDefault = "a ninth of the median of service.time",
            },
            fields.Define("queue", "Maximum number of requests queued at a node. Further requests are rejected, and the client can immediately retry on the next node.",
                ScalarCodecs.Integer(1, 100_000), service => service.MaxWaiting,
                (service, max) => service with { MaxWaiting = max }));
    }

    private static ScenarioValueCodec<CoordinatorChoice> CreateCoordinatorChoiceCodec() => ScalarCodecs.Choice(
        ("first_reachable", CoordinatorChoice.FirstReachable), ("any_replica", CoordinatorChoice.AnyReplica),
        ("fastest_of_last_read", CoordinatorChoice.FastestOfLastRead), ("entry_node", CoordinatorChoice.EntryNode));

    private static QuorumSettings GetQuorum(ClusterPart part) =>
        new(part.Majorities.Unresolve(part.Node.Quorum), part.Node.Handoff?.IsSloppy ?? true);

    private static ClusterPart WithQuorum(ClusterPart part, QuorumSettings quorum) => part with
    {
        Majorities = MajorityQuorums.Find(quorum.Quorum),
        Node = part.Node with
        {
            Quorum = MajorityQuorums.Resolve(quorum.Quorum),
            Handoff = part.Node.Handoff is { } hints ? hints with { IsSloppy = quorum.IsSloppy } : null,
        },
    };

    private static string? Validate(ClusterPart part)
    {
        var unknownNodes = part.Racks.SelectMany(rack => rack.Value).Concat(part.Weights.Where(weight => Primitives.NodeId.IsValid(weight.Name))
            .Select(weight => new Primitives.NodeId(weight.Name))).Except(part.Nodes).ToArray();
        var duplicate = part.Racks.SelectMany(rack => rack.Value).GroupBy(node => node).FirstOrDefault(group => group.Count() > 1);
        return unknownNodes.Length > 0 ? $"Node {unknownNodes[0]} is not in this cluster. Add it to 'nodes' or correct the name."
            : duplicate is not null ? $"Node {duplicate.Key} is listed more than once in 'racks'. A node can belong to only one rack."
            : part.Racks.FirstOrDefault(rack => part.Nodes.Any(node => node.Value == rack.Name)).Name is { } name
                ? $"'{name}' is the name of both a rack and a node. Rename the rack."
            : part.Node.Quorum.N > part.Nodes.Length
                ? $"The replication factor (n = {part.Node.Quorum.N}) exceeds the number of nodes ({part.Nodes.Length}). Lower 'n' or add nodes."
            : null;
    }

    private sealed record RingSettings(int Tokens, RingOptions Options);

    private sealed record QuorumSettings(Quorum Quorum, bool IsSloppy);

    private sealed record VersioningSettings(VersionMode Mode, int MaxClockEntries);
}
