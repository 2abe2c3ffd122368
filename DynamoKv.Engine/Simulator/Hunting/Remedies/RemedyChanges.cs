using DynamoKv.Engine.Scenarios;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Hunting.Remedies;

/// <summary>Defines the individual changes that remedies are made of, for one scenario.</summary>
internal sealed class RemedyChanges(ScenarioFile scenario)
{
    private const int RetryCount = 3;

    private static readonly TimeSpan RetryTimeout = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan RepairInterval = TimeSpan.FromSeconds(1);

    private readonly Quorum _quorum = scenario.Cluster.Node.Quorum;

    public static Remedy StrictQuorum { get; } = ChangeCluster(
        "strict quorum",
        "cluster.quorum.sloppy: false",
        node => node with { Handoff = node.Handoff is { } hints ? hints with { IsSloppy = false } : null },
        request => request.IsSloppy is true ? request with { IsSloppy = false } : request);

    public static Remedy SloppyQuorum { get; } = ChangeCluster(
        "sloppy quorum with hinted handoff",
        "cluster.hints: on, cluster.quorum.sloppy: true",
        node => node with { Handoff = (node.Handoff ?? new HandoffOptions()) with { IsSloppy = true } },
        request => request.IsSloppy is false ? request with { IsSloppy = true } : request);

    public static Remedy SmallestQuorums { get; } = ChangeCluster(
        "R = W = 1",
        "cluster.quorum.r: 1, cluster.quorum.w: 1, cluster.quorum.pr: 0, cluster.quorum.pw: 0",
        node => node with { Quorum = new Quorum(node.Quorum.N, 1, 1) },
        request => request with { Read = null, Write = null, PrimariesRead = null, PrimariesWrite = null });

    public static Remedy SynchronousReadRepair { get; } = ChangeCluster(
        "synchronous read repair", "cluster.read_repair: sync", node => node with { ReadRepair = ReadRepairMode.Sync });

    public static Remedy ReadRepair { get; } = ChangeCluster(
        "read repair",
        "cluster.read_repair: async",
        node => node.ReadRepair == ReadRepairMode.Off ? node with { ReadRepair = ReadRepairMode.Async } : node);

    public static Remedy DottedVersions { get; } = ChangeCluster(
        "dotted version vectors",
        "cluster.versions: { mode: dotted }",
        node => node with { VersionMode = VersionMode.Dotted, MaxClockPairs = VersionRules.PaperTruncation });

    public static Remedy SynchronousDiskWrites { get; } = ChangeCluster(
        "synchronous disk writes", "cluster.buffered_writes: off", node => node with { BufferedWrites = null });

    public static Remedy NoReaping { get; } = ChangeCluster(
        "no tombstone reaping", "cluster.reaping: off", node => node with { Reaping = null });

    public static Remedy FastAntiEntropy { get; } = ChangeCluster(
        "anti-entropy every second",
        $"cluster.anti_entropy: {{ every: {FormatDuration(RepairInterval)} }}",
        node => node.AntiEntropy?.Every <= RepairInterval
            ? node
            : node with { AntiEntropy = (node.AntiEntropy ?? new()) with { Every = RepairInterval } });

    public static Remedy FastHintDelivery { get; } = ChangeCluster(
        "hint delivery every second",
        $"cluster.hints.replay_every: {FormatDuration(RepairInterval)}",
        node => node.Handoff?.DeliverEvery > RepairInterval
            ? node with { Handoff = node.Handoff with { DeliverEvery = RepairInterval } }
            : node);

    public Remedy OverlappingQuorums
    {
        get
        {
            var write = _quorum.Overlaps ? _quorum.W : Math.Max(_quorum.W, Majority);
            return RaiseQuorums("R + W > N", Math.Max(_quorum.R, _quorum.N - write + 1), write);
        }
    }

    public Remedy ReadAll => RaiseQuorums("R = N", _quorum.N, null);

    public Remedy WriteAll => RaiseQuorums("W = N", null, _quorum.N);

    public Remedy WriteMajority => RaiseQuorums("majority writes", null, Majority);

    public Remedy ClientRetries
    {
        get
        {
            var added = ProductionDefaults.GetRetry(scenario) with { Timeout = RetryTimeout };
            var retry = (scenario.Workload?.Retry ?? added) with { Max = RetryCount };
            return new Remedy(
                "client retries",
                $"workload.{retry.ToScenarioLine()}",
                file => file.Workload is { Retry: null or { Max: < RetryCount } } workload
                    ? file with { Workload = workload with { Retry = retry } }
                    : file);
        }
    }

    private int Majority => (_quorum.N / 2) + 1;

    private static Remedy RaiseQuorums(string name, int? read, int? write)
    {
        string?[] settings =
        [
            read is { } r ? $"cluster.quorum.r: {FormatNumber(r)}" : null,
            write is { } w ? $"cluster.quorum.w: {FormatNumber(w)}" : null,
        ];
        return new Remedy(name, string.Join(", ", settings.OfType<string>()), file =>
        {
            // Shrinking may have lowered N.
            var quorum = file.Cluster.Node.Quorum;
            int Raise(int value, int? minimum) => Math.Max(value, Math.Min(minimum ?? 0, quorum.N));

            var raised = quorum with { R = Raise(quorum.R, read), W = Raise(quorum.W, write) };
            return Change(file, node => node with { Quorum = raised }, request => request with
            {
                Read = request.Read is { } ownRead ? Raise(ownRead, read) : null,
                Write = request.Write is { } ownWrite ? Raise(ownWrite, write) : null,
                Replicas = request.Replicas < quorum.N ? quorum.N : request.Replicas,
            });
        });
    }

    private static Remedy ChangeCluster(
        string name,
        string settings,
        Func<NodeOptions, NodeOptions> changeNode,
        Func<RequestOptions, RequestOptions>? changeRequest = null) =>
        new(name, settings, file => Change(file, changeNode, changeRequest ?? (request => request)));

    private static ScenarioFile Change(
        ScenarioFile file,
        Func<NodeOptions, NodeOptions> changeNode,
        Func<RequestOptions, RequestOptions> changeRequest) => RequestOverrides.Change(
            file with { Cluster = file.Cluster with { Node = changeNode(file.Cluster.Node) } }, changeRequest);
}
