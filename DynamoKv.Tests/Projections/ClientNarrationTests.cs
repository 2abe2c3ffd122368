// The sentences of named clients and of planned faults.
using DynamoKv.Engine.Simulation.Planning;
using static DynamoKv.Tests.Projections.Story;

namespace DynamoKv.Tests.Projections;

public sealed class ClientNarrationTests
{
    private static readonly Key Cart = Key.Of("cart");

    [Fact]
    public void The_first_attempt_says_who_asks_whom() => Assert.Equal(
        "ann asks A to put cart.",
        new Story().Line(null, new WorldEvent.ClientAsked("ann", "w1", First, OperationKind.Put, Cart, 1, Instant.After(TimeSpan.FromHours(1)))).Told);

    [Fact]
    public void Who_asks_later_than_he_would_have_says_why() => Assert.Equal(
        "ann asks A to put cart. The request is 1 ms late because ann was waiting for an earlier response.",
        new Story().Line(null, new WorldEvent.ClientAsked("ann", "w1", First, OperationKind.Put, Cart, 1, Instant.Zero)).Told);

    [Fact]
    public void A_further_attempt_says_which_one_it_is() => Assert.Equal(
        "ann retries and asks A to get cart (attempt 2).",
        new Story().Line(null, new WorldEvent.ClientAsked("ann", "r1", First, OperationKind.Get, Cart, 2, Instant.Zero)).Told);

    [Theory]
    [InlineData(ClientLoss.WaitedTooLong, "ann times out waiting for a response.")]
    [InlineData(ClientLoss.ConnectionBroken, "ann loses its connection. The outcome of its request is unknown.")]
    [InlineData(ClientLoss.NotTaken, "ann's request is not accepted because the node is down or overloaded.")]
    [InlineData(ClientLoss.NobodyUp, "ann cannot send its request because no node is up.")]
    [InlineData(ClientLoss.LineFull, "ann's queue is full, so it drops request w1 without sending it.")]
    public void Why_a_client_stops_waiting_is_told(ClientLoss reason, string told) =>
        Assert.Equal(told, new Story().Line(null, new WorldEvent.ClientLeft("ann", "w1", First, reason)).Told);

    [Fact]
    public void What_a_selector_meant_is_told() => Assert.Equal(
        "Fault 's1' targets A and B (selector: random(2)).",
        new Story().Line(null, new WorldEvent.SelectorResolved("s1", "random(2)", [A, B])).Told);

    [Fact]
    public void A_selector_that_means_nobody_says_so() => Assert.Equal(
        "Fault 's1' matches no nodes (selector: fallback(cart, 9)).",
        new Story().Line(null, new WorldEvent.SelectorResolved("s1", "fallback(cart, 9)", [])).Told);

    [Fact]
    public void What_is_passed_over_says_why() => Assert.Equal(
        "Fault 'c1' is skipped. Cannot crash node A because it is already down.",
        new Story().Line(null, new WorldEvent.FaultPassedOver("c1", "crash: { node: A }", "A is down: it can't crash.")).Told);

    [Fact]
    public void No_two_events_for_which_a_fault_can_wait_share_a_name()
    {
        Assert.Equal(EventKind.Names.Length, EventKind.Names.Distinct(StringComparer.Ordinal).Count());
        Assert.Equal(typeof(TraceEvent.HintKept), EventKind.Find("hint.stored")!.Event);
    }
}
