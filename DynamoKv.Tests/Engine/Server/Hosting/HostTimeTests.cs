// Tests that timeouts, timers and operation numbers stay correct when the wall clock changes.
using System.Collections.Concurrent;
using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Engine.Hosting.EventLoop;
using DynamoKv.Engine.Hosting.Requests;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class HostTimeTests
{
    private readonly AdjustableTimeProvider _time = new();

    [Fact]
    public void Host_clock_starts_at_wall_clock_time_and_advances_with_it()
    {
        var clock = new HostClock(_time);
        _time.Advance(TimeSpan.FromSeconds(5));

        Assert.Equal(AdjustableTimeProvider.StartTime + TimeSpan.FromSeconds(5), ToWallClockTime(clock.Read()));
        Assert.Equal(TimeSpan.FromSeconds(5), clock.Elapsed);
    }

    [Theory]
    [InlineData(3_600)]
    [InlineData(-3_600)]
    public void Wall_time_follows_a_jump_and_its_correction_while_monotonic_time_does_not(int seconds)
    {
        var clock = new HostClock(_time);
        var start = clock.Read();
        foreach (var offset in new[] { seconds, 0 })
        {
            _time.SetWallClockOffset(TimeSpan.FromSeconds(offset));
            _time.Advance(TimeSpan.FromSeconds(1));
            clock.Read();
            Assert.Equal(_time.GetUtcNow(), ToWallClockTime(clock.WallTime));
        }

        Assert.Equal(TimeSpan.FromSeconds(2), clock.Now - start);
    }

    [Fact]
    public void Wall_time_stands_still_after_a_small_backward_step()
    {
        var clock = new HostClock(_time);
        _time.SetWallClockOffset(TimeSpan.FromMilliseconds(-500));
        clock.Read();
        Assert.Equal(AdjustableTimeProvider.StartTime, ToWallClockTime(clock.WallTime));

        _time.Advance(TimeSpan.FromMilliseconds(600));
        clock.Read();
        Assert.Equal(_time.GetUtcNow(), ToWallClockTime(clock.WallTime));
    }

    [Theory]
    [InlineData(7_200)]
    [InlineData(-7_200)]
    public async Task Wall_clock_jump_does_not_shorten_or_extend_a_request_timeout(int seconds)
    {
        using var stores = new MemoryStoreFactory();
        using var host = CreateHost(stores, ShortTimeoutOptions with { Handoff = null }, WithFounders(Node1, Node2, Node3), time: _time);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        var put = host.PutAsync("cart", "milk"); // The other replicas never respond.
        await WithTimeout(host.LookAsync(node => node.Snapshot().Self, CancellationToken.None)); // The put has started.
        _time.SetWallClockOffset(TimeSpan.FromSeconds(seconds));
        _time.Advance(TimeSpan.FromMilliseconds(900));
        await WithTimeout(host.LookAsync(node => node.Snapshot().Self, CancellationToken.None));
        Assert.False(put.IsCompleted);

        await WaitUntilAsync(
            () =>
            {
                _time.Advance(TimeSpan.FromMilliseconds(50));
                return put.IsCompleted;
            },
            "the request has timed out");
        Assert.IsType<ClientResponse.TimedOut>(await put);
        await WithTimeout(host.StopAsync());
    }

    [Theory]
    [InlineData(999, false, typeof(ClientResponse.Written))]
    [InlineData(1_001, false, typeof(ClientResponse.TimedOut))]
    [InlineData(1_001, true, typeof(ClientResponse.Written))] // It may have waited in its socket during the commit.
    public async Task A_slow_commit_does_not_time_out_an_acknowledgement_that_arrived_in_time(
        int milliseconds, bool isFromLink, Type outcome)
    {
        using var faults = new StoreFaultInjector();
        using var stores = new FaultInjectingStoreFactory(new MemoryStoreFactory(), faults);
        using var host = CreateHost(stores, ShortTimeoutOptions with { Handoff = null }, WithFounders(Node1, Node2, Node3), time: _time);
        var network = new InProcessNetwork();
        await WithTimeout(host.StartAsync(network.Connect(host)));
        var operation = default(OperationId);
        var put = host.SubmitAsync(
            id => new ClientRequest.Put(operation = id, Key.Of("cart"), RequestOptions.None, WriteContent.None, null, false), CancellationToken.None);

        // The replica writes leave before the commit, but an inspection runs after it.
        await WithTimeout(host.LookAsync(node => node.Snapshot().Self, CancellationToken.None));
        faults.BlockCommits();
        var blocked = host.PutAsync("list", "tea");
        await faults.WaitForBlockedCommitAsync();

        _time.Advance(TimeSpan.FromMilliseconds(milliseconds));
        var acknowledged = new Message.ReplicaPutAcknowledged(operation);
        Assert.True(isFromLink
            ? host.Receive(Node2, new MessageListFrame(acknowledged)) == 0
            : host.TryReceive(Node2, acknowledged));
        _time.Advance(TimeSpan.FromSeconds(5));
        faults.UnblockCommits();

        Assert.IsType(outcome, await WithTimeout(put));
        Assert.IsType<ClientResponse.TimedOut>(await WithTimeout(blocked));
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task Forwards_requests_between_nodes_whose_clocks_are_years_apart()
    {
        using var stores = new MemoryStoreFactory();
        var network = new InProcessNetwork();
        using var first = CreateHost(stores, SingleNodeOptions, WithFounders(Node1, Node2), Node1, _time);
        using var second = CreateHost(stores, SingleNodeOptions, WithFounders(Node1, Node2), Node2);
        await WithTimeout(first.StartAsync(network.Connect(first)));
        await WithTimeout(second.StartAsync(network.Connect(second)));
        for (var number = 0; number < 20; number++)
        {
            Assert.IsType<ClientResponse.Written>(await WithTimeout(first.PutAsync($"first-{number}", "1")));
            Assert.IsType<ClientResponse.Written>(await WithTimeout(second.PutAsync($"second-{number}", "1")));
        }

        Assert.True(network.CountSentBy(Node1) > 5 && network.CountSentBy(Node2) > 5, "Nothing was forwarded.");
        await WithTimeout(first.StopAsync());
        await WithTimeout(second.StopAsync());
    }

    [Fact]
    public void Forwarded_request_keeps_its_age_on_the_receiving_node()
    {
        var put = new ClientRequest.Get(new OperationId(Node1, 1), Key.Of("cart"), RequestOptions.None);
        var sent = new Message.ForwardedRequest(put.Operation, put, new Instant(1_000));
        var arrived = RequestAgeConverter.ToLocalTime(RequestAgeConverter.ToRelativeAge(sent, new Instant(1_400)), new Instant(9_000_000));

        Assert.Equal(new Instant(9_000_000 - 400), ((Message.ForwardedRequest)arrived).EnteredAt);
        var batch = RequestAgeConverter.ToRelativeAge(new Message.ForwardedBatch(put.Operation, [put], sent.EnteredAt), new Instant(1_400));
        Assert.Equal(arrived, Assert.Single(((Message.ForwardedBatch)RequestAgeConverter.ToLocalTime(batch, new Instant(9_000_000))).Unpack()));
        Assert.Equal(new Message.Ping(), RequestAgeConverter.ToRelativeAge(new Message.Ping(), new Instant(1_400)));
    }

    [Fact]
    public void Operation_numbers_are_not_reused_after_the_wall_clock_moves_back()
    {
        using var stores = new MemoryStoreFactory();
        var allocated = new List<long>();
        foreach (var now in new[] { 5_000_000_000L, 1_000, 6_000_000_000 })
        {
            using var store = stores.Open(Node1);
            var numbers = new OperationNumberAllocator();
            numbers.Initialize(store, new Instant(now));
            store.Commit();
            allocated.AddRange(Enumerable.Range(0, 1_000).Select(_ => numbers.Next()));
        }

        Assert.Equal(allocated.Order(), allocated);
        Assert.Equal(3_000, allocated.Distinct().Count());
    }

    [Fact]
    public void Operation_numbers_are_not_reused_after_a_restart()
    {
        using var stores = new MemoryStoreFactory();
        var numbers = new OperationNumberAllocator();
        long last = 0;
        using (var store = stores.Open(Node1))
        {
            numbers.Initialize(store, new Instant(1));
            for (var batch = 0; batch < 200; batch++)
            {
                numbers.ReserveAhead(store);
                store.Commit();
                for (var number = 0; number < 200_000; number++)
                {
                    last = numbers.Next();
                }
            }
        }

        using var reopened = stores.Open(Node1);
        var next = new OperationNumberAllocator();
        next.Initialize(reopened, new Instant(1));
        Assert.True(next.Next() > last, "An operation number was reused after the restart.");
    }

    [Fact]
    public void Timers_due_at_the_same_time_fire_in_insertion_order()
    {
        var timers = new TimerQueue();
        var scheduledTimers = Enumerable.Range(0, 20).Select(number => (NodeTimer)new NodeTimer.OperationTimeout(new OperationId(Node1, number))).ToList();
        scheduledTimers.Insert(7, new NodeTimer.ForwardTimeout(new OperationId(Node1, 20), new NodeId("other")));
        timers.Add(TimeSpan.Zero, TimeSpan.FromSeconds(2), new NodeTimer.ProbeSuspects());
        scheduledTimers.ForEach(timer => timers.Add(TimeSpan.Zero, TimeSpan.FromSeconds(1), timer));

        Assert.Null(timers.DequeueIfDue(TimeSpan.FromMilliseconds(999)));
        Assert.Equal(scheduledTimers, scheduledTimers.Select(_ => timers.DequeueIfDue(TimeSpan.FromSeconds(1))));
        Assert.Equal((TimeSpan.FromSeconds(2), 1), (timers.NextDueAt!.Value, timers.Count));
    }

    [Fact]
    public void Timers_with_mixed_delays_fire_in_due_order()
    {
        var random = new DeterministicRandom(7);
        var timers = new TimerQueue();
        var expected = new PriorityQueue<NodeTimer, (TimeSpan At, int Number)>();
        var now = TimeSpan.Zero;
        for (var number = 0; number < 20_000; number++)
        {
            // Most timers share a few delays, which fills the per-delay queues. The rest use more distinct delays than
            // there are queues.
            var delay = TimeSpan.FromMilliseconds(random.NextInt32(3) > 0 ? 500 * (1 + random.NextInt32(4)) : random.NextInt32(3_000));
            var timer = new NodeTimer.OperationTimeout(new OperationId(Node1, number));
            timers.Add(now, delay, timer);
            expected.Enqueue(timer, (now + delay, number));
            now += TimeSpan.FromMilliseconds(random.NextInt32(20));
            while (expected.TryPeek(out var next, out var due) && due.At <= now)
            {
                Assert.Equal(due.At, timers.NextDueAt);
                Assert.Equal(next, timers.DequeueIfDue(now));
                expected.Dequeue();
            }

            Assert.Null(timers.DequeueIfDue(now));
            Assert.Equal(expected.Count, timers.Count);
        }
    }

    [Fact]
    public async Task Host_sleeps_for_whole_milliseconds_to_avoid_repeated_wakeups()
    {
        var time = new RecordingTimeProvider();
        using var stores = new MemoryStoreFactory();
        using var host = CreateHost(stores, time: time);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        for (var number = 0; number < 100; number++)
        {
            await WithTimeout(host.PutAsync($"cup-{number}", "tea")); // Each put starts its own timer.
            await WaitUntilAsync(() => time.IsTimerSet, "the host has gone idle and set its wakeup timer");
            time.Advance(TimeSpan.FromMicroseconds(7_300));
        }

        await WithTimeout(host.StopAsync());
        Assert.True(time.DueTimes.Count > 10, "The node set too few wakeup timers.");
        // .NET timers have a resolution of 1 ms.
        Assert.All(time.DueTimes, due => Assert.Equal(Math.Max(1, Math.Truncate(due.TotalMilliseconds)), due.TotalMilliseconds));
    }

    private static DateTimeOffset ToWallClockTime(Instant instant) => DateTimeOffset.UnixEpoch + instant.SinceStart;

    /// <summary>A time provider that records every due time that its timers are set to.</summary>
    private sealed class RecordingTimeProvider : TimeProvider
    {
        private readonly ManualTimeProvider _time = new();

        public ConcurrentQueue<TimeSpan> DueTimes { get; } = [];

        public bool IsTimerSet => _time.ActiveTimerCount > 0;

        public override long TimestampFrequency => _time.TimestampFrequency;

        public override long GetTimestamp() => _time.GetTimestamp();

        public override DateTimeOffset GetUtcNow() => _time.GetUtcNow();

        public void Advance(TimeSpan by) => _time.Advance(by);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            new RecordingTimer(_time.CreateTimer(callback, state, dueTime, period), DueTimes);

        private sealed class RecordingTimer(ITimer timer, ConcurrentQueue<TimeSpan> dueTimes) : ITimer
        {
            public bool Change(TimeSpan dueTime, TimeSpan period)
            {
                dueTimes.Enqueue(dueTime);
                return timer.Change(dueTime, period);
            }

            public void Dispose() => timer.Dispose();

            public ValueTask DisposeAsync() => timer.DisposeAsync();
        }
    }
}
