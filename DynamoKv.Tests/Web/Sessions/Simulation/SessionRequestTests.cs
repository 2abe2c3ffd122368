// Tests client requests that are submitted to a simulation session.

namespace DynamoKv.Tests.Sessions.Simulation;

public sealed class SessionRequestTests
{
    [Fact]
    public async Task Get_returns_the_value_written_by_put()
    {
        using var bench = new SessionTestHarness();
        await bench.Time.AdvanceUntilCompletedAsync(bench.SubmitAsync(SessionTestHarness.CreatePut("k", "v")));

        var read = Assert.IsType<ClientResponse.Read>(await bench.Time.AdvanceUntilCompletedAsync(bench.SubmitAsync(SessionTestHarness.CreateGet("k"))));

        Assert.Equal("v", Assert.Single(read.Versions.Siblings).ValueAsText());
    }

    [Fact]
    public void Requests_are_assigned_to_entry_nodes_round_robin()
    {
        using var bench = new SessionTestHarness();
        var entries = new List<NodeId>();
        for (var index = 0; index < 5; index++)
        {
            _ = bench.Main.SubmitAsync(null, SessionTestHarness.CreateGet("k"), operation => entries.Add(operation.Entry), CancellationToken.None);
        }

        Assert.Equal(["A", "B", "C", "D", "E"], entries.Select(node => node.Value));
    }

    [Fact]
    public void Round_robin_skips_a_node_that_is_down()
    {
        using var bench = new SessionTestHarness();
        bench.Controls.Apply(new CrashAction(SessionTestHarness.NodeA, CrashLoss.Memory));
        var entry = default(NodeId);

        _ = bench.Main.SubmitAsync(null, SessionTestHarness.CreateGet("k"), operation => entry = operation.Entry, CancellationToken.None);

        Assert.Equal("B", entry.Value);
    }

    [Fact]
    public async Task Rejects_a_request_to_a_node_that_is_down()
    {
        using var bench = new SessionTestHarness();
        bench.Controls.Apply(new CrashAction(SessionTestHarness.NodeA, CrashLoss.Memory));

        var refusal = await Assert.ThrowsAsync<NodeDownException>(() => bench.SubmitAsync(SessionTestHarness.CreateGet("k"), SessionTestHarness.NodeA));

        Assert.Matches("A is down.*Restart", refusal.Message);
    }

    [Fact]
    public async Task Error_for_an_unknown_node_lists_the_valid_nodes()
    {
        using var bench = new SessionTestHarness();

        var refusal = await Assert.ThrowsAsync<ArgumentException>(() => bench.SubmitAsync(SessionTestHarness.CreateGet("k"), new NodeId("Z")));

        Assert.Contains("A, B, C, D, E", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Request_times_out_if_its_entry_node_crashes()
    {
        using var bench = new SessionTestHarness();
        var waiting = bench.SubmitAsync(SessionTestHarness.CreatePut("k", "v"), SessionTestHarness.NodeA);
        bench.Controls.Apply(new CrashAction(SessionTestHarness.NodeA, CrashLoss.Memory));

        var answer = Assert.IsType<ClientResponse.TimedOut>(await bench.Time.AdvanceUntilCompletedAsync(waiting));

        Assert.Equal("A", answer.Coordinator.Value);
        Assert.InRange(answer.Waited, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5));
    }

    [Fact]
    public async Task Canceled_request_no_longer_keeps_the_run_active()
    {
        using var bench = new SessionTestHarness();
        using var cancellation = new CancellationTokenSource();
        var waiting = bench.Main.SubmitAsync(null, SessionTestHarness.CreateGet("k"), cancellation.Token);

        await cancellation.CancelAsync();
        bench.Time.Advance(TimeSpan.FromSeconds(1));

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        Assert.Equal(1, bench.Time.ActiveTimerCount);
    }

    [Fact]
    public async Task Paused_run_rejects_requests()
    {
        using var bench = new SessionTestHarness();
        bench.Controls.Pause();

        var refusal = await Assert.ThrowsAsync<RunPausedException>(() => bench.SubmitAsync(SessionTestHarness.CreateGet("k")));

        Assert.Contains("/api/v1/runs/main/control", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Submitted_request_is_recorded_in_the_scenario()
    {
        using var bench = new SessionTestHarness();
        await bench.Time.AdvanceUntilCompletedAsync(bench.SubmitAsync(SessionTestHarness.CreatePut("k", "v"), SessionTestHarness.NodeA));

        Assert.StartsWith("- { at: 0.000000s, ", Assert.Single(bench.Controls.ScenarioLines), StringComparison.Ordinal);
    }
}
