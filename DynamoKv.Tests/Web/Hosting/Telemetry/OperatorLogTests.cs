using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.RealRuns.Processes;
using DynamoKv.Web.Sessions.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Telemetry;

/// <summary>Checks that a node logs the events that an operator looks for after an incident.</summary>
public sealed class OperatorLogTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly RecordingLoggerProvider _log = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string[] LogLines => [.. _log.Messages.Select(text => text.TrimEnd())];

    public void Dispose() => _folder.Dispose();

    [Slow]
    [Fact]
    public async Task A_clean_restart_logs_no_recovery_message()
    {
        for (var start = 0; start < 2; start++)
        {
            await using var app = await StartAsync();
            await WithTimeout(app.StopAsync(Cancellation));
        }

        var build = $"Starting node node-1: DynamoKv {BuildInfo.Current.Version}, commit {BuildInfo.Current.CommitText}";
        Assert.Equal(2, LogLines.Count(line => line == build));
        Assert.DoesNotContain(_log.Entries, line => line.Category == typeof(StorageRecoveryLogger).FullName);
    }

    [Slow]
    [Fact]
    public async Task A_backup_logs_its_start_and_its_row_count()
    {
        await using var app = await StartAsync();
        var host = app.Services.GetRequiredService<INodeHost>();
        await host.PutAsync("cart", "milk\nbread");
        await host.PutAsync("list", "eggs");
        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.Single()) };

        await WithTimeout(client.GetStringAsync(new Uri("/api/v1/backup", UriKind.Relative), Cancellation));
        await WithTimeout(app.StopAsync(Cancellation));

        Assert.Collection(
            GetBackupLines(),
            line => Assert.Equal("Backup of node node-1 started, requested by 127.0.0.1", line),
            line => Assert.Matches(@"^Backup of node node-1 completed in \d+ ms\. Rows sent: 2\.$", line));
    }

    [Slow]
    [Fact]
    public async Task A_failed_backup_logs_the_reason()
    {
        await using var app = await StartAsync();
        await WithTimeout(app.Services.GetRequiredService<NodeHost>().StopAsync());
        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.Single()) };

        using var response = await WithTimeout(client.GetAsync(new Uri("/api/v1/backup", UriKind.Relative), Cancellation));
        await WithTimeout(app.StopAsync(Cancellation));

        Assert.Equal(503, (int)response.StatusCode);
        Assert.Matches(@"^Backup of node node-1 failed after \d+ ms: .*node-1", GetBackupLines()[^1]);
    }

    [Fact]
    public void Each_member_phase_change_is_logged_once()
    {
        using var logs = LoggerFactory.Create(builder => builder.AddProvider(_log));
        var membership = new MembershipLogger(logs.CreateLogger<MembershipLogger>());
        var founder = MemberRecord.Founder(new RingMember(Node1));
        var other = MemberRecord.Founder(new RingMember(Node2)) with { Address = "http://127.0.0.1:8082" };

        membership.Update([]);
        membership.Update([founder]);
        foreach (var phase in Enum.GetValues<MemberPhase>())
        {
            membership.Update([founder, other with { Phase = phase }]);
            membership.Update([founder, other with { Phase = phase }]);
        }

        Assert.Equal(
            [
                "Cluster members: node-1",
                "Node node-2 at http://127.0.0.1:8082 is joining the cluster",
                "Node node-2 at http://127.0.0.1:8082 has joined the cluster",
                "Node node-2 is leaving the cluster",
                "Node node-2 has been removed from the cluster",
            ],
            LogLines);
    }

    [Fact]
    public void Replacing_a_node_logs_the_old_and_new_node()
    {
        using var logs = LoggerFactory.Create(builder => builder.AddProvider(_log));
        var newcomer = new NodeCommand.StageJoin(1, Node3, "http://127.0.0.1:8083", 8, null);

        new MembershipLogger(logs.CreateLogger<MembershipLogger>()).OnCommandCompleted(new NodeCommand.ForgetMember(1, Node2, newcomer));

        Assert.Equal("Accepted a request to replace failed node node-2 with node node-3", Assert.Single(LogLines));
    }

    [Fact]
    [Slow]
    public async Task Removing_a_failed_member_is_logged_only_if_accepted()
    {
        var ports = FreePorts.FindConsecutive(2);
        await using var app = await StartAsync(
            $"--port={ports[0]}", $"--founders=node-1=http://127.0.0.1:{ports[0]},node-2=http://127.0.0.1:{ports[1]}");
        var host = app.Services.GetRequiredService<INodeHost>();
        Task<CommandAnswer> ForgetAsync(NodeId node) =>
            WithTimeout(host.SendCommandAsync(number => new NodeCommand.ForgetMember(number, node, null), Cancellation));

        Assert.IsType<CommandAnswer.Refused>(await ForgetAsync(Node3));
        await WaitUntilAsync(async () => await ForgetAsync(Node2) is CommandAnswer.Done, "node-2 can be removed");
        await WaitUntilAsync(
            () => LogLines.Contains("Node node-2 has been removed from the cluster"), "the change is logged");
        await WithTimeout(app.StopAsync(Cancellation));

        Assert.Contains("Cluster members: node-1, node-2", LogLines);
        Assert.Equal(
            "Accepted a request to remove failed node node-2 from the cluster",
            Assert.Single(LogLines, line => line.StartsWith("Accepted", StringComparison.Ordinal)));
    }

    private string[] GetBackupLines() => [.. LogLines.Where(line => line.StartsWith("Backup of", StringComparison.Ordinal))];

    private async Task<WebApplication> StartAsync(params string[] options)
    {
        var app = DynamoKvServer.Build([.. CommandLine.ParseArguments(
            ["node", "--id=node-1", "--port=0", "--node-port=0", $"--data={_folder.Path}", "--DynamoKv:Quorum:N=1", .. options]).Arguments]);
        app.Services.GetRequiredService<ILoggerFactory>().AddProvider(_log);
        await WithTimeout(app.StartAsync(Cancellation));
        return app;
    }
}
