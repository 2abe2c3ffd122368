// Tests the captions and the JSON log output of transfer events and messages.
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Tests.Projections;

public sealed class TransferNarrationTests
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId F = new("F");
    private static readonly Key Cart = Key.Of("cart");

    public static TheoryData<TraceEvent.OfTransfer, string> CaptionCases => new()
    {
        { new TraceEvent.TransferOffered(A, 3, 40, "A is joining"), "F offers to transfer 3 ranges (about 40 keys) to A. Reason: A is joining." },
        { new TraceEvent.TransferStarted(A, 1, "F is joining"), "F starts fetching 1 range from A. Reason: F is joining." },
        { new TraceEvent.TransferResumed(A, 7), "F resumes its transfer from A after a restart, with 7 keys already received." },
        { new TraceEvent.TransferBatchStored(A, 10, 30, 40), "F receives 10 keys from A (30 of about 40 so far)." },
        { new TraceEvent.TransferCompleted(A, 40, "F is joining"), "F completes its transfer from A (40 keys received). Reason: F is joining." },
        {
            new TraceEvent.TransferSourceReplaced(A, [new NodeId("B"), new NodeId("C")]),
            "F gets no response from A and fetches the ranges from B and C instead."
        },
        { new TraceEvent.StraysHandedOver(1, 0), "F removes 1 key that it no longer replicates, now that all current replicas have confirmed that they hold the data." },
        { new TraceEvent.TransfersSwitched(IsPaused: true), "F pauses its transfers." },
        { new TraceEvent.TransfersSwitched(IsPaused: false), "F resumes its transfers." },
    };

    public static TheoryData<Message.OfTransfer, string> MessageCases => new()
    {
        { new Message.TransferOffer(2, 255, 3, 40), """{"epoch":2,"move":"00000000000000ff","ranges":3,"keys":40}""" },
        { new Message.TransferRequest(2, 255, null, null, 10), """{"epoch":2,"move":"00000000000000ff","limit":10}""" },
        {
            new Message.TransferBatch(2, 255, A, Cart, [new TransferRow(Cart, SiblingSet.Empty)], Cart, IsLast: true, 1),
            """{"epoch":2,"move":"00000000000000ff","insteadOf":"A","after":"cart","keys":["cart"],"last":true}"""
        },
        { new Message.TransferPaused(2, 255, null), """{"epoch":2,"move":"00000000000000ff"}""" },
        { new Message.TransferFinished(2, 255), """{"epoch":2,"move":"00000000000000ff"}""" },
        { new Message.StrayCheck(2, [new OrphanedKey(Cart, 1)]), """{"epoch":2,"keys":["cart"]}""" },
        { new Message.StrayChecked(2, [new OrphanedKey(Cart, 1)], []), """{"epoch":2,"held":["cart"],"wanted":[]}""" },
        { new Message.StrayRows(2, [new TransferRow(Cart, SiblingSet.Empty)]), """{"epoch":2,"keys":["cart"]}""" },
        { new Message.StrayRowsMerged(2, []), """{"epoch":2,"keys":[]}""" },
    };

    [Theory]
    [MemberData(nameof(CaptionCases), DisableDiscoveryEnumeration = true)]
    public void Transfer_events_have_the_expected_captions(TraceEvent.OfTransfer traceEvent, string text) =>
        Assert.Equal(text, TransferNarration.Describe(new LogEntry(1, Instant.Zero, F, 0, traceEvent), traceEvent)?.Text);

    [Fact]
    public void Every_transfer_event_type_has_a_caption_and_log_fields()
    {
        foreach (var (traceEvent, _) in CaptionCases.Select(row => row.Data))
        {
            Assert.NotEqual("{}", WriteJson(json => TransferJson.Write(json, traceEvent)));
        }

        var coveredTypes = CaptionCases.Select(row => row.Data.Item1.GetType()).ToHashSet();
        Assert.Superset(GetNestedSubtypes(typeof(TraceEvent), typeof(TraceEvent.OfTransfer)), coveredTypes);
    }

    [Theory]
    [MemberData(nameof(MessageCases), DisableDiscoveryEnumeration = true)]
    public void Transfer_messages_serialize_to_the_expected_json(Message.OfTransfer message, string text) =>
        Assert.Equal(text, WriteJson(json => TransferJson.Write(json, message)));

    [Fact]
    public void Every_transfer_message_type_has_a_serialization_test_case() =>
        Assert.Equal(GetNestedSubtypes(typeof(Message), typeof(Message.OfTransfer)), MessageCases.Select(row => row.Data.Item1.GetType()).ToHashSet());

    private static HashSet<Type> GetNestedSubtypes(Type set, Type baseType) => [.. set.GetNestedTypes().Where(type => type.BaseType == baseType)];

    private static string WriteJson(Action<JsonLineWriter> write)
    {
        var json = new JsonLineWriter();
        json.WriteStartObject();
        write(json);
        json.WriteEndObject();
        return System.Text.Encoding.UTF8.GetString(json.WrittenSpan);
    }
}
