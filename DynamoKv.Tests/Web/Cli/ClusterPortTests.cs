// Tests that the 'cluster' command validates all ports before it starts the first node.
using System.Net;
using System.Net.Sockets;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Cluster;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.Cli;

public sealed class ClusterPortTests
{
    [Theory]
    [InlineData("--node-port")]
    [InlineData("--DynamoKv:Node:NodePort")]
    public async Task Starts_no_nodes_if_any_node_port_is_already_in_use(string option)
    {
        var ports = FreePorts.FindConsecutive(6);
        using var portHolder = new TcpListener(IPAddress.Loopback, ports[5]);
        portHolder.Start();
        using var folder = new Storage.TemporaryFolder();
        var parsed = CommandLine.ParseArguments(["cluster", $"--port={ports[0]}", $"{option}={ports[3]}", $"--data={folder.Path}"]);

        var error =
            await Assert.ThrowsAsync<SettingException>(
                () =>
                    parsed.InvokeAsync(
                        TextWriter.Null, TextWriter.Null, cancellationToken: TestContext.Current.CancellationToken));

        Assert.StartsWith($"Port {ports[5]} is already in use", error.Message, StringComparison.Ordinal);
        Assert.Contains("--node-port", error.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.EnumerateFileSystemEntries(folder.Path));
    }

    [Theory]
    [InlineData(9_002)]
    [InlineData(8_998)]
    public void Rejects_overlapping_http_and_node_port_ranges(int firstNodePort) => Assert.Matches(
        $"--port 9000 .*--node-port {firstNodePort} overlap.* 3 ports",
        Assert.Throws<SettingException>(new ClusterPorts(3, 9_000, firstNodePort).EnsureAvailable).Message);

    [Fact]
    public void Assigns_each_node_its_own_http_and_node_port()
    {
        var ports = new ClusterPorts(3, 8_081, 9_500);

        Assert.Equal((8_083, 9_502), (ports.GetClientPort(3), ports.GetPeerPort(3)));
        Assert.Equal(0, (ports with { FirstPeerPort = 0 }).GetPeerPort(3));
        var last = ports with { FirstPeerPort = 65_534 };
        Assert.Equal((65_535, 0), (last.GetPeerPort(2), last.GetPeerPort(3)));
    }
}
