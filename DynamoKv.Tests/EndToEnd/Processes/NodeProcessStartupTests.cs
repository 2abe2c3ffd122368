// Tests node processes that change address or start with an invalid configuration.
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.Processes;

[Collection(ProcessCollection.Name)]
public sealed class NodeProcessStartupTests(SharedClusterFixture shared) : IAsyncLifetime
{
    public ValueTask InitializeAsync() => shared.WaitUntilHealthyAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Peers_reconnect_to_a_node_that_restarts_at_a_new_address()
    {
        Requires.Signals();
        var node = shared.Nodes[2];
        Assert.Equal(0, await node.TerminateAsync());
        var ports = FreePorts.FindConsecutive(2);
        node.ChangePort(
            ports[0], "--moved", $"--node-port={ports[1].ToString(CultureInfo.InvariantCulture)}",
            $"--address=http://127.0.0.1:{ports[0].ToString(CultureInfo.InvariantCulture)}");
        await node.StartAsync();

        await Eventually.AssertAsync(async () => (await shared.PutAsync(shared.Nodes[0], "moved", "1", query: "?w=3")).Status == 200, "a write reaches all three");
        await Eventually.AssertAsync(
            async () => (await shared.GetAsync(shared.Nodes[0], "/cluster")).Text.Contains($"\"{node.ClientAddress.GetLeftPart(UriPartial.Authority)}\"", StringComparison.Ordinal),
            "the other nodes report the new address");
        var members = (await shared.GetAsync(shared.Nodes[0], "/gossip/members"))["cluster_members"];
        Assert.Equal(node.ClientAddress.GetLeftPart(UriPartial.Authority), members.GetProperty(node.Id).GetProperty("address").GetString());
    }

    [Fact]
    public async Task Second_process_exits_if_the_data_folder_is_in_use()
    {
        var port = FreePorts.FindConsecutive(1)[0];
        using var second = new RealNode("node-1", port, [$"--data={shared.Cluster.DataFolder}", "--node-port=0"]);

        Assert.Equal(1, await second.RunUntilExitAsync());
        Assert.Contains("is already open", second.RecentOutput, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", second.RecentOutput, StringComparison.Ordinal);
        Assert.Null(await shared.GetReadinessErrorAsync(shared.Nodes[0]));
    }

    [Fact]
    public async Task Invalid_setting_prints_one_line_and_exits_with_code_2()
    {
        using var node = new RealNode("node-9", 8_080, ["--DynamoKv:Quorum:R=7"]);

        Assert.Equal(2, await node.RunUntilExitAsync());
        Assert.Matches("'7'.*DynamoKv:Quorum:R.*from 1 to 3", Assert.Single(node.RecentOutput.Trim().Split('\n')));
    }

    [Fact]
    public async Task Secret_mismatch_is_logged_without_revealing_the_secrets()
    {
        const string SecretVariable = "DynamoKv__Security__ClusterSecret";
        string[] secrets = ["correct-horse-battery", "staple-correct-horse"];
        using var folder = new TemporaryFolder();
        using var cluster = RealCluster.Create(2, folder.Path, "--DynamoKv:Quorum:N=2");
        foreach (var (node, secret) in cluster.Nodes.Zip(secrets))
        {
            node.EnvironmentVariables[SecretVariable] = secret;
            node.Launch();
        }

        await Eventually.AssertAsync(() => Task.FromResult(cluster.Nodes.Any(HasLoggedPeerRejection)), "one of them names the other in its security log");
        Assert.All(cluster.Nodes, node => Assert.DoesNotContain(secrets, secret => node.RecentOutput.Contains(secret, StringComparison.Ordinal)));

        bool HasLoggedPeerRejection(RealNode node) =>
            node.RecentOutput.Contains("DynamoKv.Security", StringComparison.Ordinal)
            && node.RecentOutput.Contains("secret", StringComparison.Ordinal)
            && cluster.Nodes.Any(other => other != node && node.RecentOutput.Contains($"(peer {other.Id})", StringComparison.Ordinal));
    }
}
