using System.Net;
using System.Net.Sockets;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.RealRuns.Processes;

/// <summary>Tests the life cycle of a scenario's nodes and its failures, with fake processes.</summary>
public sealed class ScenarioClusterTests : IDisposable
{
    private const string PortError = "Port 1002 is already in use.";

    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), D = new("D");
    private static readonly ScenarioFile Three = WithNodes(3);

    private readonly FakeScenarioMachine _machine = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _machine.Dispose();

    [Fact]
    public async Task Starts_the_founders_with_the_scenario_and_each_others_addresses()
    {
        await using var cluster = await _machine.StartAsync(Three);

        var arguments = _machine.GetRunning(B).Arguments;
        Assert.Equal([A, B, C], cluster.Nodes);
        Assert.Equal(cluster.Nodes.Select(cluster.AddressOf), arguments.Founders.Select(one => new Uri(one.Address)));
        Assert.Equal(7UL, arguments.Seed);
        Assert.Equal(ScenarioWriter.Write(Three), await File.ReadAllTextAsync(arguments.ScenarioPath, Token));
    }

    [Fact]
    public async Task Waits_until_every_node_sees_all_others_as_up()
    {
        _machine.AliveMembers = 2;
        var start = _machine.StartAsync(Three);
        Assert.False(start.IsCompleted);

        _machine.AliveMembers = 3;
        _machine.Time.Advance(TimeSpan.FromSeconds(1));

        await using var cluster = await start;
    }

    [Fact]
    public async Task Restarts_from_a_standby_and_then_from_a_new_process()
    {
        await using var cluster = await _machine.StartAsync(Three, B);
        var address = cluster.AddressOf(B);

        foreach (var expectedProcesses in new[] { 4, 5 })
        {
            await cluster.CrashAsync(B, loseDisk: false, Token);
            Assert.False(cluster.IsUp(B));
            await cluster.RestartAsync(B, Token);
            Assert.True(cluster.IsUp(B));
            Assert.Equal(expectedProcesses, _machine.Launched.Count);
        }

        Assert.Equal(address.Port, _machine.GetRunning(B).Arguments.Port);
        Assert.Equal(3, cluster.TraceFilesOf(B).Distinct().Count());
        Assert.False(cluster.Failure.IsCompleted);
    }

    [Theory]
    [InlineData(600, 0)]
    [InlineData(1_000, 2)]
    [InlineData(100_000, 20)]
    public async Task Limits_standbys_by_memory_and_count(long freeMebibytes, int standbys)
    {
        _machine.Capacity = new(2, freeMebibytes << 20);

        await using var cluster = await _machine.StartAsync(Three, [.. Enumerable.Repeat(B, 30)]);

        Assert.Equal(standbys, _machine.Launched.Count(process => !process.HasPassedGate));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Deletes_the_data_but_not_the_trace_when_a_crash_loses_the_disk(bool loseDisk)
    {
        await using var cluster = await _machine.StartAsync(Three);
        Directory.CreateDirectory(cluster.DataFolderOf(A));
        await File.WriteAllTextAsync(cluster.TraceFilesOf(A)[0], "", Token);

        await cluster.CrashAsync(A, loseDisk, Token);

        Assert.Equal(!loseDisk, Directory.Exists(cluster.DataFolderOf(A)));
        Assert.True(File.Exists(cluster.TraceFilesOf(A)[0]));
    }

    [Fact]
    public async Task Applies_overlapping_actions_on_one_node_in_order()
    {
        await using var cluster = await _machine.StartAsync(Three);

        await Task.WhenAll(
            cluster.PauseAsync(A, Token), cluster.CrashAsync(A, loseDisk: false, Token), cluster.ResumeAsync(A, Token),
            cluster.RestartAsync(A, Token), cluster.RestartAsync(A, Token), cluster.PauseAsync(A, Token));

        Assert.True(_machine.GetRunning(A).IsPaused);
        Assert.False(cluster.IsUp(A));
        Assert.Equal(2, cluster.TraceFilesOf(A).Count);
    }

    [Theory]
    [InlineData(12, 4)]
    [InlineData(99, 5)]
    public async Task Joins_from_a_standby_only_if_the_tokens_are_as_planned(int tokens, int processes)
    {
        var file = ScenarioReader.Require("""
            dynamokv: 1
            name: join
            cluster: { nodes: [A, B, C] }
            faults: [{ id: grow, at: 1s, join: { node: D, tokens: 12 } }]
            """);
        await using var cluster = await _machine.StartAsync(file, D);
        Assert.Equal([A, B, C], cluster.Nodes);

        await cluster.JoinAsync(new RingMember(D, tokens), Token);

        Assert.Equal([A, B, C, D], cluster.Nodes);
        Assert.Equal(tokens, _machine.GetRunning(D).Arguments.Tokens);
        Assert.Equal(processes, _machine.Launched.Count);
    }

    [Fact]
    public async Task Sends_a_leave_and_a_rejoin_to_another_node_that_is_up()
    {
        await using var cluster = await _machine.StartAsync(Three);
        await cluster.PauseAsync(B, Token);

        await cluster.LeaveAsync(A, Token);
        await cluster.JoinAsync(new RingMember(A, 5), Token);

        Assert.Equal(
            [
                """C /gossip/leave {"node_id":"A"}""",
                """C /gossip/join {"node_id":"A","address":"http://127.0.0.1:1000","tokens":5}""",
            ],
            _machine.Changes);
    }

    [Fact]
    public async Task Reports_why_a_membership_change_keeps_being_refused()
    {
        await using var cluster = await _machine.StartAsync(Three);
        _machine.MembershipError = "Another change is in progress.";

        var message = await GetErrorAsync(_machine.AdvanceUntilAsync(cluster.LeaveAsync(A, Token)));

        Assert.Equal("Node A could not leave within 120 s. Another change is in progress.", message);
        Assert.Contains("B /api/v1/cluster/clear {}", _machine.Changes);
    }

    [Fact]
    public async Task Stops_running_nodes_gracefully_kills_the_rest_and_keeps_the_folders_until_disposal()
    {
        var cluster = await _machine.StartAsync(Three, A);
        await cluster.PauseAsync(C, Token);

        await cluster.StopAsync();

        Assert.Equal(
            [0, 0, FakeNodeProcess.Killed, FakeNodeProcess.Killed], _machine.Launched.Select(one => one.ExitCode));
        Assert.False(cluster.Failure.IsCompleted);
        Assert.Single(Directory.GetDirectories(_machine.Folder));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cluster.RestartAsync(A, Token));
        await cluster.DisposeAsync();
        _machine.AssertNothingIsLeft();
    }

    [Fact]
    public async Task Kills_and_reports_a_node_that_does_not_stop()
    {
        await using var cluster = await _machine.StartAsync(Three);
        var node = _machine.GetRunning(B);
        node.IgnoresStop = true;

        await _machine.AdvanceUntilAsync(cluster.StopAsync());

        Assert.Equal(FakeNodeProcess.Killed, node.ExitCode);
        Assert.StartsWith("Node B did not shut down", await GetErrorAsync(cluster.Failure), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Starts_again_on_other_ports_if_a_port_is_taken()
    {
        _machine.OnLaunch = process => process.StartupError = process.Arguments.Port == 1_002 ? PortError : null;

        await using var cluster = await _machine.StartAsync(Three);

        Assert.All(cluster.Nodes, node => Assert.True(_machine.GetRunning(node).Arguments.Port > 1_005));
        Assert.Single(Directory.GetDirectories(_machine.Folder));
    }

    [Fact]
    public async Task Gives_up_if_ports_are_taken_three_times()
    {
        _machine.OnLaunch = process => process.StartupError = PortError;

        await AssertStartFailsAsync("another program is using port", _machine.StartAsync(Three));

        Assert.Equal(9, _machine.Launched.Count);
    }

    [Fact]
    public async Task Gives_each_node_two_ports_from_the_chosen_first_port()
    {
        var ports = FreePorts.FindConsecutive(8);
        var parts = _machine.Parts with { FirstPort = ports[0] };

        await using var cluster = await ScenarioCluster.StartAsync(Three, 1, [], parts, Token);
        await cluster.JoinAsync(new RingMember(D, 8), Token);

        var nodes = cluster.Nodes.Select(node => _machine.GetRunning(node).Arguments);
        Assert.Equal(ports, nodes.SelectMany(node => new[] { node.Port, node.NodePort }));
    }

    [Fact]
    public async Task Names_the_chosen_port_that_is_in_use()
    {
        var ports = FreePorts.FindConsecutive(6);
        var parts = _machine.Parts with { FirstPort = ports[0] };
        using var otherProgram = new TcpListener(IPAddress.Loopback, ports[3]);
        otherProgram.Start();

        await AssertStartFailsAsync(
            $"port {ports[3]} is in use", ScenarioCluster.StartAsync(Three, 1, [], parts, Token));
    }

    [Fact]
    public Task Refuses_a_first_port_that_leaves_too_few_ports() => AssertStartFailsAsync(
        "ports 65531 to 65536",
        ScenarioCluster.StartAsync(Three, 1, [], _machine.Parts with { FirstPort = 65_531 }, Token));

    [Fact]
    public async Task Reports_that_no_ports_are_free()
    {
        var parts = _machine.Parts with { FindPorts = _ => throw new InvalidOperationException("No free ports.") };

        await AssertStartFailsAsync("No free ports.", ScenarioCluster.StartAsync(Three, 1, [], parts, Token));
    }

    [Fact]
    public async Task Reports_the_output_of_a_node_that_exits_at_startup()
    {
        _machine.OnLaunch = process => process.StartupError = process.Arguments.Node == B ? "Bad database." : null;

        await AssertStartFailsAsync(
            "Node B exited unexpectedly with exit code 2. Its last output was:\nBad database.",
            _machine.StartAsync(Three, A));

        Assert.Equal(4, _machine.Launched.Count);
    }

    [Fact]
    [Limit("Time for a node to start, join or leave in a real run")]
    public async Task Gives_up_on_a_node_that_hangs_at_startup()
    {
        _machine.OnLaunch = process => process.ReachedGate = new TaskCompletionSource().Task;

        await AssertStartFailsAsync(
            "Node A did not start within 120 s.", _machine.AdvanceUntilAsync(_machine.StartAsync(Three)));
    }

    [Fact]
    public async Task Leaves_nothing_behind_if_the_start_is_canceled()
    {
        using var cancellation = new CancellationTokenSource();
        _machine.AliveMembers = 1;
        var start = ScenarioCluster.StartAsync(Three, 1, [A], _machine.Parts, cancellation.Token);

        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => start);
        Assert.Equal(4, _machine.Launched.Count);
        _machine.AssertNothingIsLeft();
    }

    [Fact]
    public async Task Fails_if_a_node_dies_during_the_run()
    {
        var cluster = await _machine.StartAsync(Three);

        _machine.GetRunning(C).Die(FakeNodeProcess.Killed, "");

        Assert.Contains("ran out of memory", await GetErrorAsync(cluster.Failure), StringComparison.Ordinal);
        await cluster.DisposeAsync();
        _machine.AssertNothingIsLeft();
    }

    [Fact]
    [Limit("Free space in the temporary folder of a real run")]
    public async Task Requires_128_MiB_of_disk_space_at_the_start_and_64_MiB_during_the_run()
    {
        _machine.FreeDiskBytes = 127 << 20;
        await AssertStartFailsAsync("It has 127 MiB free, and a real run needs 128 MiB.", _machine.StartAsync(Three));

        _machine.FreeDiskBytes = 128 << 20;
        await using var cluster = await _machine.StartAsync(Three);
        _machine.FreeDiskBytes = 64 << 20;
        _machine.Time.Advance(NodeProcessSupervisor.DiskCheckInterval);
        Assert.False(cluster.Failure.IsCompleted);

        _machine.FreeDiskBytes--;
        _machine.Time.Advance(NodeProcessSupervisor.DiskCheckInterval);
        Assert.Contains("is nearly full", await GetErrorAsync(cluster.Failure), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reports_a_temporary_folder_that_does_not_exist()
    {
        var parts = _machine.Parts with { TemporaryFolder = Path.Combine(_machine.Folder, "missing") };

        await AssertStartFailsAsync(
            "Cannot write to the temporary folder", ScenarioCluster.StartAsync(Three, 1, [], parts, Token));
    }

    [Theory]
    [InlineData(100, 2, 64_000, "The scenario has 100 nodes, but a machine with 2 CPUs can run at most 10")]
    [InlineData(9, 1, 64_000, "can run at most 8")]
    [InlineData(5, 2, 999, "needs about 1000 MiB of memory, but only 999 MiB are free")]
    [Limit("Nodes in a real run, including nodes that join")]
    public async Task Refuses_more_nodes_than_the_machine_can_run(int nodes, int cpus, long mebibytes, string message)
    {
        _machine.Capacity = new(cpus, mebibytes << 20);

        await AssertStartFailsAsync(message, _machine.StartAsync(WithNodes(nodes)));

        Assert.Empty(_machine.Launched);
    }

    [Fact]
    public async Task Accepts_ten_nodes_on_two_CPUs_and_counts_joining_nodes()
    {
        await AssertStartFailsAsync("has 11 nodes", _machine.StartAsync(WithNodes(10), new NodeId("new")));

        await using var cluster = await _machine.StartAsync(WithNodes(10));

        Assert.Equal(10, cluster.Nodes.Count);
    }

    private static ScenarioFile WithNodes(int count) =>
        new() { Name = "test", Cluster = new() { Nodes = ClusterPart.Named(count) } };

    private static async Task<string> GetErrorAsync(Task task) =>
        (await Assert.ThrowsAsync<RealRunException>(() => task)).Message;

    private async Task AssertStartFailsAsync(string expected, Task start)
    {
        Assert.Contains(expected, await GetErrorAsync(start), StringComparison.Ordinal);
        _machine.AssertNothingIsLeft();
    }
}
