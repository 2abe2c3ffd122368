// Tests that forking a long run does not block the original run.
using System.Runtime.CompilerServices;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Simulation;

/// <summary>
/// Disables parallel test execution, because a forced garbage collection pauses the whole process for seconds.
/// </summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class ForcedGcTestCollection
{
    public const string Name = "garbage is collected by force";
}

[Collection(ForcedGcTestCollection.Name)]
public sealed class RunForkTests : IDisposable
{
    private readonly SessionTestHarness _harness = new();

    public RunForkTests() => _harness.Controls.AdvanceTo(Instant.After(TimeSpan.FromMinutes(20)));

    public void Dispose() => _harness.Dispose();

    [Slow]
    [Fact]
    public void Parent_run_serves_reads_while_a_fork_replays_its_history()
    {
        var (progressValues, served) = (new List<double>(), 0);

        var fork = _harness.Main.Fork(_harness.Main.LastEvent, new ReplayMonitor(OnProgress, CancellationToken.None));

        Assert.NotEmpty(progressValues);
        Assert.Equal(progressValues.Order(), progressValues);
        Assert.Equal(progressValues.Count, served);
        Assert.Equal(_harness.Main.SnapshotAt(fork.LastEvent).Nodes.Keys, fork.Current.Head.Nodes.Keys);

        void OnProgress(double progress)
        {
            progressValues.Add(progress);
            served += CanReadLogConcurrently() ? 1 : 0;
        }
    }

    // Reading the log takes the run's lock, so read on a thread other than the forking thread.
    private bool CanReadLogConcurrently() => Task.Run(() => _harness.Main.ReadLog(1, 1).Count).Wait(Eventually.Timeout);

    [Slow]
    [Fact]
    public async Task Fork_replay_yields_so_that_a_single_threaded_page_can_render()
    {
        var thread = new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;
        using var run = new SimulationRun(DemoScenario.Create(), new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromMinutes(5)));
        var copy = run.CopyAt(run.Log.Count);

        var copyTask = RunOnUiThread(() => RunReplayer.ReplayAsync(copy, new MemoryStoreFactory(), monitor: null, new TimeSlicer(TimeSpan.Zero))).Unwrap();
        var renderedFirst = await RunOnUiThread(() => !copyTask.IsCompleted);

        Assert.True(renderedFirst);
        using var made = await copyTask;
        Assert.Equal(run.LogHash(), made.LogHash());

        Task<T> RunOnUiThread<T>(Func<T> action) => Task.Factory.StartNew(action, TestContext.Current.CancellationToken, TaskCreationOptions.None, thread);
    }

    [Slow]
    [Fact]
    public void Fork_shares_earlier_snapshots_with_its_parent_instead_of_copying_them()
    {
        var half = _harness.Main.LastEvent / 2;
        var fork = _harness.Main.Fork(half);

        var (known, own) = (_harness.Main.ReadLog(1, (int)half), fork.ReadLog(1, (int)half));
        Assert.Equal(known.Select(LogLine.Format), own.Select(LogLine.Format));
        Assert.Same(_harness.Main.SnapshotAt(1_000), fork.SnapshotAt(1_000));
    }

    [Fact]
    public async Task Fork_uses_the_quorum_that_was_active_at_the_fork_point()
    {
        var quorum = new Quorum(5, 3, 3);
        await ExecuteCommandAsync(new NodeCommand.StageQuorum(default, quorum));
        await ExecuteCommandAsync(new NodeCommand.CommitPlan(default));
        _harness.Controls.AdvanceTo(_harness.Main.Current.Playback.Now + TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
        Assert.Equal(quorum, _harness.Main.Options.Quorum);

        Assert.Equal(quorum, _harness.Main.Fork(_harness.Main.LastEvent).Options.Quorum);
        Assert.Equal(new Quorum(3, 2, 2), _harness.Main.Fork(_harness.Main.LastEvent / 2).Options.Quorum);
    }

    private async Task ExecuteCommandAsync(NodeCommand command)
    {
        var answer = _harness.Main.SendCommandAsync(SessionTestHarness.NodeA, command, TestContext.Current.CancellationToken);
        _harness.Controls.AdvanceTo(_harness.Main.Current.Playback.Now + TimeSpan.FromSeconds(1));
        await SessionTestHarness.WithTimeout(answer);
    }

    [Slow]
    [Fact]
    public void Canceled_fork_does_not_register_a_run()
    {
        using var stop = new CancellationTokenSource();

        Assert.ThrowsAny<OperationCanceledException>(() => _harness.Main.Fork(_harness.Main.LastEvent, new ReplayMonitor(_ => stop.Cancel(), stop.Token)));

        Assert.Equal([_harness.Main], _harness.Runs.All);
    }

    [Slow]
    [Fact]
    public void Closed_run_is_garbage_collected_while_its_fork_is_still_open()
    {
        var (closed, fork) = CreateForkAndCloseParent();

        GC.Collect();

        Assert.False(closed.IsAlive);
        Assert.Contains(fork, _harness.Runs.All);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private (WeakReference Closed, IClusterSession Fork) CreateForkAndCloseParent()
    {
        var run = _harness.Runs.Create(seed: 3);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(10)));
        var fork = run.Fork(run.LastEvent, new ReplayMonitor(_ => { }, CancellationToken.None));
        _harness.Runs.Close(run.Name);
        return (new WeakReference(run), fork);
    }
}
