namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Names a compared setting above the rows of a table.</summary>
internal static class SettingHeadings
{
    private static readonly Dictionary<string, string> Known = new(StringComparer.Ordinal)
    {
        ["until"] = "duration",
        ["cluster.nodes"] = "nodes",
        ["cluster.racks"] = "racks",
        ["cluster.profile"] = "protocol",
        ["cluster.quorum.n"] = "replicas",
        ["cluster.quorum.r"] = "read quorum",
        ["cluster.quorum.w"] = "write quorum",
        ["cluster.quorum.sloppy"] = "quorums",
        ["cluster.service.time"] = "time per request",
        ["cluster.service.background"] = "time per row",
        ["cluster.hints"] = "hinted handoff",
        ["cluster.hints.window"] = "hints in flight",
        ["cluster.read_repair"] = "read repair",
        ["cluster.anti_entropy"] = "anti-entropy",
        ["cluster.versions.mode"] = "versions",
        ["cluster.hedge_after"] = "replicas asked",
        ["cluster.timeout"] = "timeout",
        ["cluster.transfers.keys_per_second"] = "transfer rate",
        ["cluster.ring.tokens"] = "tokens",
        ["cluster.ring.strategy"] = "strategy",
        ["cluster.buffered_writes"] = "buffered writes",
        ["cluster.admission"] = "admission control",
        ["cluster.recovery_rate"] = "recovery limit",
        ["network.bandwidth"] = "bandwidth",
        ["faults.link.bandwidth"] = "bandwidth",
        ["workload.put.value_bytes"] = "value size",
        ["network.latency"] = "network latency",
        ["network.loss"] = "message loss",
        ["workload.rate.open"] = "request rate",
        ["workload.mix"] = "mix",
        ["workload.keys.count"] = "keys",
        ["workload.keys.pick"] = "key popularity",
        ["workload.retry.max"] = "retries",
        ["workload.retry.timeout"] = "client timeout",
        ["target.success"] = "target success rate",
        ["target.p99"] = "target p99",
        ["workload.retry.budget"] = "retry budget",
        ["workload.retry.policy"] = "retry policy",
        ["workload.retry.instances"] = "client instances",
        ["workload.coordination"] = "coordination",
        ["faults.for"] = "fault duration",
        ["faults.in_turn"] = "time between nodes",
        ["faults.crash.lose"] = "lost data",
        ["faults.slow.times"] = "slowdown",
        ["faults.slow.by"] = "added delay",
        ["faults.link.delay"] = "link delay",
        ["faults.link.loss"] = "link loss",
        ["faults.clock.offset"] = "clock offset",
    };

    /// <summary>Returns the heading of a field in lower case, or null if the field has none.</summary>
    public static string? Find(string path) => Known.GetValueOrDefault(SettingWords.Generalize(path));
}
