// Tests the bounded history of recent events that a node keeps for each key.
using System.Runtime.CompilerServices;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Traces;
using DynamoKv.Tests.Protocol;
using DynamoKv.Tests.Ring;
using DynamoKv.Web.Sessions.Serialization;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class KeyEventHistoryTests
{
    [Slow]
    [Fact]
    [Limit("Recent events kept for /api/v1/events?key=")]
    public void Default_limits_are_20_events_per_key_20000_in_total_and_16_MiB()
    {
        var options = NodeHostOptions.Default;
        Assert.Equal((20, 20_000, 16L * 1024 * 1024), (options.MaxEventsOfKey, options.MaxEventsKept, options.MaxBytesOfEvents));

        var events = new KeyEventHistory(options.MaxEventsOfKey, options.MaxEventsKept, options.MaxBytesOfEvents);
        for (var index = 0; index < 30_000; index++)
        {
            events.TryRecord(CreatePutEvent(index, $"key-{index % 3_000}", 1_000));
        }

        Assert.InRange(events.Count, 1, options.MaxEventsKept);
        Assert.InRange(events.ValueBytes, 1, options.MaxBytesOfEvents);
        for (var index = 0; index < 50; index++)
        {
            events.TryRecord(CreatePutEvent(index, "hot", 1));
        }

        Assert.Equal(Enumerable.Range(30, 20).Select(index => new Instant(index)), events.GetEvents(Key.Of("hot")).Select(step => step.At));
    }

    [Slow]
    [Fact]
    public void Eviction_keeps_the_latest_events_for_each_key()
    {
        var random = new DeterministicRandom(19);
        for (var round = 0; round < 50; round++)
        {
            var (ofAKey, ofAll, bytes) = (1 + random.NextInt32(6), 1 + random.NextInt32(40), 1 + random.NextInt32(2_000));
            var events = new KeyEventHistory(ofAKey, ofAll, bytes);
            var all = new List<(Key Key, TracedStep Step)>();
            for (var index = 0; index < 200; index++)
            {
                var key = $"key-{random.NextInt32(12)}";
                all.Add((Key.Of(key), CreatePutEvent(index, key, random.NextInt32(300))));
                events.TryRecord(all[^1].Step);

                Assert.Equal(ProtocolSamples.FormatDeep(all[^1].Step), ProtocolSamples.FormatDeep(events.GetEvents(all[^1].Key)[^1]));
                Assert.True(events.Count == 1 || (events.Count <= ofAll && events.ValueBytes <= bytes), $"{events.Count} events, {events.ValueBytes} bytes");
            }

            var kept = all.Select(one => one.Key).Distinct().Select(key => (Key: key, Steps: events.GetEvents(key))).ToList();
            Assert.Equal(events.Count, kept.Sum(one => one.Steps.Count));
            Assert.All(kept, one => Assert.Equal(
                ProtocolSamples.FormatDeep(all.Where(step => step.Key == one.Key).Select(step => step.Step).TakeLast(one.Steps.Count)), ProtocolSamples.FormatDeep(one.Steps)));
        }
    }

    [Fact]
    public void Every_event_type_round_trips_through_serialization()
    {
        var bytes = new SerializedEventStore();
        TraceEvent[] samples =
        [
            .. JsonPolymorphism.GetDerivedTypes(typeof(TraceEvent)).Select(kind => (TraceEvent)ProtocolSamples.Create(kind)),
            .. JsonPolymorphism.GetDerivedTypes(typeof(ClientRequest)).Select(kind => new TraceEvent.RequestEntered((ClientRequest)ProtocolSamples.Create(kind))),
            new TraceEvent.VersionsStored(null, Key.Of("k"), SiblingSet.Empty, StoreReason.Coordinated),
            CreatePutEvent(1, "long", 100_000).What,
        ];
        foreach (var traceEvent in samples.Concat(samples)) // The second pass reuses freed buffers.
        {
            var kept = bytes.Store(new TracedStep(new Instant(7), traceEvent));

            Assert.Equal(ProtocolSamples.FormatDeep(new TracedStep(new Instant(7), traceEvent)), ProtocolSamples.FormatDeep(bytes.Read(kept)));
            bytes.Release(kept);
        }
    }

    [Fact]
    public async Task Reads_do_not_evict_puts_from_the_key_history()
    {
        using var stores = new MemoryStoreFactory();
        using var host = CreateHost(stores);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        await WithTimeout(host.PutAsync("cart", "milk"));
        for (var read = 0; read < 30; read++)
        {
            await WithTimeout(host.GetAsync("cart"));
        }

        var kept = await WithTimeout(host.EventsOfAsync(Key.Of("cart"), CancellationToken.None));
        Assert.Equal([typeof(TraceEvent.RequestEntered), typeof(TraceEvent.VersionsStored)], kept.Select(step => step.What.GetType()));
        Assert.Empty(await WithTimeout(host.EventsOfAsync(Key.Of("other"), CancellationToken.None)));
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task Recording_pauses_above_the_rate_limit()
    {
        var time = new AdjustableTimeProvider();
        using var stores = new MemoryStoreFactory();
        using var host = CreateHost(stores, options: WithFounders(Node1) with { MaxEventsKept = 20 }, time: time);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        for (var put = 0; put < 5; put++)
        {
            await WithTimeout(host.PutAsync($"cart-{put}", "milk"));
        }

        Assert.Equal(2, (await GetEventsAsync("cart-0")).Count); // Ten events per second is exactly the limit.

        await WithTimeout(host.PutAsync("cart-0", "bread"));
        // The old events are discarded, because on their own they would show the wrong last writer.
        Assert.Empty(await GetEventsAsync("cart-0"));
        await WithTimeout(host.PutAsync("cart-9", "milk"));
        Assert.Empty(await GetEventsAsync("cart-9"));

        time.Advance(EventRecordingThrottle.Window);
        await WithTimeout(host.PutAsync("cart-9", "bread"));
        Assert.Equal([typeof(TraceEvent.RequestEntered), typeof(TraceEvent.VersionsStored)], (await GetEventsAsync("cart-9")).Select(step => step.What.GetType()));
        await WithTimeout(host.StopAsync());

        Task<IReadOnlyList<TracedStep>> GetEventsAsync(string key) => WithTimeout(host.EventsOfAsync(Key.Of(key), CancellationToken.None));
    }

    [Slow]
    [Fact]
    public void Rate_limiter_bounds_the_events_recorded_per_second()
    {
        var random = new DeterministicRandom(36);
        for (var round = 0; round < 50; round++)
        {
            var (limit, step) = (1 + random.NextInt32(100), 1 + random.NextInt32(400));
            var pace = new EventRecordingThrottle(limit);
            var kept = new Queue<(TimeSpan At, int Events)>(); // The events recorded in the last second.
            var all = 0L;
            TimeSpan? pausedAt = null;
            for (var now = TimeSpan.Zero; now < TimeSpan.FromSeconds(20); now += TimeSpan.FromMilliseconds(random.NextInt32(step)))
            {
                pace.AdvanceTime(now);
                Assert.Equal(pausedAt is { } since && now - since < EventRecordingThrottle.Window, pace.IsSuspended);
                var events = pace.IsSuspended ? 0 : random.NextInt32(20);
                kept.Enqueue((now, events));
                all += events;
                pausedAt = pace.CountAndSuspendIfOverLimit(now, events) ? now : pausedAt;
                while (kept.Peek().At <= now - EventRecordingThrottle.Window)
                {
                    kept.Dequeue();
                }

                var second = kept.Sum(one => one.Events);
                Assert.True(second <= (2 * limit) + 20, $"{second} events in a second with a limit of {limit}");
            }

            Assert.NotEqual(0, all);
        }
    }

    [Fact]
    public void Full_recording_resumes_after_a_sustained_overload()
    {
        var pace = new EventRecordingThrottle(10_000);
        var now = TimeSpan.Zero;
        int CountRecorded(int seconds, int perMillisecond) => Enumerable.Range(0, seconds * 1_000).Sum(_ =>
        {
            now += TimeSpan.FromMilliseconds(1);
            pace.AdvanceTime(now);
            var kept = pace.IsSuspended ? 0 : perMillisecond;
            pace.CountAndSuspendIfOverLimit(now, kept);
            return kept;
        });

        Assert.InRange(CountRecorded(seconds: 1, perMillisecond: 15), 10_000, 10_015);
        // Pausing only every other second would record 100,000 events.
        Assert.InRange(CountRecorded(seconds: 20, perMillisecond: 15), 9_000, 11_000);
        CountRecorded(seconds: 2, perMillisecond: 5);
        Assert.Equal(50_000, CountRecorded(seconds: 10, perMillisecond: 5));
    }

    [Fact]
    public void Evicts_the_least_recently_updated_key_first()
    {
        var events = new KeyEventHistory(maxEventsPerKey: 1, maxEvents: 3, maxValueBytes: 100);
        Array.ForEach(["a", "b", "c", "a", "d", "c", "e"], key => events.TryRecord(CreatePutEvent(1, key, 1)));

        Assert.Equal("cde", string.Concat("abcde".Where(key => events.GetEvents(Key.Of($"{key}")).Count > 0)));
    }

    [Fact]
    public void Keys_with_the_same_hash_have_separate_histories()
    {
        var (one, other) = KeyHashCollision.Find();
        var events = new KeyEventHistory(maxEventsPerKey: 20, maxEvents: 100, maxValueBytes: 100);
        events.TryRecord(CreatePutEvent(1, one.Text, 1));
        events.TryRecord(CreatePutEvent(2, other.Text, 1));

        Assert.Equal(new Instant(1), Assert.Single(events.GetEvents(one)).At);
        Assert.Equal(new Instant(2), Assert.Single(events.GetEvents(other)).At);
    }

    [Slow]
    [Fact]
    public void History_does_not_keep_references_to_request_objects()
    {
        var events = new KeyEventHistory(maxEventsPerKey: 20, maxEvents: 100, maxValueBytes: 100);
        var key = AddWithWeakReference(events);
        GC.Collect();

        Assert.False(key.IsAlive);
        Assert.Single(events.GetEvents(Key.Of("kkk")));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference AddWithWeakReference(KeyEventHistory events)
    {
        var key = new string('k', 3);
        events.TryRecord(CreatePutEvent(1, key, 1));
        return new WeakReference(key);
    }

    private static TracedStep CreatePutEvent(int at, string key, int size) => new(new Instant(at), new TraceEvent.RequestEntered(
        new ClientRequest.Put(new OperationId(Node1, at + 1), Key.Of(key), RequestOptions.None, WriteContent.Text(new string('v', size)), null, false)));
}
