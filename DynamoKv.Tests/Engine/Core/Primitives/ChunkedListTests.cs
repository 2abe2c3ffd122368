// Tests the list that grows in fixed-size blocks.
namespace DynamoKv.Tests.Primitives;

public sealed class ChunkedListTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(1_023)]
    [InlineData(1_024)]
    [InlineData(1_025)]
    [InlineData(50_000)]
    public void Returns_added_items_in_order(int count)
    {
        ChunkedList<long> list = [];
        for (var item = 0; item < count; item++)
        {
            list.Add(item);
        }

        Assert.Equal(count, list.Count);
        Assert.Equal(Enumerable.Range(0, count).Select(item => (long)item), list);
        Assert.All(Enumerable.Range(0, count), index => Assert.Equal(index, list[index]));
    }

    [Fact]
    public void Indexer_replaces_an_item_in_place()
    {
        ChunkedList<string> list = [.. Enumerable.Repeat("old", 3_000)];

        list[2_048] = "new";

        Assert.Equal("new", list[2_048]);
        Assert.Equal(2_999, list.Count(item => item == "old"));
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(2)]
    [InlineData(500)]
    public void Indexer_throws_for_an_out_of_range_index(int index)
    {
        ChunkedList<int> list = [1, 2];

        Assert.Throws<ArgumentOutOfRangeException>(() => list[index]);
        Assert.Throws<ArgumentOutOfRangeException>(() => list[index] = 3);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(1_024)]
    [InlineData(1_500)]
    [InlineData(3_000)]
    public void Appending_to_a_copy_does_not_affect_the_original_list(int shared)
    {
        ChunkedList<long> list = [.. Enumerable.Range(0, 3_000)];

        var own = list.SharePrefix(shared);
        own.Add(-1);
        list.Add(-2);

        Assert.Equal([.. Enumerable.Range(0, shared).Select(item => (long)item), -1], own);
        Assert.Equal([.. Enumerable.Range(0, 3_000).Select(item => (long)item), -2], list);
        Assert.Throws<ArgumentOutOfRangeException>(() => list.SharePrefix(3_002));
    }
}
