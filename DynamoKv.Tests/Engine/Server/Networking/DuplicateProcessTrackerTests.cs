using DynamoKv.Engine.Networking.Handshakes;

namespace DynamoKv.Tests.Networking;

/// <summary>Tests how long the transport reports two processes with the same node ID.</summary>
public sealed class DuplicateProcessTrackerTests
{
    [Fact]
    public void Conflict_is_reported_once_and_ends_after_the_last_rejection()
    {
        var (time, node) = (new ManualTimeProvider(), new NodeId("b"));
        var tracker = new DuplicateProcessTracker(time);
        tracker.RecordPair(node, "http://one", "http://two");
        var first = Assert.Single(tracker.GetWarnings());

        time.Advance(DuplicateProcessTracker.Lifetime / 2);
        tracker.RecordPair(node, "http://two", "http://one");
        time.Advance(DuplicateProcessTracker.Lifetime / 2);
        Assert.Equal([first], tracker.GetWarnings());

        time.Advance(DuplicateProcessTracker.Lifetime / 2);
        Assert.Empty(tracker.GetWarnings());
    }
}
