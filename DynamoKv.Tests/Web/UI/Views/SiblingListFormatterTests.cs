using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Tests the one-line summary of a key's siblings.</summary>
public sealed class SiblingListFormatterTests
{
    [Fact]
    public void Lists_every_sibling_and_shows_a_tombstone_as_deleted() =>
        Assert.Equal("rice | milk | apples | deleted", SiblingListFormatter.Format(CreateSiblings("rice", "milk", "apples", null)));

    [Fact]
    public void Truncates_a_long_sibling_list_and_shows_the_remaining_count() =>
        Assert.Equal("1 | 2 | 3 | 4 | 5 | 3 more", SiblingListFormatter.Format(CreateSiblings("1", "2", "3", "4", "5", "6", "7", "8")));

    private static SiblingSet CreateSiblings(params string?[] values) => SiblingSet.Of(values.Select((value, index) => new Sibling(
        new Dot(new VersionActor(new NodeId("A"), 1), index + 1), VectorClock.Empty, Encoding.UTF8.GetBytes(value ?? ""),
        WriteContent.TextContentType, Instant.Zero, isTombstone: value is null)));
}
