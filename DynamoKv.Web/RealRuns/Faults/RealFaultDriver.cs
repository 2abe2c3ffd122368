using System.Collections.Concurrent;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>
/// Carries out a fault timeline on real nodes. Each node has its own queue of work, so that the actions on a node keep
/// their order and a slow action delays no other node.
/// </summary>
internal sealed class RealFaultDriver(
    IScenarioCluster cluster, FaultTimeline timeline, RealRunClock clock, NodeFaultClient? client = null)
{
    private readonly NodeFaultClient _client = client ?? NodeFaultClient.Shared;
    private readonly ConcurrentDictionary<int, AppliedFault> _applied = [];
    private readonly Dictionary<NodeId, Task<Work>> _lastWork = [];
    private readonly Dictionary<NodeId, Task> _lastSlowWork = [];
    private readonly Dictionary<string, Task<Instant>> _lastStepOfFault = new(StringComparer.Ordinal);
    private readonly List<Task> _tasks = [];
    private Task<Work> _lastMembershipChange = Task.FromResult(default(Work));

    /// <summary>The actions that have taken effect, in timeline order. Also valid if the run ends early.</summary>
    public IReadOnlyList<AppliedFault> Applied => [.. _applied.OrderBy(pair => pair.Key).Select(pair => pair.Value)];

    /// <summary>Uses the fault API of each node that will take a fault. Call this method before time zero.</summary>
    public Task WarmUpAsync(CancellationToken cancellationToken) => Task.WhenAll(
        timeline.Steps.SelectMany(step => step.Calls).Select(call => call.Node).Intersect(cluster.Nodes)
            .Select(node => SendAsync(FaultApiCall.CreateWarmUp(node), cancellationToken)));

    /// <summary>Runs the timeline once, and returns when its last action has taken effect.</summary>
    /// <exception cref="RealRunException">An action failed. The remaining actions are abandoned.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            foreach (var (index, step) in timeline.Steps.Index())
            {
                await clock.WaitUntilAsync(step.At, stop.Token);
                Dispatch(index, step, stop);
            }
        }
        finally
        {
            // If an action failed, its exception replaces the cancellation that it caused.
            await Task.WhenAll(_tasks);
        }
    }

    private void Dispatch(int index, FaultStep step, CancellationTokenSource stop)
    {
        if (step.Process is { } process)
        {
            _tasks.Add(RecordAsync(index, step, [Enqueue(process, step, stop)], null));
            return;
        }

        // A fault takes effect without a node that is still restarting, because that node is not serving yet.
        var nodes = step.Calls.Select(call => call.Node).Distinct().ToList();
        var prompt = nodes.Where(node => _lastSlowWork.GetValueOrDefault(node)?.IsCompleted ?? true).ToList();
        var work = nodes.ToDictionary(node => node, node => Enqueue(node, step, stop));
        var name = (step.Action as FaultAction)?.Fault ?? (step.Action as HealAction)?.Fault ?? "";
        var decisive = (prompt.Count > 0 ? prompt : nodes).Select(node => work[node]);
        _lastStepOfFault[name] = RecordAsync(index, step, decisive, _lastStepOfFault.GetValueOrDefault(name));
        _tasks.Add(_lastStepOfFault[name]);
    }

    private Task<Work> Enqueue(NodeId node, FaultStep step, CancellationTokenSource stop)
    {
        var isMembershipChange = step.Action is JoinAction or LeaveAction;
        Task<Work>?[] earlier = [_lastWork.GetValueOrDefault(node), isMembershipChange ? _lastMembershipChange : null];
        var work = _lastWork[node] = PerformAsync(node, step, [.. earlier.OfType<Task<Work>>()], stop);
        _lastMembershipChange = isMembershipChange ? work : _lastMembershipChange;
        if (step.IsStart)
        {
            _lastSlowWork[node] = work;
        }

        _tasks.Add(work);
        return work;
    }

    private async Task<Work> PerformAsync(
        NodeId node, FaultStep step, Task<Work>[] earlier, CancellationTokenSource stop)
    {
        try
        {
            // Starting a process blocks its thread, which must not be the thread that dispatches the other steps.
            var done = await Task.WhenAll(earlier).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            var due = done.Select(work => work.BusyUntil).Append(step.At).Max();
            stop.Token.ThrowIfCancellationRequested();
            var startedAt = clock.Now;
            await SendAsync(step.CallsBefore, stop.Token);
            await ChangeProcessAsync(step.Action, stop.Token);
            var changedAt = clock.Now;
            await SendAsync(step.Calls.Where(call => call.Node == node), stop.Token);
            var endedAt = clock.Now;
            var at = step.Process is null ? endedAt : changedAt;
            return new Work(startedAt, at, (step.IsSlow ? startedAt : at) - due, step.IsSlow ? endedAt : due);
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            await stop.CancelAsync();
            throw;
        }
    }

    private Task ChangeProcessAsync(ScenarioAction? action, CancellationToken cancellationToken) => action switch
    {
        CrashAction crash => cluster.CrashAsync(crash.Node, crash.Loss == CrashLoss.Disk, cancellationToken),
        RestartAction restart => cluster.RestartAsync(restart.Node, cancellationToken),
        PauseAction pause => cluster.PauseAsync(pause.Node, cancellationToken),
        ResumeAction resume => cluster.ResumeAsync(resume.Node, cancellationToken),
        JoinAction join => cluster.JoinAsync(new RingMember(join.Node, join.Tokens, join.Rack), cancellationToken),
        LeaveAction leave => cluster.LeaveAsync(leave.Node, cancellationToken),
        _ => Task.CompletedTask,
    };

    private async Task SendAsync(IEnumerable<FaultApiCall> calls, CancellationToken cancellationToken)
    {
        foreach (var call in calls)
        {
            await _client.SendAsync(cluster.AddressOf(call.Node), call, cancellationToken);
        }
    }

    // The previous step of the same fault may involve other nodes, but a heal must never be logged before it.
    private async Task<Instant> RecordAsync(
        int index, FaultStep step, IEnumerable<Task<Work>> decisive, Task<Instant>? previous)
    {
        // Without any work, the step is a client cut or affects only nodes that are down, so it is exactly on time.
        var work = (await Task.WhenAll(decisive)).DefaultIfEmpty(new Work(step.At, step.At, default, default)).ToList();
        var at = work.Select(one => one.At).Append(previous is null ? step.At : await previous).Max();
        var startedAt = work.Min(one => one.StartedAt);

        // A node's own events follow its restart or resume in the log, and precede its crash or pause.
        var loggedAt = step.IsStart || step.Action is ResumeAction ? startedAt : at;
        var events = step.Events.Select(entry => entry with { At = loggedAt });
        _applied[index] = new AppliedFault(step.At, startedAt, at, [.. events])
        {
            Lateness = work.Max(one => one.Lateness),
        };
        return at;
    }

    /// <summary>The timing of one step on one node.</summary>
    /// <param name="BusyUntil">The earliest time at which the node's next work can be expected to start.</param>
    private readonly record struct Work(Instant StartedAt, Instant At, TimeSpan Lateness, Instant BusyUntil);
}
