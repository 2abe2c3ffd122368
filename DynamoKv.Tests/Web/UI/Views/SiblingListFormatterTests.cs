using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Tests the one-line summary of a key's siblings.</summary>
public sealed class SiblingListFormatterTests
{
    [Fact]
    public void Lists_every_sibling_and_shows_a_tombstone_as_deleted() =>
        Assert.Equal(
            "4 siblings: “rice”; “milk”; “apples”; deleted",
            SiblingListFormatter.Format(CreateSiblings("rice", "milk", "apples", null)));

    [Fact]
    public void Truncates_a_long_sibling_list_and_shows_the_remaining_count() =>
        Assert.Equal(
            "8 siblings: “a”; “b”; “c”; “d”; “e”; 3 more",
            SiblingListFormatter.Format(CreateSiblings("a", "b", "c", "d", "e", "f", "g", "h")));

    [Fact]
    public void A_single_value_is_neither_counted_nor_numbered()
    {
        Assert.Equal("milk, tea", SiblingListFormatter.Format(CreateSiblings("milk, tea")));
        Assert.Null(SiblingListFormatter.FormatPosition(0, 1));
    }

    [Fact]
    public void A_hint_beside_the_own_row_is_not_called_a_sibling()
    {
        StoredValueLabel[] labels = [new(default, "milk"), new(default, "tea") { HintTarget = new NodeId("C") }];

        Assert.Equal("2 versions: (1) milk; (2) tea (hint for C)", SiblingListFormatter.FormatStored(labels));
        Assert.Equal("Version 2 of 2", SiblingListFormatter.FormatPosition(1, labels));
    }

    [Fact]
    public void A_replica_and_a_client_separate_the_siblings_of_a_read()
    {
        ImmutableArray<RequestValue> values = [new("milk, tea"), new("milk, jam")];
        var slot = new QuorumSlot(new NodeId("A"), true, "") { Values = values };
        var client = new ClientMark("you", "") { Response = "2 siblings:", ReturnedValues = values };

        Assert.Equal("returned 2 siblings: (1) milk, tea; (2) milk, jam", slot.Result);
        Assert.Equal("2 siblings: (1) milk, tea; (2) milk, jam", client.ResponseDescription);
    }

    private static SiblingSet CreateSiblings(params string?[] values) => SiblingSet.Of(values.Select((value, index) => new Sibling(
        new Dot(new VersionActor(new NodeId("A"), 1), index + 1), VectorClock.Empty, Encoding.UTF8.GetBytes(value ?? ""),
        WriteContent.TextContentType, Instant.Zero, isTombstone: value is null)));
}
