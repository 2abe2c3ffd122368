using DynamoKv.Engine.Projections;

namespace DynamoKv.Tests.Projections;

/// <summary>Builds an event log for nodes A to D and tracks the resulting snapshot and latest caption.</summary>
internal sealed class EventLogBuilder
{
    private Instant _now;

    public static NodeId A { get; } = new("A");

    public static NodeId B { get; } = new("B");

    public static NodeId C { get; } = new("C");

    public static NodeId D { get; } = new("D");

    public static Key Cart { get; } = Key.Of("cart");

    public static OperationId FirstOperationId { get; } = new(A, 1);

    public static ClientRequest PutRequest { get; } =
        new ClientRequest.Put(FirstOperationId, Cart, RequestOptions.None, WriteContent.Text("milk"), null, false);

    public static ClientRequest GetRequest { get; } = new ClientRequest.Get(FirstOperationId, Cart, RequestOptions.None);

    public static SiblingSet MilkVersions { get; } = CreateVersions("milk", 1);

    public static Participation TwoOfThreeParticipation { get; } = new([B, C, D], [B, C], [], [D], 2);

    public static ClientResponse WriteResponse { get; } =
        new ClientResponse.Written(FirstOperationId, B, TwoOfThreeParticipation, MilkVersions, MilkVersions.Siblings[0].Dot);

    public ClusterSnapshot Snapshot { get; private set; } = ClusterSnapshot.Before([A, B, C, D]);

    public string? LastCaptionText => LastCaption?.Text;

    public Caption? LastCaption { get; private set; }

    public static SiblingSet CreateVersions(string value, long counter) => SiblingSet.Of([new Sibling(
        new Dot(new VersionActor(B, 1), counter), VectorClock.Empty, WriteContent.Text(value).Value, WriteContent.TextContentType, Instant.Zero, false)]);

    public static TraceEvent CreateCoordinatingEvent(OperationKind kind) =>
        new TraceEvent.Coordinating(FirstOperationId, kind, Cart, ImmutableArray.Create(B, C, D), 2);

    public EventLogBuilder Append(NodeId? node, TraceEvent traceEvent, double afterMilliseconds = 1)
    {
        _now += TimeSpan.FromMilliseconds(afterMilliseconds);
        var entry = new LogEntry(Snapshot.EventNumber + 1, _now, node, 0, traceEvent);
        LastCaption = Narration.Of(entry, Snapshot);
        Snapshot = Snapshot.Apply(entry);
        return this;
    }
}
