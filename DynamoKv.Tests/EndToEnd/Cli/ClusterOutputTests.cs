using DynamoKv.Tests.Documents;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Cluster;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.RealRuns.Processes;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests which log messages of its nodes the 'cluster' command prints.</summary>
public sealed class ClusterOutputTests
{
    [Fact]
    public async Task A_new_cluster_prints_its_warnings_but_no_routine_messages()
    {
        Requires.Bash();
        using var folder = new TemporaryFolder();
        var ports = FreePorts.FindConsecutive(4);
        using var cluster = new ShellProcess(
            $"dynamokv cluster --nodes 2 --port {ports[0]} --node-port {ports[2]} --data data", folder.Path);

        string[] expected = ["Creating a new cluster", "Each key has only 2 replicas", "The cluster is ready"];
        await Eventually.AssertAsync(
            () => Task.FromResult(
                cluster.HasExited || expected.All(text => cluster.Output.Contains(text, StringComparison.Ordinal))),
            "the cluster has warned of its size and is ready");

        Assert.False(cluster.HasExited, cluster.Output);
        Assert.DoesNotMatch("rebuild|Listening", cluster.Output);
    }

    [Fact]
    public void A_cluster_is_new_until_any_node_has_a_file()
    {
        using var folder = new TemporaryFolder();
        var node = Directory.CreateDirectory(Path.Combine(folder.Path, "node-2"));
        Assert.True(LocalCluster.IsNew(folder.Path));

        File.WriteAllText(Path.Combine(node.FullName, "replica.db"), "");

        Assert.False(LocalCluster.IsNew(folder.Path));
    }

    [Theory]
    [InlineData("Information", "--port=1", false)]
    [InlineData("Debug", "--port=1", true)]
    [InlineData("Information", "--Logging:LogLevel:Default=Information", true)]
    [InlineData("Information", "--logging:loglevel:Grpc=Debug", true)]
    public void A_log_level_that_the_user_chose_is_detected(string levelInFile, string argument, bool expected)
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "appsettings.json");
        File.WriteAllText(file, $$"""{ "Logging:LogLevel:Default": "{{levelInFile}}" }""");
        using var configuration = new ConfigurationManager();
        configuration.AddJsonFile(file).AddCommandLine([argument]);

        Assert.Equal(expected, ConsoleLogDefaults.HasCustomLevels(configuration));
    }
}
