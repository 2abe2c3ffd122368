using DynamoKv.Engine.Listings;

namespace DynamoKv.Tests.Listings;

/// <summary>Tests the hint without versions that a synchronous read repair leaves for a missing key.</summary>
public sealed class EmptyHintListingTests
{
    [Fact]
    public void A_key_that_has_only_an_empty_hint_is_not_listed()
    {
        var hint = new Hint(new NodeId("B"), Key.Of("never-written"), SiblingSet.Empty, default);
        var disk = DiskReader.CopyOf(new NodeId("A"), [], [hint]);
        var query = new RowQuery(null, "", 10) { IsKeyListing = true };

        var page = new RowPageScan(query, ListingBudget.Bounded)
            .Complete(scan => scan.Read(disk, VersionRules.For(VersionMode.Dotted)));

        Assert.Empty(page!.Rows);
    }
}
