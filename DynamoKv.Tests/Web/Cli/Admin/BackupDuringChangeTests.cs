using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Hosting.Startup;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests 'backup --all' in a cluster that changes after the first member's file is saved.</summary>
[Slow]
public sealed class BackupDuringChangeTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    private string Folder => _nodes.Folder("backup");

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_backup_and_its_check_fail_if_a_leave_or_a_change_of_N_finishes(bool isLeave)
    {
        string[] backUp = ["backup", "--all", "--out", Folder, "--url", _nodes.Url(0)];
        await _nodes.StartClusterAsync("a", [0, 1, 2], "--DynamoKv:Quorum:N=2");
        await using var output = new InterruptingWriter(() => ChangeAsync(number => isLeave
            ? new NodeCommand.StageLeave(number, new NodeId("node-3"))
            : new NodeCommand.StageQuorum(number, new Quorum(1, 1, 1))));

        var code = await CliRunner.RunAsync(backUp, output, output);
        var check = await AdminCommandFixture.RunAsync(null, "backup", "--check", Folder);

        Assert.Equal((1, 1), (code, check.Code));
        Assert.All([output.ToString(), check.Errors], text => Assert.Matches("it moved may be missing", text));
        Assert.Equal(0, (await AdminCommandFixture.RunAsync(null, "backup", "--check", Folder, "--partial")).Code);
        var retry = await AdminCommandFixture.RunAsync(null, backUp);
        Assert.True(retry.Code == 0, retry.Errors);
    }

    [Fact]
    public async Task The_backup_of_a_node_that_has_no_ring_is_marked_as_incomplete()
    {
        await _nodes.StartAsync(0, "a/node-1", "--no-join");

        await _nodes.SucceedAsync(0, "GET", "backup", "\"rebuilding\":true");
    }

    private async Task ChangeAsync(Func<long, NodeCommand> stage)
    {
        var host = _nodes.Get<INodeHost>(0);
        var epoch = await _nodes.InspectAsync(0, node => node.Scope.RingEpoch);
        Assert.IsNotType<CommandAnswer.Refused>(await host.SendCommandAsync(stage, CancellationToken.None));
        await host.SendCommandAsync(number => new NodeCommand.CommitPlan(number), CancellationToken.None);
        foreach (var slot in Enumerable.Range(0, 3))
        {
            await _nodes.WaitAsync(slot, node => node.Scope.Placement is { Next: null } now && now.Epoch > epoch);
        }
    }

    private sealed class InterruptingWriter(Func<Task> interrupt) : StringWriter(CultureInfo.InvariantCulture)
    {
        public override async Task WriteLineAsync(string? value)
        {
            await base.WriteLineAsync(value);
            if (value?.StartsWith("node-1: ", StringComparison.Ordinal) == true)
            {
                await interrupt();
            }
        }
    }
}
