// Who takes what waits: the reader of the queue, or a helper while the reader sleeps. Never both, and never nobody.
using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.HostBench;

namespace DynamoKv.Tests.Hosting;

public sealed class HelperTurnTests
{
    private readonly InputQueue _queue;
    private int _calls;

    public HelperTurnTests()
    {
        _queue = new InputQueue(maxWork: 10, maxMessages: 1_000, long.MaxValue, TimeProvider.System, () => _calls++);
        _queue.Open();
    }

    [Fact]
    public void A_reader_who_is_awake_gets_no_help()
    {
        Ping();

        Assert.Equal((0, false), (_calls, _queue.TryBeginHelp()));
    }

    [Fact]
    public async Task One_helper_is_called_for_all_that_comes_before_it_and_the_rest_wakes_the_reader()
    {
        var woken = await AsleepAsync();
        Ping();
        Ping();

        Assert.True(_queue.TryBeginHelp());
        Assert.Equal(2, _queue.Take(new QueuedInput[10]));
        Ping();
        Assert.False(_queue.TryBeginHelp());
        _queue.EndHelp();

        await Soon(woken);
        Assert.Equal((1, 1), (_calls, _queue.Count));
    }

    [Fact]
    public async Task An_alarm_does_not_wait_for_a_helper_who_is_late()
    {
        var woken = await AsleepAsync();
        Ping();

        _queue.Wake();

        await Soon(woken);
        Assert.Equal((1, false), (_calls, _queue.TryBeginHelp()));
    }

    [Fact]
    public async Task No_helper_follows_one_who_has_woken_the_reader()
    {
        var woken = await AsleepAsync();
        Ping();
        Assert.True(_queue.TryBeginHelp());
        _queue.Take(new QueuedInput[10]);

        _queue.Wake();
        _queue.EndHelp();
        Ping();

        await Soon(woken);
        Assert.Equal(1, _calls);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task A_look_or_a_long_frame_wakes_the_reader(bool isLook, bool isHelperCalled)
    {
        var woken = await AsleepAsync();
        if (isHelperCalled)
        {
            Ping();
        }

        Assert.True(isLook ? _queue.TryAdd(new PendingLook<int>(_ => 0)) : _queue.TryAdd(Two, new Together(500)));

        await Soon(woken);
        Assert.Equal((isHelperCalled ? 1 : 0, false), (_calls, _queue.TryBeginHelp()));
    }

    private void Ping() => Assert.True(_queue.TryAdd(Two, new Message.Ping()));

    /// <summary>Lets a reader fall asleep; what it gives ends when the reader wakes.</summary>
    private async Task<Task> AsleepAsync()
    {
        var woken = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var reader = new Thread(() =>
        {
            _queue.Sleep();
            woken.SetResult();
        });
        reader.IsBackground = true;
        reader.Start();
        await UntilAsync(() => reader.ThreadState.HasFlag(ThreadState.WaitSleepJoin), "the reader sleeps");
        return woken.Task;
    }
}
