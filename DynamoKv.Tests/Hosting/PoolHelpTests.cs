// A batch that the thread pool takes for a host is a batch like any other.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Storage;
using static DynamoKv.Tests.Hosting.HostBench;

namespace DynamoKv.Tests.Hosting;

public sealed class PoolHelpTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly DiskLever _lever = new();
    private readonly InProcessNetwork _network = new();
    private readonly SetTime _time = new(); // it stands: no alarm wakes the node's own thread

    public PoolHelpTests()
    {
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(2, workers), ports); // a pool of one does not help
    }

    private static bool IsOnPool => Thread.CurrentThread.IsThreadPoolThread;

    public void Dispose()
    {
        _lever.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_commit_that_fails_there_ends_the_life_and_nothing_of_it_is_kept()
    {
        using var stores = new WatchedStores(new SqliteStoreFactory(_folder.Path), _lever);
        using var host = Host(stores, options: Founded(One) with { FirstRetry = TimeSpan.Zero }, time: _time);
        await Soon(host.StartAsync(_network.Join(host)));
        await Soon(host.PutAsync("cart", "milk"));
        var (failures, tries, failed) = (1, 0, default(Exception));
        _lever.FailWith(() => IsOnPool && failures-- > 0 ? new StoreFailedException("The disk is gone.") : null);

        await UntilAsync(async () => (failed = await Record.ExceptionAsync(() => Soon(host.PutAsync($"try-{++tries}", "bread")))) is not null, "the pool commits");

        Assert.EndsWith("unknown: The disk is gone.", Assert.IsType<NodeStoppedException>(failed).Message, StringComparison.Ordinal);
        await UntilAsync(() => host.Figures.Lives == 2 && host.Trouble is null, "the node works again");
        Assert.Equal(["milk"], await host.ValuesAsync("cart"));
        Assert.Empty(await host.ValuesAsync($"try-{tries}"));
        await Soon(host.StopAsync());
    }

    [Fact]
    public async Task A_timer_that_is_set_there_comes()
    {
        var patience = TimeSpan.FromMilliseconds(1); // over before any timer that the node has
        var calm = new NodeOptions { Quorum = new Quorum(2, 2, 2), Gossip = new GossipOptions { Every = TimeSpan.FromMinutes(1) }, RequestTimeout = patience };
        using var stores = new MemoryStoreFactory();
        using var host = Host(stores, calm, Founded(One, Two), time: _time);
        var sent = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        _network.Catches = message => message is Message.ReplicaPut && sent.TrySetResult(IsOnPool);
        await Soon(host.StartAsync(_network.Join(host)));
        var own = await Soon(host.LookAsync(_ => Thread.CurrentThread, CancellationToken.None));
        await UntilAsync(() => own.ThreadState.HasFlag(ThreadState.WaitSleepJoin), "the node's own thread sleeps");

        var put = host.PutAsync("cart", "milk");
        Assert.True(await Soon(sent.Task), "The pool did not help.");
        _time.Pass(patience);

        Assert.IsType<ClientResponse.TimedOut>(await Soon(put));
        await Soon(host.StopAsync());
    }

    [Fact]
    public async Task Helpers_and_the_nodes_own_thread_never_work_at_once_and_leave_nothing_waiting()
    {
        using var stores = new WatchedStores(new MemoryStoreFactory(), _lever);
        using var host = Host(stores, time: _time);
        var working = 0;
        _lever.FailWith(() =>
        {
            var isAlone = Interlocked.Increment(ref working) == 1;
            Thread.SpinWait(100);
            Interlocked.Decrement(ref working);
            return isAlone ? null : new StoreFailedException("Two commit at once.");
        });
        await Soon(host.StartAsync(_network.Join(host)));

        await Task.WhenAll(Enumerable.Range(0, 3).Select(client => Task.Run(async () =>
        {
            for (var number = 0; number < 500; number++)
            {
                Assert.IsType<ClientResponse.Written>(await Soon(host.PutAsync($"{client}-{number}", "milk")));
                await Soon(client == 0 ? host.LookAsync(_ => 0, CancellationToken.None) : Task.CompletedTask);
            }
        })));

        Assert.Equal(1_500, await Soon(host.LookAsync(node => node.Disk.Statistics.Keys, CancellationToken.None)));
        await Soon(host.StopAsync());
    }
}
