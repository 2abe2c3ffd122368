namespace DynamoKv.Tests.Scenarios.Generated;

/// <summary>
/// Generates a random valid scenario that covers every section and most keywords, with special characters in names,
/// keys and strings.
/// </summary>
internal sealed class RandomScenarioGenerator
{
    private static readonly string[] SpecialStrings = ["milk", "a: b", "#no comment", "it's", "\\\"quoted\\\"", "caf\u00e9", "yes", "1e3", "- x", "null", " ends with a space "];

    private const string VariableRate = "{ open: 9/s, changes: [ { at: 2s, to: 0 }, { at: 5s, to: 30/s, over: 2.5s } ], bursts: { every: 3s, for: 500ms, to: 90/s } }";

    private readonly StringBuilder _text = new();
    private readonly DeterministicRandom _random;
    private readonly int _nodeCount;

    private RandomScenarioGenerator(ulong seed) => (_random, _nodeCount) = (new DeterministicRandom(seed), 3 + (int)(seed % 5));

    public static string Generate(ulong seed) => new RandomScenarioGenerator(seed).BuildYaml();

    private string BuildYaml()
    {
        AppendLine("dynamokv: 2");
        AppendLine($"name: drawn-{NextInt(1000)}");
        MaybeAppendLine(() => $"summary: \"{PickRandom(SpecialStrings)}\"");
        MaybeAppendLine(() => $"seed: {NextInt(1_000_000)}");
        AppendLine($"until: {PickRandom("20s", "1m", "20000ms", "20500000us")}");
        MaybeAppendLine(() => $"settle: {NextDuration()}");
        AppendCluster();
        AppendNetwork();
        AppendWorkload();
        AppendLine("faults:");
        RandomFaultGenerator.GenerateAll(NextInt, NextDuration, NextLatency, NextNodeSelector)
            .Where(_ => NextBool())
            .Select((fields, index) => $"  - {{ id: f{index}, {fields} }}")
            .ToList()
            .ForEach(AppendLine);
        AppendLine("  - { id: last, at: 19s, for: 1s, pause: { node: all } }");
        AppendLine("assert:");
        GenerateAssertions()
            .Where(_ => NextBool())
            .Select(
                (fields, index) =>
                    $"  - {{ id: a{index}, {fields}{(NextBool() ? "" : $", expect: {PickRandom("pass", "fail", "any")}")} }}")
            .ToList()
            .ForEach(AppendLine);
        AppendLine("  - { id: last, kind: no_false_siblings }");
        MaybeAppendLine(() => $"repeat: {1 + NextInt(20)}");
        MaybeAppendLine(() => "sweep: { cluster.quorum.r: [1, 2], network.loss: [0, 1%] }");
        return _text.ToString();
    }

    private void AppendCluster()
    {
        AppendLine("cluster:");
        AppendLine(NextBool() ? $"  nodes: {{ count: {_nodeCount} }}" : $"  nodes: [{string.Join(", ", Enumerable.Range(0, _nodeCount).Select(GetNodeName))}]");
        MaybeAppendLine(() => $"  racks: {{ east: [{GetNodeName(0)}], west: [{GetNodeName(1)}, {GetNodeName(2)}] }}");
        MaybeAppendLine(() => $"  ring: {{ tokens: {1 + NextInt(20)}, strategy: {1 + NextInt(2)}, partitions: 64 }}");
        MaybeAppendLine(() => $"  weights: {{ {GetNodeName(1)}: {1 + NextInt(30)} }}");
        MaybeAppendLine(() => $"  quorum: {{ n: 3, r: {1 + NextInt(3)}, w: {1 + NextInt(3)}, sloppy: {NextBoolLiteral()} }}");
        MaybeAppendLine(() => $"  versions: {{ mode: vector_clock, max_entries: {2 + NextInt(50)} }}");
        MaybeAppendLine(() => $"  read_repair: {PickRandom("async", "sync", "off")}");
        MaybeAppendLine(() => $"  hints: {PickRandom("off", "on", $"{{ enabled: true, ttl: 1h, replay_every: {NextDuration()}, max: {1 + NextInt(99)}, window: 3 }}")}");
        MaybeAppendLine(() => $"  anti_entropy: {PickRandom("off", "on", $"{{ every: {NextDuration()}, leaves: 1024, batch_keys: 7, scrub_every: 1m }}")}");
        MaybeAppendLine(() => $"  gossip: {{ every: {NextDuration()}, fanout: {1 + NextInt(3)}, seeds: [{GetNodeName(0)}] }}");
        MaybeAppendLine(() => $"  failure_detector: {PickRandom("{ kind: phi, threshold: 9.5 }", $"{{ kind: timeout, after: {NextDuration()} }}")}");
        MaybeAppendLine(() => $"  transfers: {{ batch_keys: {1 + NextInt(50)}, keys_per_second: 100 }}");
        MaybeAppendLine(() => $"  reaping: {{ grace: {NextDuration()}, every: {NextDuration()} }}");
        MaybeAppendLine(() => $"  buffered_writes: {{ flush_every: {NextDuration()}, max_rows: 10 }}");
        MaybeAppendLine(() => $"  admission: {{ p99: {NextDuration()}, window: 30s }}");
        MaybeAppendLine(() => $"  hedge_after: {PickRandom("0ms", "3ms", "never")}");
        MaybeAppendLine(() => $"  coordinator: {PickRandom("first_reachable", "any_replica", "fastest_of_last_read", "entry_node")}");
        MaybeAppendLine(() => $"  timeout: {NextDuration()}");
        MaybeAppendLine(() => $"  max_siblings: {1 + NextInt(50)}");
        MaybeAppendLine(() => $"  storage: {PickRandom("memory", "sqlite")}");
        MaybeAppendLine(() => $"  service: {{ time: {NextLatency()}{PickRandom("", ", queue: 40")} }}");
        MaybeAppendLine(() => $"  disk: {{ latency: {NextLatency()}, max_batch: {1 + NextInt(50)} }}");
        MaybeAppendLine(() => $"  profile: {PickRandom("plain", "production")}");
        MaybeAppendLine(() => $"  features: {{ bulk_puts: {NextBoolLiteral()}, row_digests: {NextBoolLiteral()} }}");
    }

    private void AppendNetwork()
    {
        AppendLine("network:");
        AppendLine($"  client: {NextLatency()}");
        MaybeAppendLine(() => $"  latency: {NextLatency()}");
        MaybeAppendLine(() => $"  legs: {{ write: {NextLatency()}, ack: {NextLatency()}, reply: {NextLatency()} }}");
        MaybeAppendLine(
            () =>
                $"  links: [ {{ from: {GetNodeName(0)}, to: [{GetNodeName(1)}, {GetNodeName(2)}], add: {NextLatency()} }}, {{ "
                + $"from: {GetNodeName(2)}, to: {GetNodeName(0)}, latency: {NextLatency()} }} ]");
        MaybeAppendLine(() => $"  loss: {PickRandom("1%", "0.025", "0")}");
        MaybeAppendLine(() => $"  duplicate: {PickRandom("1.5%", "0.1")}");
        MaybeAppendLine(() => $"  order: {PickRandom("natural", "fifo")}");
    }

    private void AppendWorkload()
    {
        AppendLine("workload:");
        AppendLine($"  clients: {1 + NextInt(9)}");
        MaybeAppendLine(() => $"  start: {NextDuration()}");
        MaybeAppendLine(() => "  stop: 19s");
        MaybeAppendLine(() => $"  rate: {PickRandom("{ open: 12.5/s, arrivals: uniform }", "{ open: 200 }", VariableRate, $"{{ closed: true, think: {NextLatency()} }}")}");
        MaybeAppendLine(
            () =>
                $"  keys: {PickRandom("{ count: 7, pick: { dist: zipf, s: 1.25 } }", "{ names: [\"a, b\", \"c: d\", e] }", "{ count: 3, pick: { dist: uniform } }")}");
        MaybeAppendLine(() => $"  mix: {PickRandom("{ get: 1 }", "{ get: 60%, put: 35%, delete: 5% }", "{ put: 1 }")}");
        MaybeAppendLine(() => $"  put: {PickRandom("{ context: none, value_bytes: 64 }", "{ modify: add_to_set }", "{ context: last_read }")}");
        MaybeAppendLine(
            () =>
                $"  retry: {{ max: {NextInt(4)}, timeout: 300ms{PickRandom("", ", backoff: 100ms, jitter: 50%, policy: dotnet_client", ", backoff: 1s, longest_backoff: 4s, budget: 10%")} }}");
        MaybeAppendLine(() => "  request: { r: 1, w: 1, timeout: 700ms, sloppy: true }");
        MaybeAppendLine(() => $"  coordination: {PickRandom("server_driven", "client_driven")}");
        AppendLine("  script:");
        AppendLine(
            $"    - {{ at: 1s, id: w1, client: ann, put: {{ key: \"{PickRandom("cart:alice", "a, b", "caf\u00e9")}\", value: \"{PickRandom(SpecialStrings)}\", ttl: 5s, w: 2 }} }}");
        AppendLine($"    - {{ after: w1.{PickRandom("ok", "fail", "done")}, delay: {NextDuration()}, id: g1, client: bob, via: {GetNodeName(0)}, get: {{ key: k, r: 1 }} }}");
        AppendLine(
            $"    - {{ after: g1.done, id: w2, client: bob, put: {{ key: k, value_base64: AAEC, content_type: image/png, metadata: \"{PickRandom(SpecialStrings)}\", context: g1.context }} }}");
        AppendLine($"    - {{ at: 3s, id: d1, client: ann, delete: {{ key: k, context: {PickRandom("none", "last_read")} }} }}");
        AppendLine("    - { at: 4s, id: s1, client: eva, put: { key: s, value: x, modify: add_to_set } }");
        AppendLine("    - { at: 4s, id: o1, client: eva, put: { key: o, value: x, only_if_absent: true } }");
    }

    private string[] GenerateAssertions() =>
    [
        "kind: no_lost_acked_writes", "kind: no_resurrection", "kind: set_complete, max_lost: 5%", $"kind: converged, within: {NextDuration()}, after: all_faults_healed",
        "kind: stale_reads, max: 2%, window: [1s, 12s], key: \"a, b\"",
        "kind: fresh_probability, at: 10ms, min: 0.95, confidence: 99%",
        "kind: pbs_matches, tolerance: 0.02, when: no_fault_active",
        $"kind: availability, op: {PickRandom("get", "put", "delete", "add")}, min: 99.9%",
        "kind: latency, op: get, p: 99.9, max: 300ms", "kind: linearizable, key: \"caf\u00e9\", budget: 1000",
        $"kind: session, guarantee: {PickRandom("read_your_writes", "monotonic_reads", "monotonic_writes", "writes_follow_reads")}",
        "kind: regular", $"kind: siblings, max: {NextInt(9)}",
        "kind: recovered, after: last, within: 5s, p: 99.9, max: 20ms, op: get",
        $"kind: no_worse, figure: {PickRandom("availability", "latency", "stale_reads")}, window: [9s, 12s], than: [1s, 4s], by: 5%",
        $"kind: nobody_suspects, node: {GetNodeName(1)}, window: [1s, 4s]", "kind: hints_drained, by: 25s", "kind: merkle_equal, at: end", "kind: durable",
        $"kind: eventually, state: \"{GetNodeName(0)}.{PickRandom("has", "lacks")}('it')\", within: {NextDuration()}",
    ];

    private string NextLatency() => PickRandom(
        "2ms", "{ dist: constant, value: 300us }", "{ dist: uniform, low: 1ms, high: 2.5ms }", "{ dist: exponential, mean: 5ms }", "{ dist: exponential, rate: 1.66 }",
        "{ dist: pareto, scale: 0.235ms, shape: 10 }", "{ dist: pareto, scale: 1ms, shape: 2.5, cap: 200ms }",
        "{ dist: lognormal, median: 0.4ms, sigma: 0.5 }", "{ dist: normal, mean: 5ms, deviation: 1ms }",
        "{ dist: empirical, sample: [1ms, 2ms, 2ms] }", "{ dist: mixture, of: [ { weight: 0.9, dist: constant, value: 1ms }, { weight: 0.1, dist: exponential, rate: 0.5 } ] }");

    private string NextDuration() => PickRandom("250us", "5ms", "1.5s", "700ms", "2s");

    private string NextNodeSelector() => PickRandom(
        GetNodeName(0), "random(2)", "all", $"\"all_except({GetNodeName(0)}, random(1))\"", "\"primary(a, b)\"",
        "\"replica(cart, 2)\"", "\"fallback(cart, 1)\"", "\"coordinator(w1)\"", $"[{GetNodeName(1)}, {GetNodeName(2)}]");

    private static string GetNodeName(int index) => $"{(char)('A' + index)}";

    private string NextBoolLiteral() => NextBool() ? "true" : "false";

    private bool NextBool() => _random.NextBool(0.5);

    private int NextInt(int bound) => _random.NextInt32(bound);

    private string PickRandom(params string[] choices) => choices[_random.NextInt32(choices.Length)];

    private void MaybeAppendLine(Func<string> line)
    {
        if (NextBool())
        {
            AppendLine(line());
        }
    }

    private void AppendLine(FormattableString text) => AppendLine(text.ToString(CultureInfo.InvariantCulture));

    private void AppendLine(string text) => _text.Append(text).Append('\n');
}
