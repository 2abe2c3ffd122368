using DynamoKv.Engine.Projections;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Tests.Sessions.Queries;

/// <summary>Tests how the event log catches up with an external event list and evicts old events.</summary>
public sealed class ClusterEventLogTests
{
    private static readonly NodeId A = new("A");
    private static readonly TraceEvent PeerSuspectedEvent = new TraceEvent.PeerSuspected(new NodeId("B"));

    [Fact]
    public void Catching_up_reports_each_new_event_once()
    {
        List<LogEntry> events = [.. CreateEvents(1, 900)], observed = [];
        var log = new ClusterEventLog(events, [ClusterSnapshot.Before([A])], observer: observed.Add);

        events.AddRange(CreateEvents(901, 1_600));
        log.CatchUp();

        Assert.Equal(events, observed);
        Assert.Equal([0, 1_000, 2_000], log.GetCheckpointsUpTo(2_500).Select(checkpoint => checkpoint.EventNumber));
    }

    [Fact]
    public void Fork_reuses_the_checkpoints_of_its_parent()
    {
        var parent = new ClusterEventLog(CreateEvents(1, 2_500), [ClusterSnapshot.Before([A])]);

        var fork = new ClusterEventLog(CreateEvents(1, 1_500), parent.GetCheckpointsUpTo(1_500));

        Assert.Same(parent.SnapshotAt(1_000), fork.SnapshotAt(1_000));
        Assert.Equal(1_500, fork.Head.EventNumber);
        Assert.Equal(new NodeActivity(new Instant(1_500), 1_500), fork.GetActivity(A));
    }

    [Theory]
    [InlineData(2_000, 1)]
    [InlineData(2_001, 1_001)]
    [InlineData(3_000, 1_001)]
    public void Events_are_evicted_only_when_the_capacity_is_exceeded(int count, long first)
    {
        var log = new ClusterEventLog(capacity: 2_000, maxRows: 10);

        foreach (var entry in CreateEvents(1, count))
        {
            log.Add(entry.At, A, 0, PeerSuspectedEvent);
        }

        Assert.Equal(first, log.First);
        Assert.Equal(first - 1, log.EventAt(Instant.Zero));
        Assert.Equal(first - 1, log.SnapshotAt(0).EventNumber);
        Assert.Equal(count - 1, log.SnapshotAt(count - 1).EventNumber);
    }

    private static LogEntry[] CreateEvents(int first, int count) =>
        [.. Enumerable.Range(first, count).Select(number => new LogEntry(number, new(number), A, 0, PeerSuspectedEvent))];
}
