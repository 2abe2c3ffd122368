using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Hosting.Configuration;

/// <summary>Tests how options determine a node's addresses, protocol and connection limits.</summary>
public sealed class ClusterOptionTests
{
    private const string Founders = "--founders=a=http://10.0.0.1:8081,b=http://10.0.0.2:8081";

    [Theory]
    [InlineData("--listen=http://10.0.0.1:8081", "http://10.0.0.1:8081", "10.0.0.1:9081")]
    [InlineData("--listen=http://10.0.0.9:8081", "http://10.0.0.9:8081", "10.0.0.9:9081")]
    [InlineData("--listen=http://10.0.0.1:7000", "http://10.0.0.1:7000", "10.0.0.1:8000")]
    [InlineData("--listen=http://0.0.0.0:7000", "http://10.0.0.1:8081", "0.0.0.0:9081")]
    [InlineData("--listen=http://10.0.0.9:8081 --address=http://10.0.0.1:8081", "http://10.0.0.1:8081", "0.0.0.0:9081")]
    public void A_founder_advertises_and_binds_a_working_address(string options, string address, string endpoint)
    {
        var node = Read($"{Founders} {options}");

        Assert.Equal((address, endpoint), (node.Address, node.NodeEndpoint.ToString()));
    }

    [Fact]
    public void Only_the_option_confirms_a_move()
    {
        using var configuration = new ConfigurationManager();
        CommandLine.AddToConfiguration(configuration, ["--DynamoKv:Mode=node", "--NODE_ID=a", "--moved=true"]);

        Assert.False(OptionsReader.Read(configuration).Node!.HostOptions.MoveGuard!.IsMoveAllowed);
        Assert.True(CommandLine.HasMovedOption(CommandLine.ParseArguments(["--moved"], nodeId: "a").Arguments));
    }

    [Fact]
    public void The_replication_options_reach_the_protocol()
    {
        var node = Read("--strict-quorum --read-repair=sync --hint-lifetime=30h --anti-entropy-interval=500ms "
            + "--transfer-rate=70 --tombstone-grace=90m").NodeOptions;

        Assert.Equal(
            (false, ReadRepairMode.Sync, 30d, 0.5, 70, 90d),
            (node.Handoff!.IsSloppy, node.ReadRepair, node.Handoff.MaxAge.TotalHours,
                node.AntiEntropy!.Every.TotalSeconds, node.Transfers.KeysPerSecond, node.Reaping!.Grace.TotalMinutes));
    }

    [Theory]
    [InlineData("--recovery-rate=2MB/s", 2_000_000L)]
    [InlineData("--DynamoKv:Replication:RecoveryRate=16Mbit/s", 2_000_000L)]
    [InlineData("--recovery-rate=off", null)]
    [InlineData("--transfer-rate=70", null)]
    public void The_recovery_rate_reaches_the_protocol_and_need_not_match_other_members(string option, long? expected)
    {
        var node = Read(option).NodeOptions;
        var section = ReplicationSection.From(node);

        Assert.Equal(expected, node.RecoveryBytesPerSecond);
        Assert.Equal(expected, section.ApplyTo(ReplicationSection.Defaults).RecoveryBytesPerSecond);
        Assert.Equal(
            ReplicationSection.From(ReplicationSection.Defaults).GetSharedSettings().ToArray(),
            section.GetSharedSettings().ToArray());
    }

    [Theory]
    [InlineData("--strict-quorum=true", false)]
    [InlineData("--strict-quorum=false", true)]
    public void The_strict_flag_accepts_a_value(string option, bool isSloppy) =>
        Assert.Equal(isSloppy, Read(option).NodeOptions.Handoff!.IsSloppy);

    [Theory]
    [InlineData("--moved=false", "takes no value")]
    [InlineData("--DynamoKv:Node:Moved=true", "Unknown setting")]
    [InlineData("--memory=512", "a size from 256MiB")]
    [InlineData("--memory=100MiB", "a size from 256MiB")]
    [InlineData("--recovery-rate=500", "such as 16Mbit/s or 2MB/s")]
    [InlineData("--recovery-rate=16Mbps", "for --recovery-rate")]
    [InlineData("--recovery-rate=0MB/s", "Use 'off' for no limit")]
    [InlineData("--hint-lifetime=5", "a duration from")]
    [InlineData("--anti-entropy-interval=0s", "a duration from")]
    [InlineData("--tombstone-grace=-1h", "a duration from")]
    [InlineData(Founders + "+tokens=0", "+rack=east+tokens=32")]
    [InlineData(Founders + "+rack=x+rack=y", "+rack=east+tokens=32")]
    [InlineData(Founders + " --port=8081", "Use --listen http://10.0.0.1:8081")]
    public void An_invalid_option_is_refused_with_advice(string options, string advice) =>
        Assert.Contains(advice, Assert.Throws<SettingException>(() => Read(options)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData(1_024, 202)]
    [InlineData(4_096, 1_000)]
    public void Connections_fit_into_the_open_file_limit(int files, int clients)
    {
        var limits = new ConnectionLimits(1_000, files);

        Assert.Equal(clients, limits.Clients);
        Assert.InRange(limits.Clients + limits.WebSockets + limits.Peers, 0, files - 500);
    }

    [Theory]
    [InlineData("http://10.0.0.1:80", 1)]
    [InlineData("http://localhost:80", 2)]
    [InlineData("http://localhost:80;https://localhost:443;http://*:81", 5)]
    public void Connections_of_all_listeners_fit_into_the_open_file_limit(string urls, int listeners)
    {
        using var configuration = new ConfigurationManager { ["urls"] = urls };
        var limits = new ConnectionLimits(1_000, 1_024, Web.Hosting.PortAvailability.CountListeners(configuration));
        var raised = new ConnectionLimits(1_000, limits.NeededFiles, listeners);

        Assert.InRange((listeners * limits.Clients) + limits.WebSockets + limits.Peers, 440, 448);
        Assert.Equal((1_000, 1_000), (raised.Clients, raised.WebSockets));
    }

    [Fact]
    public void A_host_name_binds_the_node_port_for_both_IP_versions() => Assert.Equal(
        System.Net.Sockets.Socket.OSSupportsIPv6 ? "[::]:9081" : "0.0.0.0:9081",
        Read("--listen=http://*:8081 --address=http://node-a.example:8081").NodeEndpoint.ToString());

    [Fact]
    public void An_open_file_limit_that_leaves_no_connections_is_refused() =>
        Assert.Throws<SettingException>(() => new ConnectionLimits(1_000, 512).Clients);

    [Theory]
    [InlineData(300, 1, 300)]
    [InlineData(2_048, 1, 384)]
    [InlineData(16_384, 4, 512)]
    [InlineData(65_536, 1, 1_024)]
    public void The_default_memory_is_shared_among_the_nodes(long available, int nodes, long expected) =>
        Assert.Equal(expected << 20, MemoryBudget.CreateDefault(available << 20, nodes).Bytes);

    [Theory]
    [InlineData(1_024, 65_536, "1024MiB")]
    [InlineData(8_192, 65_536, "2090MiB (the memtables cannot use the rest of 8192MiB)")]
    [InlineData(2_048, 1_500, "1384MiB (the memtables cannot use the rest of 2048MiB)")]
    public void The_log_states_the_memory_that_takes_effect(long budget, long available, string expected) =>
        Assert.Equal(expected, new MemoryBudget(budget << 20, available << 20).Describe(memtableRows: null));

    [Fact]
    public void A_row_limit_overrides_the_memory_budget()
    {
        var sized = Read("--memory=1GiB").SqliteOptions;
        var limited = Read("--memory=1GiB --DynamoKv:Storage:MemtableRows=5000").SqliteOptions;

        Assert.InRange((2 * sized.MaxMemtableBytes) + (sized.CacheKibibytes * 1_024L), 400 << 20, 700 << 20);
        Assert.Equal((5_000, 0), (limited.FoldAfterRows, limited.MaxMemtableBytes));
    }

    private static NodeSettings Read(string options)
    {
        using var configuration = new ConfigurationManager();
        var command = CommandLine.ParseArguments(["node", "--id=a", "--insecure", .. options.Split(' ')]);
        CommandLine.AddToConfiguration(configuration, [.. command.Arguments]);
        return OptionsReader.Read(configuration).Node!;
    }
}
