// Tests how a snapshot tracks in-flight messages and active faults.
using static DynamoKv.Tests.Projections.EventLogBuilder;

namespace DynamoKv.Tests.Projections;

public sealed class MessageAndFaultProjectionTests
{
    private static EventLogBuilder LogWithSentMessage => new EventLogBuilder().Append(
        A, new WorldEvent.MessageSent(1, A, B, new Message.ReplicaGet(FirstOperationId, Cart, RingEpoch: 0), new Instant(9_000)));

    [Fact]
    public void Message_is_in_flight_until_it_is_delivered()
    {
        Assert.Equal([1L], LogWithSentMessage.Snapshot.InFlight.Keys);
        Assert.Empty(LogWithSentMessage.Append(B, new WorldEvent.MessageDelivered(1, A, B)).Snapshot.InFlight);
    }

    [Fact]
    public void Dropped_message_is_no_longer_in_flight() =>
        Assert.Empty(LogWithSentMessage.Append(null, new WorldEvent.MessageDropped(1, A, B, DropReason.Loss)).Snapshot.InFlight);

    [Fact]
    public void Message_that_is_dropped_immediately_is_never_in_flight() => Assert.Empty(new EventLogBuilder()
        .Append(A, new WorldEvent.MessageSent(1, A, B, new Message.ReplicaGet(FirstOperationId, Cart, RingEpoch: 0), null)).Snapshot.InFlight);

    [Fact]
    public void Duplicated_message_is_in_flight_alongside_the_original()
    {
        var inFlight = LogWithSentMessage.Append(null, new WorldEvent.MessageDuplicated(1, 2, new Instant(12_000))).Snapshot.InFlight;
        Assert.Equal([1L, 2L], inFlight.Keys);
        Assert.Equal(new Instant(12_000), inFlight[2].ArrivesAt);
    }

    [Fact]
    public void Fault_is_active_until_it_is_healed()
    {
        var story = new EventLogBuilder().Append(null, new WorldEvent.FaultInjected("cut", "A and B can't talk"));
        Assert.Equal("A and B can't talk", story.Snapshot.Faults["cut"].Description);
        Assert.Empty(story.Append(null, new WorldEvent.FaultHealed("cut")).Snapshot.Faults);
    }
}
