// Tests the captions for client events and scheduled faults.
using DynamoKv.Engine.Simulation.Planning;
using static DynamoKv.Tests.Projections.EventLogBuilder;

namespace DynamoKv.Tests.Projections;

public sealed class ClientNarrationTests
{
    private static readonly Key Cart = Key.Of("cart");

    [Fact]
    public void Caption_for_a_first_attempt_names_the_client_and_the_node() => Assert.Equal(
        "ann asks A to put cart.",
        new EventLogBuilder().Append(
            null,
            new WorldEvent.ClientAsked(
                "ann", "w1", FirstOperationId, OperationKind.Put, Cart, 1,
                Instant.After(TimeSpan.FromHours(1)))).LastCaptionText);

    [Fact]
    public void Caption_explains_why_a_request_was_delayed() => Assert.Equal(
        "ann asks A to put cart. The request is 1 ms late because ann was waiting for an earlier response.",
        new EventLogBuilder().Append(null, new WorldEvent.ClientAsked("ann", "w1", FirstOperationId, OperationKind.Put, Cart, 1, Instant.Zero)).LastCaptionText);

    [Fact]
    public void Retry_caption_includes_the_attempt_number() => Assert.Equal(
        "ann retries and asks A to get cart (attempt 2).",
        new EventLogBuilder().Append(null, new WorldEvent.ClientAsked("ann", "r1", FirstOperationId, OperationKind.Get, Cart, 2, Instant.Zero)).LastCaptionText);

    [Theory]
    [InlineData(ClientLoss.WaitedTooLong, "ann times out waiting for a response.")]
    [InlineData(ClientLoss.ConnectionBroken, "ann loses its connection. The outcome of its request is unknown.")]
    [InlineData(ClientLoss.NotTaken, "ann's request is not accepted because the node is down or overloaded.")]
    [InlineData(ClientLoss.NobodyUp, "ann cannot send its request because no node is up.")]
    [InlineData(ClientLoss.LineFull, "ann's queue is full, so it drops request w1 without sending it.")]
    public void Caption_explains_why_a_client_abandoned_a_request(ClientLoss reason, string expected) =>
        Assert.Equal(expected, new EventLogBuilder().Append(null, new WorldEvent.ClientLeft("ann", "w1", FirstOperationId, reason)).LastCaptionText);

    [Fact]
    public void Caption_lists_the_nodes_that_a_selector_matched() => Assert.Equal(
        "Fault 's1' targets A and B (selector: random(2)).",
        new EventLogBuilder().Append(null, new WorldEvent.SelectorResolved("s1", "random(2)", [A, B])).LastCaptionText);

    [Fact]
    public void Caption_reports_when_a_selector_matches_no_nodes() => Assert.Equal(
        "Fault 's1' matches no nodes (selector: fallback(cart, 9)).",
        new EventLogBuilder().Append(null, new WorldEvent.SelectorResolved("s1", "fallback(cart, 9)", [])).LastCaptionText);

    [Fact]
    public void Caption_explains_why_a_fault_was_skipped() => Assert.Equal(
        "Fault 'c1' is skipped. Cannot crash node A because it is already down.",
        new EventLogBuilder().Append(null, new WorldEvent.FaultPassedOver("c1", "crash: { node: A }", "Cannot crash node A because it is already down.")).LastCaptionText);

    [Fact]
    public void Fault_trigger_events_have_unique_names()
    {
        Assert.Equal(EventKind.Names.Length, EventKind.Names.Distinct(StringComparer.Ordinal).Count());
        Assert.Equal(typeof(TraceEvent.HintKept), EventKind.Find("hint.stored")!.Event);
    }
}
