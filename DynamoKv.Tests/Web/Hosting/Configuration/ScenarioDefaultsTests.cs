using DynamoKv.Client;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Hosting.Configuration;

/// <summary>Compares the defaults of a scenario with the settings of a real node and the real client.</summary>
public sealed class ScenarioDefaultsTests
{
    /// <summary>The defaults that differ from the real setting, each with its reason.</summary>
    private static readonly Dictionary<string, string> Differences = new()
    {
        ["cluster.storage"] = "Both stores give the same log, and memory is faster.",
        ["cluster.disk.max_batch"] = "A smaller batch needs more commits, which is the cautious side.",
        ["cluster.reaping.every"] = "Nothing is reaped within the grace period, which is far longer than a usual run.",
    };

    /// <summary>The fields that have no real setting, each with its reason.</summary>
    private static readonly Dictionary<string, string> WithoutSetting = new()
    {
        ["cluster.nodes cluster.racks cluster.weights"] = "They describe one deployment.",
        ["cluster.service cluster.slow_nodes_queue"] = "Capacity depends on the machine. Every report states it.",
        ["network.latency network.client network.legs network.links network.loss network.duplicate network.order "
            + "network.bandwidth"] =
            "They describe the network. Calibration measures its latencies, and those of the disk.",
        ["workload.clients workload.start workload.stop workload.rate workload.keys workload.mix workload.put "
            + "workload.request workload.script"] = "They describe the application.",
        ["workload.coordination"] = "Without 'retry', a client is a plain HTTP caller, which may use any node.",
        ["workload.follow_membership"] = "The real client also keeps the addresses that it started with.",
        ["workload.retry.jitter workload.retry.instances"] = "The real client always jitters, and is shared.",
    };

    private static readonly string[] Compared =
    [
        "cluster.ring", "cluster.quorum", "cluster.versions", "cluster.read_repair", "cluster.hints",
        "cluster.anti_entropy", "cluster.gossip", "cluster.failure_detector", "cluster.transfers", "cluster.reaping",
        "cluster.buffered_writes", "cluster.admission", "cluster.coordinator", "cluster.hedge_after", "cluster.timeout",
        "cluster.suspicion", "cluster.max_siblings", "cluster.profile", "cluster.features", "cluster.storage",
        "cluster.disk", "cluster.recovery_rate", "workload.retry", "workload.retry.max", "workload.retry.timeout",
        "workload.retry.backoff", "workload.retry.longest_backoff", "workload.retry.budget", "workload.retry.policy",
    ];

    private static readonly string[] Sections = ["cluster", "network", "workload", "workload.retry"];

    [Fact]
    public void Every_default_is_the_real_setting_or_a_listed_exception()
    {
        var defaults = ScenarioReader.Require("dynamokv: 2\nname: defaults\nworkload: { clients: 1, retry: {} }");
        var real = WithRealSettings(defaults);
        var (node, simulated) = (real.Cluster.Node, defaults.Cluster.Node);

        var different = ListValues(defaults).ToHashSet();
        different.SymmetricExceptWith(ListValues(real));

        Assert.Equal(Sort(Differences.Keys), Sort(different.Select(one => one.Path).Distinct()));
        Assert.Equal(node with { Reaping = simulated.Reaping, Gossip = simulated.Gossip }, simulated);
        Assert.Equivalent(
            new DynamoKvClientOptions().Retry, DotNetClientInstance.CreateOptions(defaults.Workload!.Retry!));
        Assert.Equal(
            Sort(Sections.SelectMany(path =>
                ScenarioReference.FindMapping(path).Fields.Select(one => $"{path}.{one.Name}"))),
            Sort(Compared.Concat(WithoutSetting.Keys.SelectMany(paths => paths.Split(' ')))));
    }

    private static ScenarioFile WithRealSettings(ScenarioFile file)
    {
        var configuration = new ConfigurationBuilder().Build();
        var node = NodeSettingsFactory.Create(
            new DynamoKvSettings(), configuration, OptionsReader.Read(configuration).Quorum, isMoved: false);
        var client = new DynamoKvClientOptions();
        return file with
        {
            Cluster = file.Cluster with
            {
                Node = node.NodeOptions,
                Tokens = node.Tokens,
                Ring = node.HostOptions.Ring,
                Profile = node.HostOptions.Profile,
                Storage = node.DataFolder is null ? StorageKind.Memory : StorageKind.Sqlite,
                Disk = new DiskOptions { MaxBatch = node.HostOptions.MaxBatch },
            },
            Workload = file.Workload! with
            {
                Retry = new ClientRetry(client.Retry.MaxAttempts - 1, client.AttemptTimeout)
                {
                    Backoff = client.Retry.InitialDelay,
                    LongestBackoff = client.Retry.MaxDelay,
                    Policy = RetryPolicyKind.DotNetClient,
                },
            },
        };
    }

    private static IEnumerable<(string Path, string Value)> ListValues(ScenarioFile file) =>
        ListValues("", YamlText.Parse(ScenarioWriter.Write(file)));

    private static IEnumerable<(string Path, string Value)> ListValues(string path, TextNode node) =>
        node is TextNode.Mapping map
            ? map.Entries.SelectMany(entry => ListValues($"{path}.{entry.Name.Value}".TrimStart('.'), entry.Value))
            : [(path, YamlFlowFormatter.Format(node))];

    private static string[] Sort(IEnumerable<string> paths) => [.. paths.Order(StringComparer.Ordinal)];
}
