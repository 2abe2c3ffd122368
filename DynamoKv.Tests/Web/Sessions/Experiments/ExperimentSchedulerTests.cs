// Tests queuing, running, canceling and resuming experiments.
using System.Collections.Concurrent;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Sessions.Experiments;
using Microsoft.Extensions.Logging.Abstractions;

namespace DynamoKv.Tests.Sessions.Experiments;

public sealed class ExperimentSchedulerTests : IDisposable
{
    private readonly ArchiveDatabase _archive = ArchiveDatabase.InMemory();
    private readonly ExperimentStore _store;
    private readonly ExperimentScheduler _scheduler;

    public ExperimentSchedulerTests()
    {
        _store = new ExperimentStore(_archive);
        _scheduler = new ExperimentScheduler(_store, TimeProvider.System);
    }

    public void Dispose()
    {
        _scheduler.Dispose();
        _archive.Dispose();
    }

    [Slow]
    [Fact]
    public async Task Restart_after_a_crash_runs_only_the_unfinished_parts_of_an_experiment()
    {
        var id = _scheduler.Enqueue("availability-tails", ExperimentKind.Published, "Quick");
        var (experiment, first) = (_scheduler.GetExperiment(_scheduler.Find(id)!)!, _scheduler.TakeNext()!);
        Assert.Equal(ExperimentState.Running, _scheduler.Find(id)!.State);
        // Simulate a process crash after the first part.
        _store.AddPart(id, 0, experiment.Run(experiment.Parts[0], TestContext.Current.CancellationToken));

        using var next = new ExperimentScheduler(_store, TimeProvider.System);
        var taken = next.TakeNext()!;
        Assert.Equal((first.Id, 1), (taken.Id, taken.Done));
        var changeCount = 0;
        next.Changed += () => Interlocked.Increment(ref changeCount);
        await next.RunAsync(taken, 2, TestContext.Current.CancellationToken);

        var done = next.Find(id)!;
        Assert.Equal((ExperimentState.Done, 4), (done.State, done.Done));
        Assert.Equal(4, next.BuildReport(done)!.Done);
        Assert.True(changeCount > 0);
        Assert.Null(next.TakeNext());
    }

    [Fact]
    public void Results_include_the_runs_of_older_versions_and_cells_without_runs()
    {
        const string Text = "dynamokv: 1\nname: old\nuntil: 1s\nrepeat: 2\nsweep: { cluster.quorum.w: [1, 2] }";
        var stored = _scheduler.Find(_scheduler.Enqueue("old", ExperimentKind.Scenario, Text))!;
        var experiment = _scheduler.GetExperiment(stored)!;
        var run = SweepRun.FromLine(experiment.Run(experiment.Parts[1], TestContext.Current.CancellationToken));
        _store.AddPart(stored.Id, 1, (run with { Timeline = null, Waits = null, Quantiles = null }).ToLine());

        var results = _scheduler.GetResults(stored)!;

        Assert.Equal([[43UL], []], results.Cells.Select(cell => cell.Runs.Select(one => one.Seed)));
        Assert.All(results.Reports, report => Assert.Empty(report.Timeline.Intervals));
        var published = _scheduler.Enqueue("ring-shares", ExperimentKind.Published, "Quick");
        Assert.Null(_scheduler.GetResults(_scheduler.Find(published)!));
    }

    [Slow]
    [Fact]
    public async Task Canceled_experiment_can_be_resumed()
    {
        var id = _scheduler.Enqueue("ring-shares", ExperimentKind.Published, "Quick");
        var taken = _scheduler.TakeNext()!;
        var isCancelled = false;
        _scheduler.Changed += () =>
        {
            if (!isCancelled && _scheduler.Find(id) is { Done: > 0 })
            {
                isCancelled = true;
                _scheduler.Cancel(id);
            }
        };
        await _scheduler.RunAsync(taken, 1, TestContext.Current.CancellationToken);

        var cancelled = _scheduler.Find(id)!;
        Assert.Equal(ExperimentState.Cancelled, cancelled.State);
        Assert.InRange(cancelled.Done, 1, cancelled.Parts - 1);

        _scheduler.Resume(id);
        using var next = new ExperimentScheduler(_store, TimeProvider.System);
        await next.RunAsync(next.TakeNext()!, 1, TestContext.Current.CancellationToken);
        Assert.Equal(ExperimentState.Done, _scheduler.Find(id)!.State);
    }

    [Theory]
    [InlineData("there-is-none", ExperimentKind.Published, "Quick")]
    [InlineData("figure-3", ExperimentKind.Published, "Huge")]
    [InlineData("x", ExperimentKind.Scenario, "dynamokv: 1")]
    public void Rejects_an_unknown_or_invalid_experiment(string name, ExperimentKind kind, string definition) =>
        Assert.Throws<ExperimentRefusedException>(() => _scheduler.Enqueue(name, kind, definition));

    [Fact]
    public async Task Stored_experiment_unknown_to_this_version_fails_with_a_message()
    {
        var id = _store.Add("of-another-version", ExperimentKind.Published, "Quick", 1, 1);
        await _scheduler.RunAsync(_scheduler.TakeNext()!, 1, TestContext.Current.CancellationToken);

        Assert.Equal((ExperimentState.Failed, true), (_scheduler.Find(id)!.State, _scheduler.Find(id)!.Message!.Length > 0));
    }

    [Fact]
    [Limit("DynamoKv:Limits:MaxWaitingExperiments")]
    [Limit("DynamoKv:Limits:MaxKeptExperiments")]
    [Limit("DynamoKv:Limits:MaxExperimentParts")]
    public async Task Scheduler_evicts_the_oldest_finished_experiment_at_its_limit()
    {
        using var small = new ExperimentScheduler(_store, TimeProvider.System, new ExperimentLimits { MaxWaiting = 2, MaxKept = 1, MaxParts = 3 });
        Assert.Contains(
            "limit is 3.",
            Assert.Throws<ExperimentRefusedException>(
                () => small.Enqueue("availability-tails", ExperimentKind.Published, "Quick")).Message,
            StringComparison.Ordinal);
        var first = small.Enqueue("figure-3", ExperimentKind.Published, "Quick");
        small.Enqueue("figure-3", ExperimentKind.Published, "Quick");
        Assert.True(Assert.Throws<ExperimentRefusedException>(() => small.Enqueue("figure-3", ExperimentKind.Published, "Quick")).IsRetryable);

        while (small.TakeNext() is { } next)
        {
            await small.RunAsync(next, 1, TestContext.Current.CancellationToken);
        }

        small.Enqueue("figure-3", ExperimentKind.Published, "Quick");

        Assert.Null(small.Find(first));
        Assert.Equal(2, small.GetAll().Count);
    }

    [Slow]
    [Fact]
    public async Task Only_one_server_per_data_folder_runs_experiments()
    {
        using var folder = new TemporaryFolder();
        using var one = new ExperimentTestServer(folder.Path);
        using var other = new ExperimentTestServer(folder.Path);
        await one.StartAsync();
        await one.WaitUntilAsync(_ => IsExperimentLockHeld(folder.Path));
        await other.StartAsync();
        await other.WaitUntilAsync(scheduler => scheduler.IsRunByAnotherServer);

        var id = other.Scheduler.Enqueue("figure-3", ExperimentKind.Published, "Quick");
        await other.WaitUntilAsync(scheduler => scheduler.Find(id)!.State == ExperimentState.Done);
        Assert.False(one.Scheduler.IsRunByAnotherServer);
        Assert.Equal((1, 0), (one.GetLocalRunCount(id), other.GetLocalRunCount(id)));

        await one.StopAsync();
        await other.WaitUntilAsync(scheduler => !scheduler.IsRunByAnotherServer);
        var next = other.Scheduler.Enqueue("figure-3", ExperimentKind.Published, "Quick");
        await other.WaitUntilAsync(scheduler => scheduler.Find(next)!.State == ExperimentState.Done);
        Assert.Equal(1, other.GetLocalRunCount(next));
    }

    // If the lock is free, this method acquires it and releases it immediately.
    private static bool IsExperimentLockHeld(string folder)
    {
        using var experimentLock = ExperimentRunnerLock.TryAcquire(Path.Combine(folder, ArchiveDatabase.FileName));
        return experimentLock is null;
    }

    // A minimal server that contains only the experiment scheduler and its worker.
    private sealed class ExperimentTestServer : IDisposable
    {
        private readonly ConcurrentDictionary<long, int> _localRunCounts = [];
        private readonly ExperimentWorker _worker;

        public ExperimentTestServer(string folder)
        {
            Archive = ArchiveDatabase.Open(folder);
            Scheduler = new ExperimentScheduler(new ExperimentStore(Archive), TimeProvider.System);
            Scheduler.Changed += () =>
            {
                foreach (var one in Scheduler.GetAll().Where(one => Scheduler.GetProgress(one.Id) is not null))
                {
                    _localRunCounts[one.Id] = 1;
                }
            };
            _worker = new ExperimentWorker(Scheduler, Archive, NullLogger<ExperimentWorker>.Instance);
        }

        public ArchiveDatabase Archive { get; }

        public ExperimentScheduler Scheduler { get; }

        /// <summary>Returns 1 if this server ran the experiment, otherwise 0.</summary>
        public int GetLocalRunCount(long id) => _localRunCounts.GetValueOrDefault(id);

        public Task StartAsync() => _worker.StartAsync(TestContext.Current.CancellationToken);

        public Task StopAsync() => _worker.StopAsync(TestContext.Current.CancellationToken);

        public async Task WaitUntilAsync(Func<ExperimentScheduler, bool> condition)
        {
            using var limit = new CancellationTokenSource(Eventually.Timeout);
            while (!condition(Scheduler))
            {
                limit.Token.ThrowIfCancellationRequested();
                await Task.Yield();
            }
        }

        public void Dispose()
        {
            _worker.StopAsync(CancellationToken.None).GetAwaiter().GetResult();
            _worker.Dispose();
            Scheduler.Dispose();
            Archive.Dispose();
        }
    }
}
