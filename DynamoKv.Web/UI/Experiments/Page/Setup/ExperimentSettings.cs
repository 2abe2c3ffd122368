using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Page.Faults;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>The settings that the experiment page offers. Any other field can be set or compared in the YAML.</summary>
internal static class ExperimentSettings
{
    public static ExperimentSetting Nodes { get; } = new("cluster.nodes", SetupText.Nodes, "5", "3", "5", "7", "9", "12", "25")
    {
        Compared = ["5", "7", "9"],
    };

    /// <summary>The number of sites, which <see cref="SiteLayout"/> stores as racks and links.</summary>
    public static ExperimentSetting Sites { get; } = new("sites", SetupText.Sites, "1", "1", "2", "3")
    {
        AcceptsOther = false,
        Note = SetupText.SitesNote,
        Formatter = count => count switch
        {
            "1" => SetupText.OneSite,
            "2" => SetupText.TwoSites,
            "3" => SetupText.ThreeSites,
            _ => TextTemplate.Format(SetupText.SiteCount, count),
        },
    };

    /// <summary>The latency that every link between sites adds. It is empty if the links differ.</summary>
    public static ExperimentSetting SiteLatency { get; } = new(
        "network.links", SetupText.SiteLatency, "30ms", "2ms", "30ms", "70ms");

    public static ExperimentSetting Profile { get; } = new(
        "cluster.profile", SetupText.Protocol, "production", "production", "plain")
    {
        AcceptsOther = false,
        Note = SetupText.ProtocolNote,
    };

    public static ExperimentSetting N { get; } = new("cluster.quorum.n", SetupText.N, "3", "1", "2", "3", "4", "5");

    public static ExperimentSetting R { get; } = CreateQuorum("r", SetupText.R);

    public static ExperimentSetting W { get; } = CreateQuorum("w", SetupText.W);

    public static ExperimentSetting Sloppy { get; } = ExperimentSetting.CreateChoice(
        "cluster.quorum.sloppy", SetupText.QuorumKind, "true", "false", "true");

    public static ExperimentSetting Latency { get; } = new(
        "network.latency", SetupText.Latency, "1ms", "1ms", "{ dist: exponential, mean: 5ms }",
        "{ dist: exponential, mean: 50ms }", "10ms", "{ dist: lognormal, median: 5ms, sigma: 1 }")
    {
        Note = SetupText.LatencyNote,
    };

    public static ExperimentSetting Loss { get; } = new("network.loss", SetupText.Loss, "0", "0", "0.01", "0.05", "0.2");

    public static ExperimentSetting Bandwidth { get; } = new(
        "network.bandwidth", SetupText.Bandwidth, "unlimited", "10Mbit/s", "100Mbit/s", "1Gbit/s", "unlimited");

    public static ExperimentSetting ValueSize { get; } = new(
        "workload.put.value_bytes", SetupText.ValueSize, "0", "0", "1000", "10000", "100000");

    /// <summary>The time per request. An empty value stands for unlimited capacity.</summary>
    public static ExperimentSetting Capacity { get; } = new("cluster.service.time", SetupText.ServiceTime, "", "", "1ms", "2ms", "5ms", "10ms")
    {
        Compared = ["1ms", "2ms", "5ms"],
    };

    public static ExperimentSetting Background { get; } = new(
        "cluster.service.background", SetupText.Background, "0ms", "0ms", "1ms", "2ms", "5ms", "10ms")
    {
        Compared = ["0ms", "2ms", "10ms"],
    };

    public static ExperimentSetting Rate { get; } = new("workload.rate.open", SetupText.Rate, "10/s", "50/s", "100/s", "200/s", "400/s", "800/s");

    public static ExperimentSetting Mix { get; } = new(
        "workload.mix", SetupText.Mix, "{ get: 0.5, put: 0.5 }", "{ put: 1 }", "{ get: 0.5, put: 0.5 }", "{ get: 0.9, put: 0.1 }",
        "{ get: 0.99, put: 0.01 }", "{ get: 0.45, put: 0.45, delete: 0.1 }")
    {
        AcceptsOther = false,
    };

    public static ExperimentSetting KeyCount { get; } = new("workload.keys.count", SetupText.KeyCount, "100", "1", "20", "1000", "100000")
    {
        Compared = ["20", "1000", "100000"],
    };

    public static ExperimentSetting Popularity { get; } = new(
        "workload.keys.pick", SetupText.Popularity, "{ dist: uniform }", "{ dist: uniform }", "{ dist: zipf }")
    {
        AcceptsOther = false,
    };

    public static ExperimentSetting TargetSuccess { get; } = new(
        "target.success", SetupText.TargetSuccess, "", "", "0.99", "0.999", "0.9999");

    public static ExperimentSetting TargetP99 { get; } = new("target.p99", SetupText.TargetP99, "", "", "20ms", "50ms", "200ms", "1s")
    {
        Note = ImpactText.TargetMeaning,
    };

    /// <summary>The timeout of each attempt. An empty value stands for clients that wait without a limit.</summary>
    public static ExperimentSetting ClientTimeout { get; } = new(
        "workload.retry.timeout", SetupText.ClientTimeout, "", "", "20ms", "50ms", "250ms", "1s", "10s")
    {
        Compared = ["50ms", "250ms", "1s"],
    };

    public static ExperimentSetting RetryPolicy { get; } = new(
        "workload.retry.policy", SetupText.RetryPolicy, "dotnet_client", "dotnet_client", "timeouts")
    {
        AcceptsOther = false,
        Note = SetupText.RetryPolicyNote,
    };

    public static ExperimentSetting ClientInstances { get; } = new(
        "workload.retry.instances", SetupText.ClientInstances, "1", "1", "5", "20", "100")
    {
        Note = SetupText.ClientInstancesNote,
    };

    public static ExperimentSetting Duration { get; } = new("until", SetupText.Duration, "60s", "10s", "30s", "60s", "120s");

    /// <summary>The settings under "More settings", each with a short label.</summary>
    public static ImmutableArray<(string Label, ExperimentSetting Setting)> More { get; } =
    [
        (SetupText.Handoff, CreateSwitch("cluster.hints", SetupText.HintedHandoff, "true")),
        (SetupText.HintWindowShort, new("cluster.hints.window", SetupText.HintWindow, "32", "1", "4", "32", "256", "1024")),
        (SetupText.ReadRepair, ExperimentSetting.CreateChoice(
            "cluster.read_repair", SetupText.ReadRepair, "async", "off", "async", "sync")),
        (SetupText.AntiEntropy, CreateSwitch("cluster.anti_entropy", SetupText.AntiEntropy, "true")),
        (SetupText.Versions, ExperimentSetting.CreateChoice(
            "cluster.versions.mode", SetupText.Versioning, "dotted", "last_write_wins", "dotted", "vector_clock")),
        (SetupText.Timeout, new("cluster.timeout", SetupText.QuorumTimeout, "1s", "100ms", "300ms", "1s", "3s")),
        (SetupText.Hedging, new("cluster.hedge_after", SetupText.ReplicasAsked, "0ms", "0ms", "10ms", "50ms", "never")
        {
            Compared = ["0ms", "50ms", "never"],
            Note = SetupText.HedgingNote,
        }),
        (SetupText.ClientTimeout, ClientTimeout),
        (SetupText.Retries, new("workload.retry.max", SetupText.ClientRetries, "0", "0", "1", "3", "5", "10")),
        (SetupText.RetryBudget, new("workload.retry.budget", SetupText.RetryBudget, "1", "0.1", "0.5", "1")),
        (SetupText.RetryPolicy, RetryPolicy),
        (SetupText.ClientInstances, ClientInstances),
        (SetupText.Transfers, new("cluster.transfers.keys_per_second", SetupText.TransferRate, "", "15", "30", "100", "1000")),
        (SetupText.RecoveryLimit, new("cluster.recovery_rate", SetupText.RecoveryRate, "unlimited", "unlimited", "2Mbit/s", "20Mbit/s")),
        (SetupText.Tokens, new("cluster.ring.tokens", SetupText.TokensPerNode, "150", "1", "8", "150")),
        (SetupText.Strategy, new("cluster.ring.strategy", SetupText.PartitioningStrategy, "1", "1", "2", "3")
        {
            AcceptsOther = false,
        }),
        (SetupText.Buffering, CreateSwitch("cluster.buffered_writes", SetupText.BufferedWrites, "false")),
        (SetupText.Admission, CreateSwitch("cluster.admission", SetupText.AdmissionControl, "false")),
        (SetupText.Coordinator, ExperimentSetting.CreateChoice(
            "workload.coordination", SetupText.Coordination, "server_driven", "server_driven", "client_driven")),
    ];

    public static ExperimentSetting Racks { get; } = new("cluster.racks", SetupText.Racks, "{}")
    {
        AcceptsOther = false,
    };

    /// <summary>Lists the settings that the Compare menu offers for a scenario.</summary>
    public static IEnumerable<ExperimentSetting> GetComparable(ScenarioFile file) =>
    [
        W, R, N, Sloppy, Nodes, Profile, Latency, Loss, Bandwidth, ValueSize, Capacity, Background, Rate, Mix, KeyCount,
        Popularity, .. More.Select(one => one.Setting), .. file.Faults.SelectMany(fault => FaultSettings.GetComparable(fault, file)),
    ];

    /// <summary>Returns the setting of a swept path. An unknown path is shown as it is written.</summary>
    public static ExperimentSetting Find(ScenarioFile file, string path)
    {
        var known = GetComparable(file).Append(Racks).Append(Duration).ToList();
        return known.Find(setting => string.Equals(setting.Path, path, StringComparison.OrdinalIgnoreCase))
            ?? (known.Find(setting => setting.Path == $"{path}.enabled") is { } feature
                ? feature with { Path = path, Options = ["off", "on"] }
                : new ExperimentSetting(path, path, ""));
    }

    private static ExperimentSetting CreateQuorum(string letter, string label) =>
        new($"cluster.quorum.{letter}", label, "2", "1", "2", "3", "4", "5", MajorityQuorums.Keyword)
        {
            Compared = ["1", "2", "3"],
        };

    private static ExperimentSetting CreateSwitch(string path, string label, string defaultValue) =>
        ExperimentSetting.CreateChoice($"{path}.enabled", label, defaultValue, "false", "true");
}
