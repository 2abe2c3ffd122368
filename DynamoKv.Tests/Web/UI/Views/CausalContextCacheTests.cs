// Tests the causal contexts that the request form remembers per key, as a client library would.
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Views;

public sealed class CausalContextCacheTests
{
    [Fact]
    public void A_context_is_unavailable_after_rewinding_to_before_its_read()
    {
        var (cart, read) = (Key.Of("cart"), Projections.EventLogBuilder.CreateVersions("milk", 1));
        var response = new ClientResponse.Read(
            Projections.EventLogBuilder.FirstOperationId, Projections.EventLogBuilder.B,
            Projections.EventLogBuilder.TwoOfThreeParticipation, read, new CausalContext(read.Context, null), []);
        var memory = new CausalContextCache { CurrentEvent = 100 };
        memory.RecordResponse(cart, response);
        Assert.NotNull(memory.Get(cart));

        memory.CurrentEvent = 99;
        Assert.Null(memory.Get(cart));
        memory.CurrentEvent = 101;
        Assert.NotNull(memory.Get(cart));
    }

    [Fact]
    public void A_rejected_write_leaves_no_context_that_includes_unread_versions()
    {
        var (cart, node, memory) = (Key.Of("cart"), Projections.EventLogBuilder.B, new CausalContextCache());
        var unread = new CausalContext(Projections.EventLogBuilder.CreateVersions("milk", 1).Context, node);

        memory.RecordResponse(cart, new ClientResponse.Changed(default, node, Participation.None, unread));
        memory.RecordResponse(cart, new ClientResponse.AlreadyExists(default, node, Participation.None, unread));
        Assert.Null(memory.Get(cart));

        var crowded = new ClientResponse.TooManySiblings(default, node, Participation.None, 9, 9, unread);
        memory.RecordResponse(cart, crowded);
        Assert.Equal(VectorClock.Empty, memory.Get(cart)?.Clock);
    }
}
