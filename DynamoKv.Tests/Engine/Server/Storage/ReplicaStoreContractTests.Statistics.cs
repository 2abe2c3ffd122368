// Contract tests for the row statistics that every store maintains.
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage;

public abstract partial class ReplicaStoreContractTests
{
    [Fact]
    public void Statistics_count_rows_tombstones_and_bytes()
    {
        using var store = Factory.Open(NodeA);
        store.Write(ToKey("é"), CreateSiblings("12345", "678"));
        store.Write(ToKey("gone"), CreateValue("1"));
        store.Write(ToKey("gone"), CreateTombstone(2));
        Assert.Equal(new StoreStatistics(2, 1, 0, 2 + 8 + 4), store.Statistics);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(5_000)] // Values of this size bypass the commit log of the SQLite store.
    public void Statistics_stay_correct_when_a_row_is_overwritten_without_being_read(int bytes)
    {
        using var store = Factory.Open(NodeA);
        store.Write(ToKey("é"), CreateValue(new string('v', bytes)));
        store.Write(ToKey("other"), CreateValue("1"));
        store.Commit();

        store.Assume(ToKey("é"), bytes);
        store.Write(ToKey("é"), CreateTombstone(2));
        store.Assume(ToKey("other"), 1); // This key is not written afterward.
        store.Write(ToKey("new"), CreateValue("12"));

        Assert.Equal(new StoreStatistics(3, 1, 0, 2 + 6 + 5), store.Statistics);
    }

    [Fact]
    public void Uncommitted_overwrites_are_rolled_back_along_with_their_statistics()
    {
        using (var lost = Factory.Open(NodeA))
        {
            lost.Write(ToKey("k"), CreateValue("old"));
            lost.Commit();
            foreach (var value in new[] { "one", "2", "3", new string('4', 99), new string('5', 99) })
            {
                lost.Write(ToKey("k"), CreateValue(value));
                Assert.Equal(1 + value.Length, lost.Statistics.Bytes);
            }
        }

        using var store = Factory.Open(NodeA);
        Assert.Equal((CreateValue("old"), 4L), (store.Read(ToKey("k")).Versions, store.Statistics.Bytes));
    }
}
