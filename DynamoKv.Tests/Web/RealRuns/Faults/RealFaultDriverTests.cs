// Tests the order and timing of real faults, with a fake cluster and a manual clock.
using System.Collections.Concurrent;
using System.Net;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Processes;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;
using static DynamoKv.Tests.RealRuns.Faults.FaultScenarios;

namespace DynamoKv.Tests.RealRuns.Faults;

public sealed class RealFaultDriverTests : IDisposable
{
    private const string RestartOfA = "{ id: down, at: 1s, for: 1s, crash: { node: A, lose: disk } }";

    private readonly ManualTimeProvider _time = new();
    private readonly GatedCluster _cluster = new();
    private readonly CancellationTokenSource _stop = new();
    private RealFaultDriver _driver = null!;
    private Task _run = null!;

    public void Dispose()
    {
        _stop.Dispose();
        _cluster.Dispose();
    }

    [Fact]
    public async Task A_slow_restart_delays_only_the_actions_on_its_node()
    {
        Start(RestartOfA, "{ id: a, at: 3s, pause: { node: A } }", "{ id: b, at: 3s, pause: { node: B } }");
        await AdvanceToAsync(1, calls: 1, applied: 1);
        await AdvanceToAsync(2, calls: 2, applied: 1);
        await AdvanceToAsync(3, calls: 3, applied: 2);
        Assert.Equal(["crash A and its disk", "restart A", "pause B"], _cluster.Calls);

        await AdvanceToAsync(5, calls: 3, applied: 2);
        _cluster.Gate.SetResult();
        await WaitUntilAsync(() => _driver.Applied.Count == 4, "A is paused");

        var (restart, pause) = (_driver.Applied[1], _driver.Applied[2]);
        Assert.Equal((At(2), At(2), At(5)), (restart.PlannedAt, restart.StartedAt, restart.At));
        Assert.Equal(At(2), Assert.Single(restart.Events).At);
        Assert.Equal((At(3), At(5), At(5)), (pause.PlannedAt, pause.At, Assert.Single(pause.Events).At));
        Assert.All(_driver.Applied, applied => Assert.Equal(TimeSpan.Zero, applied.Lateness));
    }

    [Fact]
    public async Task A_partition_takes_effect_without_a_restarting_node_and_reaches_that_node_later()
    {
        Start(RestartOfA, "{ id: split, at: 3s, partition: { groups: [[A], [B]] } }");
        await AdvanceToAsync(1, calls: 1, applied: 1);
        await AdvanceToAsync(2, calls: 2, applied: 1);
        await AdvanceToAsync(3, calls: 3, applied: 2);

        Assert.Equal(At(3), _driver.Applied[1].At);
        Assert.Equal(["crash A and its disk", "restart A", "POST b"], _cluster.Calls);
        _cluster.Gate.SetResult();
        await WaitUntilAsync(() => _cluster.Calls.Count(call => call == "POST a") == 3, "A is partitioned");
    }

    [Fact]
    public async Task Membership_changes_keep_their_order()
    {
        Start("{ id: in, at: 1s, join: { node: D, tokens: 8 } }", "{ id: out, at: 2s, leave: { node: B } }");
        await AdvanceToAsync(1, calls: 1, applied: 0);
        await AdvanceToAsync(2, calls: 1, applied: 0);
        Assert.Equal(["join D with 8 tokens"], _cluster.Calls);

        _cluster.Gate.SetResult();
        await AdvanceToAsync(2, calls: 2, applied: 2);

        Assert.Equal(["join D with 8 tokens", "leave B"], _cluster.Calls);
    }

    [Fact]
    public async Task Records_how_late_a_slow_response_made_a_fault()
    {
        _cluster.IsApiGated = true;
        Start("{ id: full, at: 1s, disk: { node: B, full: true } }");
        await AdvanceToAsync(1, calls: 1, applied: 0);
        await AdvanceToAsync(1.5, calls: 1, applied: 0);
        _cluster.Gate.SetResult();
        await AdvanceToAsync(1.5, calls: 1, applied: 1);

        Assert.Equal((At(1.5), TimeSpan.FromSeconds(0.5)), (_driver.Applied[0].At, _driver.Applied[0].Lateness));
    }

    [Fact]
    public async Task A_rejected_fault_ends_the_run_at_once()
    {
        _cluster.Status = HttpStatusCode.Conflict;
        Start("{ id: full, at: 0s, disk: { node: B, full: true } }");

        var error = await Assert.ThrowsAsync<RealRunException>(() => WithTimeout(_run));

        Assert.StartsWith("Node B did not inject the fault 'full'.", error.Message, StringComparison.Ordinal);
        Assert.Empty(_driver.Applied);
    }

    [Fact]
    public async Task Keeps_the_applied_faults_after_a_cancellation()
    {
        Start(RestartOfA);
        await AdvanceToAsync(1, calls: 1, applied: 1);
        await AdvanceToAsync(2, calls: 2, applied: 1);

        await _stop.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => WithTimeout(_run));
        Assert.IsType<WorldEvent.NodeCrashed>(Assert.Single(Assert.Single(_driver.Applied).Events).What);
    }

    [Fact]
    public async Task Warms_up_only_the_nodes_that_will_take_a_fault()
    {
        Start("{ id: full, at: 1s, disk: { node: B, full: true } }");

        await _driver.WarmUpAsync(_stop.Token);

        Assert.Equal(["POST b", "DELETE b", "POST b", "DELETE b"], _cluster.Calls);
    }

    private void Start(params string[] faults)
    {
        var client = new NodeFaultClient(new HttpClient(_cluster));
        var timeline = Resolve([.. faults, "{ id: last, at: 9s, crash: { node: C } }"]);
        _driver = new RealFaultDriver(_cluster, timeline, new RealRunClock(_time), client);
        _run = _driver.RunAsync(_stop.Token);
    }

    // The driver has dispatched all due steps once it has set a timer for a later one.
    private async Task AdvanceToAsync(double seconds, int calls, int applied)
    {
        _time.Advance(TimeSpan.FromSeconds(seconds) - _time.GetElapsedTime(0));
        await WaitUntilAsync(
            () => _time.ActiveTimerCount > 0 && _cluster.Calls.Count == calls && _driver.Applied.Count == applied,
            $"{calls} calls have been made and {applied} actions have been applied");
    }

    /// <summary>A cluster and its fault API. Starting a node takes until the gate opens.</summary>
    private sealed class GatedCluster : HttpMessageHandler, IScenarioCluster
    {
        public ConcurrentQueue<string> Calls { get; } = [];

        public TaskCompletionSource Gate { get; } = new();

        public bool IsApiGated { get; set; }

        public HttpStatusCode Status { get; set; } = HttpStatusCode.OK;

        public IReadOnlyList<NodeId> Nodes { get; } = [new("A"), new("B"), new("C")];

        public Task Failure => throw new NotSupportedException();

        public Uri AddressOf(NodeId node) => new($"http://{node}.invalid");

        public bool IsUp(NodeId node) => throw new NotSupportedException();

        public Task CrashAsync(NodeId node, bool loseDisk, CancellationToken cancellationToken) =>
            RecordAsync($"crash {node}{(loseDisk ? " and its disk" : "")}", isGated: false, cancellationToken);

        public Task RestartAsync(NodeId node, CancellationToken cancellationToken) =>
            RecordAsync($"restart {node}", isGated: true, cancellationToken);

        public Task PauseAsync(NodeId node, CancellationToken cancellationToken) =>
            RecordAsync($"pause {node}", isGated: false, cancellationToken);

        public Task ResumeAsync(NodeId node, CancellationToken cancellationToken) =>
            RecordAsync($"resume {node}", isGated: false, cancellationToken);

        public Task JoinAsync(RingMember member, CancellationToken cancellationToken) =>
            RecordAsync($"join {member.Id} with {member.Tokens} tokens", isGated: true, cancellationToken);

        public Task LeaveAsync(NodeId node, CancellationToken cancellationToken) =>
            RecordAsync($"leave {node}", isGated: false, cancellationToken);

        public string DataFolderOf(NodeId node) => throw new NotSupportedException();

        public IReadOnlyList<string> TraceFilesOf(NodeId node) => throw new NotSupportedException();

        public Task StopAsync() => throw new NotSupportedException();

        public ValueTask DisposeAsync() => throw new NotSupportedException();

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            await RecordAsync($"{request.Method} {request.RequestUri!.Host[0]}", IsApiGated, cancellationToken);
            return new HttpResponseMessage(Status);
        }

        private Task RecordAsync(string call, bool isGated, CancellationToken cancellationToken)
        {
            Calls.Enqueue(call);
            return isGated ? Gate.Task.WaitAsync(cancellationToken) : Task.CompletedTask;
        }
    }
}
