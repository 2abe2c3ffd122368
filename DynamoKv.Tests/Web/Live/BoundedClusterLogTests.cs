// Tests a live cluster's bounded event log and how trace events are collected into that log.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.Sessions.Queries;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class BoundedClusterLogTests
{
    private static readonly VersionActor Writer = new(N1, 1);

    [Fact]
    public void Eviction_keeps_a_checkpoint_before_the_oldest_retained_entry()
    {
        var log = new ClusterEventLog(2_000, maxRows: 1_000);
        for (var number = 1; number <= 3_500; number++)
        {
            log.Add(new Instant(number), N1, 0, CreateStoredEvent($"k{number % 10}", number));
        }

        Assert.Equal((2_001, 3_500), (log.First, log.Last));
        Assert.Equal(2_001, log.Read(1, 5_000)[0].Number);
        Assert.Equal(2_000, log.SnapshotAt(0).EventNumber);
        Assert.Equal(10, log.SnapshotAt(0).Nodes[N1].Rows.Count);
        Assert.Equal(3_000, log.GetCheckpointsUpTo(3_400)[^1].EventNumber);
        Assert.Equal(3_400, log.SnapshotAt(3_400).EventNumber);
        Assert.Same(log.Head, log.SnapshotAt(9_999));
    }

    [Fact]
    public void Timestamps_are_monotonic_and_searchable()
    {
        var log = new ClusterEventLog(2_000, maxRows: 10);
        foreach (var at in new long[] { 10, 30, 20, 40 })
        {
            log.Add(new Instant(at), N1, 0, new TraceEvent.PeerSuspected(N2));
        }

        Assert.Equal([10, 30, 30, 40], log.Read(1, 10).Select(entry => entry.At.Microseconds));
        Assert.Equal([0, 1, 3, 4], new long[] { 9, 29, 30, 99 }.Select(time => log.EventAt(new Instant(time))));
    }

    [Fact]
    public void Snapshot_keeps_only_the_newest_rows_of_each_node()
    {
        var log = new ClusterEventLog(2_000, maxRows: 10);
        for (var number = 1; number <= 55; number++)
        {
            log.Add(new Instant(number), N1, 0, CreateStoredEvent($"k{number:00}", number));
        }

        var rows = log.Head.Nodes[N1].Rows;
        Assert.InRange(rows.Count, 10, 20);
        Assert.Contains(Key.Of("k55"), rows.Keys);
        Assert.DoesNotContain(Key.Of("k01"), rows.Keys);
    }

    [Fact]
    public void Trace_inbox_reports_dropped_events_as_a_gap()
    {
        var inbox = new TraceReorderBuffer(capacity: 3);
        inbox.Add(N1, new TraceBatch([.. Enumerable.Range(1, 5).Select(at => new TracedStep(new Instant(at), new TraceEvent.PeerSuspected(N2)))], 2, 1), TimeSpan.Zero);

        Assert.Empty(inbox.TakeReadyEvents().Gaps); // The gap is reported only after the retained events.
        var (steps, gaps) = inbox.TakeReadyEvents();
        Assert.Equal((3, 5), (steps.Count, Assert.Single(gaps).Events));
    }

    [Fact]
    public void Trace_inbox_orders_a_late_event_before_the_events_it_caused()
    {
        var operation = new OperationId(N1, 7);
        var inbox = new TraceReorderBuffer(capacity: 10);
        inbox.Add(N2, CreateBatch(120, new TraceEvent.VersionsStored(operation, Key.Of("tea"), SiblingSet.Empty, StoreReason.Replicated)), TimeSpan.Zero);
        inbox.Add(N2, CreateBatch(121, new TraceEvent.PeerSuspected(N3)), TimeSpan.Zero);
        inbox.Add(N3, CreateBatch(130, new TraceEvent.PeerSuspected(N2)), TimeSpan.Zero);
        Assert.Empty(inbox.TakeReadyEvents().Steps);
        Assert.Equal([N3], inbox.TakeReadyEvents().Steps.Select(step => step.Node));

        inbox.Add(N1, CreateBatch(100, new TraceEvent.Coordinating(operation, OperationKind.Put, Key.Of("tea"), [N1, N2], 2)), TimeSpan.Zero);
        Assert.Empty(inbox.TakeReadyEvents().Steps);
        Assert.Equal([N1, N2, N2], inbox.TakeReadyEvents().Steps.Select(step => step.Node));
    }

    [Fact]
    public void Trace_inbox_eventually_stops_waiting_for_a_missing_predecessor_event()
    {
        var inbox = new TraceReorderBuffer(capacity: 10);
        inbox.Add(N2, CreateBatch(120, new TraceEvent.VersionsStored(new OperationId(N1, 7), Key.Of("tea"), SiblingSet.Empty, StoreReason.Replicated)), TimeSpan.Zero);

        var ticks = Enumerable.Range(1, 2 * TraceReorderBuffer.MaxWaitTicks).First(_ => inbox.TakeReadyEvents().Steps.Count > 0);

        Assert.Equal(TraceReorderBuffer.MaxWaitTicks + 1, ticks);
    }

    [Fact]
    public async Task A_slow_reader_is_notified_of_how_many_events_it_missed()
    {
        await using var bench = new LiveClusterHarness();
        var feed = new TraceFeed(bench.GetHost(N1), capacity: 5, maxSubscribers: 1);
        await using var reader = feed.SubscribeAsync(TestContext.Current.CancellationToken).GetAsyncEnumerator(TestContext.Current.CancellationToken);
        Assert.True(await reader.MoveNextAsync());
        Assert.Empty(reader.Current.Steps);

        for (var put = 0; put < 20; put++)
        {
            await bench.SubmitAsync(N1, Put("tea", "green"));
        }

        Assert.True(await WithTimeout(reader.MoveNextAsync().AsTask()));
        Assert.InRange(reader.Current.Steps.Count, 1, 5);
        Assert.True(reader.Current.Missed >= 20);
        await using var second = feed.SubscribeAsync(TestContext.Current.CancellationToken).GetAsyncEnumerator(TestContext.Current.CancellationToken);
        await Assert.ThrowsAsync<PeerSilentException>(async () => await second.MoveNextAsync());
    }

    [Fact]
    public void Causal_order_overrides_skewed_timestamps()
    {
        var operation = new OperationId(N1, 7);
        var key = Key.Of("tea");
        MemberTraceEvent[] received =
        [
            new(N1, new Instant(100), new TraceEvent.Coordinating(operation, OperationKind.Put, key, [N1, N2], 2)),
            new(N1, new Instant(120), new TraceEvent.AnswerCounted(operation, N2, true, 2, 2)),
            new(N2, new Instant(10), new TraceEvent.VersionsStored(operation, key, SiblingSet.Empty, StoreReason.Replicated)),
            new(N3, new Instant(110), new TraceEvent.PeerSuspected(N2)),
        ];
        var late = received[2] with { At = new Instant(5_000) };

        Assert.Equal([received[0], received[2], received[3], received[1]], CausalMerge.Merge(received));
        Assert.Equal([received[0], received[3], late, received[1]], CausalMerge.Merge([received[0], received[1], late, received[3]]));
    }

    private static TraceBatch CreateBatch(long at, TraceEvent traceEvent) => new([new TracedStep(new Instant(at), traceEvent)], 0, 0);

    private static TraceEvent.VersionsStored CreateStoredEvent(string key, long number) => new(
        null, Key.Of(key), SiblingSet.Of([new Sibling(new Dot(Writer, number), VectorClock.Empty, "v"u8.ToArray(), WriteContent.TextContentType, new Instant(number), false)]),
        StoreReason.Coordinated);
}
