using System.Net;
using System.Net.Sockets;
using DynamoKv.Client;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Tests.Cli;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Nodes;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests strict quorums, founder options and health reports on real nodes.</summary>
[Slow]
public sealed class ClusterSettingsTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task Strict_reads_work_with_a_founder_missing_until_a_disk_is_lost()
    {
        var founders = _nodes.Founders(0, 1, 2);
        await _nodes.StartAsync(0, "a/node-1", founders, "--strict-quorum");
        await _nodes.StartAsync(1, "a/node-2", founders, "--strict-quorum");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.SucceedAsync(0, "GET", "data/cart", "milk");
        await _nodes.StopAsync(1);

        await _nodes.StartAsync(1, "empty/node-2", founders, "--strict-quorum");

        await _nodes.SucceedAsync(0, "GET", "data/cart?sloppy=true", "milk");
        await _nodes.WaitAsync(1, node => node.DiskRegistry.HasHeardFrom(new NodeId("node-1")));
        Assert.InRange((await _nodes.SendAsync(0, "GET", "data/cart")).Status, 503, 504);
        Assert.InRange((await _nodes.SendAsync(1, "GET", "data/cart")).Status, 503, 504);
        await _nodes.StartAsync(2, "a/node-3", founders, "--strict-quorum");
        await _nodes.SucceedAsync(1, "GET", "data/cart?r=3", "milk");
    }

    [Fact]
    public async Task Strict_reads_wait_for_a_silent_founder_that_has_run_before()
    {
        var (founders, first) = (_nodes.Founders(0, 1, 2), new NodeId("node-1"));
        await _nodes.StartAsync(0, "a/node-1", founders);
        await _nodes.StartAsync(2, "a/node-3", founders);
        await _nodes.WaitAsync(2, node => node.DiskRegistry.HasHeardFrom(first));
        await _nodes.StopAsync(2);
        await _nodes.StartAsync(1, "a/node-2", founders);
        await _nodes.SucceedAsync(0, "PUT", "data/cart?sloppy=false");
        await _nodes.StopAsync(0, 1);

        await _nodes.StartAsync(1, "empty/node-2", founders);
        await _nodes.StartAsync(2, "a/node-3", founders);
        await _nodes.WaitAsync(1, node => node.DiskRegistry.HasRecordOf(first) && node.Scope.IsPresumedLost(first));
        await _nodes.WaitAsync(2, node => node.Scope.IsPresumedLost(first));

        Assert.InRange((await _nodes.SendAsync(1, "GET", "data/cart?sloppy=false")).Status, 503, 504);
        await _nodes.StartAsync(0, "a/node-1", founders);
        await _nodes.SucceedAsync(1, "GET", "data/cart?sloppy=false", "milk");
    }

    [Fact]
    public async Task The_client_and_get_can_require_a_strict_read()
    {
        // An empty founder that has heard from no peer serves sloppy reads and refuses strict ones.
        await _nodes.StartAsync(0, "a/node-1", _nodes.Founders(0, 1));
        await _nodes.SucceedAsync(0, "PUT", "data/cart?w=1");
        using var client = new DynamoKvClient(new Uri(_nodes.Url(0)));
        using var output = new StringWriter();
        var (options, token) = (new GetOptions { ReadQuorum = 1 }, TestContext.Current.CancellationToken);
        string[] get = ["get", "cart", "-r", "1", $"--url={_nodes.Url(0)}"];

        Assert.True((await client.GetAsync("cart", options, token)).Exists);
        await Assert.ThrowsAsync<DynamoKvException>(
            () => client.GetAsync("cart", options with { SloppyQuorum = false }, token));
        Assert.NotEqual(0, await CliRunner.RunAsync([.. get, "--strict"], output, output));
        Assert.Contains("quorum was", output.ToString(), StringComparison.Ordinal);
        Assert.Equal(0, await CliRunner.RunAsync([.. get, "--json"], output, output));
    }

    [Theory]
    [InlineData(5)]
    [SlowData(7, "--timeout=7")]
    public async Task A_connect_timeout_reports_the_time_that_passed(int seconds, params string[] options)
    {
        // The listener never answers the TLS handshake, which counts toward the connect timeout.
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var output = new StringWriter();
        string[] status = ["admin", "status", $"--url=https://{listener.LocalEndpoint}", .. options];

        Assert.Equal(3, await CliRunner.RunAsync(status, output, output));
        Assert.Contains($"did not respond within {seconds} s.", output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Commands_skip_an_unreachable_url_and_accept_a_strict_quorum()
    {
        await _nodes.StartAsync(1, "a/node-1");
        using var output = new StringWriter();
        var urls = $"--url={_nodes.Url(0)},{_nodes.Url(1)}";

        Assert.Equal(0, await CliRunner.RunAsync(["health", urls], output, output));
        Assert.Equal(0, await CliRunner.RunAsync(["admin", "status", urls], output, output));
        Assert.Equal(0, await CliRunner.RunAsync(["put", "cart", "milk", "--strict", urls], output, output));
        Assert.Equal(200, (await _nodes.SendAsync(1, "GET", "data/cart?sloppy=false")).Status);
        await _nodes.StopAsync(1);
        Assert.Equal(3, await CliRunner.RunAsync(["health", urls], output, output));
    }

    [Fact]
    public async Task An_undeclared_rack_stops_a_new_founder_but_not_an_existing_one()
    {
        var founders = _nodes.Founders(0, 1);
        var error = await Assert.ThrowsAsync<SettingException>(
            () => _nodes.StartAsync(1, "a/node-2", founders, "--rack=east"));
        Assert.Contains($"node-2={_nodes.Url(1)}+rack=east", error.Message, StringComparison.Ordinal);
        await _nodes.StopAsync(1);
        await _nodes.StartAsync(1, "a/node-2", founders + "+rack=east+tokens=32");
        await _nodes.StopAsync(1);

        await _nodes.StartAsync(1, "a/node-2", founders, "--rack=west");

        Assert.Contains(new RingMember(new NodeId("node-2"), 32, "east"), _nodes.Get<INodeHost>(1).Ring.Members);
        var warning = Assert.Single(_nodes.Warnings, line => line.Contains("on the ring", StringComparison.Ordinal));
        Assert.Matches("32 tokens and rack 'east'.*150 tokens and rack 'west'", warning);
    }

    [Theory]
    [InlineData("60s", true)]
    [InlineData("5m", false)]
    public async Task A_tombstone_grace_that_a_request_can_outlast_causes_a_warning(string grace, bool warns)
    {
        await _nodes.StartAsync(0, "a/node-1", $"--tombstone-grace={grace}");

        Assert.Equal(warns, _nodes.Warnings.Any(line => line.Contains("--tombstone-grace", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Status_names_a_setting_that_members_disagree_on()
    {
        await _nodes.StartAsync(0, "a/node-1", _nodes.Founders(0, 1), "--tombstone-grace=2h");
        await _nodes.StartAsync(1, "a/node-2", _nodes.Founders(0, 1), "--transfer-rate=5");

        await _nodes.SucceedAsync(1, "GET", "status", "--tombstone-grace: 3600s on node-2, but 7200s on node-1");
        Assert.Single(_nodes.Get<PeerHealth>(1).FindConflicts(new NodeId("node-1")));
        Assert.True(_nodes.Get<PeerHealth>(1).WarningKinds.HasFlag(NodeWarningKinds.ConflictingSettings));
    }

    [Fact]
    public async Task A_node_that_peers_cannot_connect_to_reports_its_node_port()
    {
        // node-2 runs at slot 1, but node-1 knows only addresses at which nothing listens.
        await _nodes.StartAsync(1, "a/node-2", _nodes.Founders(0, 2), $"--address={_nodes.Url(2)}");
        _nodes.Get<PeerTransport>(1).Advertise($"http://127.0.0.1:{_nodes.NodePort(2)}");
        await _nodes.StartAsync(0, "a/node-1", _nodes.Founders(0, 2));

        await _nodes.SucceedAsync(1, "GET", "status", $"its node-to-node port (127.0.0.1:{_nodes.NodePort(2)})");
        Assert.Contains("1 of 2 members", (await _nodes.SendAsync(1, "GET", "status")).Body, StringComparison.Ordinal);
        await _nodes.SucceedAsync(1, "GET", "../../metrics", "link_broken{direction=\"from\",peer=\"node-1\"} 1");
        await _nodes.SucceedAsync(0, "GET", "../../health/ready", "cannot send replica traffic to node-2");
        await _nodes.SucceedAsync(0, "GET", "../../metrics", "link_broken{direction=\"to\",peer=\"node-2\"} 1");
        Assert.True(_nodes.Get<PeerHealth>(0).WarningKinds.HasFlag(NodeWarningKinds.BrokenLink));
    }

    [Fact]
    public async Task A_member_is_not_ready_if_its_peers_reject_it_but_is_ready_if_they_are_down()
    {
        const string Secret = "--DynamoKv:Security:ClusterSecret=the secret of this cluster";
        await _nodes.StartClusterAsync("a", [0, 1, 2], Secret);
        await _nodes.StopAsync(2);

        await _nodes.StartAsync(2, "a/node-3", _nodes.Founders(0, 1, 2), Secret + " with a typo");

        await Eventually.AssertAsync(
            async () =>
            {
                var (status, body) = await _nodes.SendAsync(2, "GET", "../../health/ready");
                Assert.Equal(503, status);
                return body.Contains("same cluster secret", StringComparison.Ordinal);
            },
            "node-3 reports the rejection");
        await _nodes.SucceedAsync(0, "GET", "../../health/ready");
        await _nodes.StopAsync(0, 1);
        await _nodes.SucceedAsync(2, "GET", "../../health/ready");
    }

    [Fact]
    public async Task A_member_whose_certificate_is_not_trusted_is_never_ready_while_its_peer_runs()
    {
        string GetPath(string folder, string name) => _nodes.Folder($"{folder}/DynamoKv__Security__Node{name}");
        string[] GetOptions(string folder) =>
        [
            _nodes.Founders(0, 1), "--DynamoKv:Security:ClusterSecret=the secret of this cluster",
            $"--DynamoKv:Security:NodeCertificate={GetPath(folder, "Certificate")}",
            $"--DynamoKv:Security:NodeKey={GetPath(folder, "Key")}",
        ];
        await CliRunner.RunAsync(["secrets", _nodes.Folder("old")], TextWriter.Null, TextWriter.Null);
        await CliRunner.RunAsync(["secrets", _nodes.Folder("new")], TextWriter.Null, TextWriter.Null);
        var both = File.ReadLines(GetPath("old", "Certificate")).Concat(File.ReadLines(GetPath("new", "Certificate")));
        await File.WriteAllLinesAsync(_nodes.Folder("both"), both, TestContext.Current.CancellationToken);
        await _nodes.StartAsync(0, "a/node-1", GetOptions("old"));

        await _nodes.StartAsync(
            1, "a/node-2", [.. GetOptions("new"), $"--DynamoKv:Security:NodeAuthority={_nodes.Folder("both")}"]);

        await Eventually.AssertAsync(
            async () =>
            {
                Assert.Equal(503, (await _nodes.SendAsync(1, "GET", "../../health/ready")).Status);
                return _nodes.Get<PeerHealth>(1).Links.Any(link => link.SendError is not null);
            },
            "the link has failed repeatedly");
        await _nodes.StopAsync(0);
        await _nodes.SucceedAsync(1, "GET", "../../health/ready");
    }

    [Fact]
    public async Task The_link_to_a_member_that_is_down_is_not_measured_as_broken()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.StopAsync(1);

        await _nodes.SucceedAsync(0, "GET", "../../health/ready", "cannot send replica traffic to node-2");
        await _nodes.SucceedAsync(0, "GET", "../../metrics", "link_broken{direction=\"to\",peer=\"node-2\"} 0");
    }
}
