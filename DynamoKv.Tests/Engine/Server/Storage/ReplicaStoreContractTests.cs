using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage;

/// <summary>
/// Contract tests that every replica store implementation must pass. These tests may use only the store interfaces.
/// </summary>
public abstract partial class ReplicaStoreContractTests : IDisposable
{
    protected abstract IStoreFactory Factory { get; }

    public virtual void Dispose()
    {
        Factory.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public void Store_exposes_its_node_id()
    {
        using var store = Factory.Open(NodeA);
        Assert.Equal(NodeA, store.Node);
    }

    [Fact]
    public void Read_returns_missing_for_a_key_that_was_never_written()
    {
        using var store = Factory.Open(NodeA);
        Assert.Equal(new StoredRow(RowState.Missing, SiblingSet.Empty), store.Read(ToKey("cart")));
    }

    [Fact]
    public void Read_sees_an_uncommitted_write()
    {
        using var store = Factory.Open(NodeA);
        store.Write(ToKey("cart"), CreateValue("milk"));
        Assert.Equal(new StoredRow(RowState.Present, CreateValue("milk")), store.Read(ToKey("cart")));
    }

    [Fact]
    public void Write_replaces_the_existing_row()
    {
        using var store = Factory.Open(NodeA);
        store.Write(ToKey("cart"), CreateValue("milk"));
        store.Write(ToKey("cart"), CreateSiblings("milk", "bread"));
        Assert.Equal(CreateSiblings("milk", "bread"), store.Read(ToKey("cart")).Versions);
    }

    [Fact]
    public void Writing_an_empty_sibling_set_removes_the_row()
    {
        using var store = Factory.Open(NodeA);
        store.Write(ToKey("cart"), CreateTombstone());
        store.Write(ToKey("cart"), SiblingSet.Empty);
        Assert.Equal(RowState.Missing, store.Read(ToKey("cart")).State);
        Assert.Equal(default, store.Statistics);
    }

    [Fact]
    public void Committed_rows_survive_reopening_the_store()
    {
        using (var store = Factory.Open(NodeA))
        {
            store.Write(ToKey("cart"), CreateValue("milk"));
            store.Commit();
        }

        using var reopened = Factory.Open(NodeA);
        Assert.Equal(CreateValue("milk"), reopened.Read(ToKey("cart")).Versions);
        Assert.Equal(1, reopened.Statistics.Keys);
    }

    [Fact]
    public void Closing_the_store_rolls_back_uncommitted_writes()
    {
        using (var store = Factory.Open(NodeA))
        {
            store.Write(ToKey("kept"), CreateValue("old"));
            store.Write(ToKey("removed"), CreateValue("here"));
            store.Commit();
            store.Write(ToKey("kept"), CreateValue("new", 2));
            store.Write(ToKey("kept"), CreateValue("newer", 3));
            store.Write(ToKey("added"), CreateValue("gone"));
            store.Write(ToKey("removed"), SiblingSet.Empty);
        }

        using var reopened = Factory.Open(NodeA);
        Assert.Equal([new(ToKey("kept"), CreateValue("old")), new(ToKey("removed"), CreateValue("here"))], reopened.Scan(null, 10));
        Assert.Equal(new StoreStatistics(2, 0, 0, "keptold".Length + "removedhere".Length), reopened.Statistics);
    }

    [Fact]
    public void Commit_succeeds_with_no_pending_writes()
    {
        using var store = Factory.Open(NodeA);
        store.Commit();
        Assert.Equal(default, store.Statistics);
    }

    [Fact]
    public void BeginIncarnation_returns_an_increasing_number()
    {
        using var store = Factory.Open(NodeA);
        Assert.Equal([1, 2, 3], [store.BeginIncarnation(0), store.BeginIncarnation(1), store.BeginIncarnation(3)]);
    }

    [Fact]
    public void BeginIncarnation_returns_at_least_the_requested_minimum()
    {
        using var store = Factory.Open(NodeA);
        Assert.Equal([7, 8], [store.BeginIncarnation(7), store.BeginIncarnation(5)]);
    }

    [Fact]
    public void Committed_incarnation_is_never_reused()
    {
        using (var store = Factory.Open(NodeA))
        {
            store.BeginIncarnation(4);
            store.Commit();
        }

        using var reopened = Factory.Open(NodeA);
        Assert.Equal(5, reopened.BeginIncarnation(0));
    }

    [Fact]
    public void Uncommitted_incarnation_is_rolled_back()
    {
        using (var store = Factory.Open(NodeA))
        {
            store.BeginIncarnation(4);
        }

        using var reopened = Factory.Open(NodeA);
        Assert.Equal(1, reopened.BeginIncarnation(0));
    }

    [Fact]
    public void Scan_returns_keys_in_utf8_byte_order()
    {
        using var store = Factory.Open(NodeA);
        foreach (var key in new[] { "b", "\U0001F600", "a", "\uFFFD", "ab", "é" })
        {
            store.Write(ToKey(key), CreateValue(key));
        }

        Assert.Equal(["a", "ab", "b", "é", "\uFFFD", "\U0001F600"], store.Scan(null, 10).Select(row => row.Key.Text));
    }

    [Fact]
    public void Scan_can_resume_after_a_key_that_does_not_exist()
    {
        using var store = Factory.Open(NodeA);
        foreach (var key in new[] { "a", "c", "e", "g" })
        {
            store.Write(ToKey(key), CreateValue(key));
        }

        Assert.Equal(["c", "e"], store.Scan(ToKey("b"), 2).Select(row => row.Key.Text));
        Assert.Equal(["g"], store.Scan(ToKey("e"), 2).Select(row => row.Key.Text));
        Assert.Empty(store.Scan(ToKey("g"), 2));
    }

    [Theory]
    [InlineData(0, "a")]
    [InlineData(10, "a")]
    [InlineData(11, "ab")]
    [InlineData(21, "abc")]
    [InlineData(1_000, "abcd")]
    public void Scan_stops_after_the_row_that_reaches_the_byte_limit(int bytes, string keys)
    {
        using var store = Factory.Open(NodeA);
        store.Write(ToKey("a"), CreateValue("123456789"));
        store.Write(ToKey("c"), CreateValue("123456789"));
        store.Commit();
        store.Tidy(); // The SQLite store has now flushed these rows. Later rows go to the commit log.
        store.Write(ToKey("b"), CreateValue("123456789"));
        store.Write(ToKey("d"), CreateValue("123456789"));

        Assert.Equal(keys, string.Concat(store.Scan(null, 10, bytes).Select(row => row.Key.Text)));
    }

    [Fact]
    public void Scan_rejects_a_limit_of_zero()
    {
        using var store = Factory.Open(NodeA);
        Assert.Throws<ArgumentOutOfRangeException>(() => store.Scan(null, 0));
    }

    [Fact]
    public void Scan_includes_rows_added_since_the_previous_scan()
    {
        using var store = Factory.Open(NodeA);
        store.Write(ToKey("b"), CreateValue("1"));
        Assert.Single(store.Scan(null, 10));
        store.Write(ToKey("a"), CreateValue("2"));
        Assert.Equal(["a", "b"], store.Scan(null, 10).Select(row => row.Key.Text));
    }

    [Fact]
    public void Maximum_length_key_and_large_value_round_trip()
    {
        var key = ToKey(new string('k', 1024));
        var large = CreateValue(new string('v', 1 << 20));
        using (var store = Factory.Open(NodeA))
        {
            store.Write(key, large);
            store.Commit();
        }

        using var reopened = Factory.Open(NodeA);
        Assert.Equal(large, reopened.Read(key).Versions);
    }

    [Fact]
    public void Stores_of_different_nodes_are_isolated()
    {
        using var first = Factory.Open(NodeA);
        using var second = Factory.Open(NodeB);
        first.Write(ToKey("cart"), CreateValue("milk"));
        first.Commit();
        Assert.Equal(RowState.Missing, second.Read(ToKey("cart")).State);
    }

    [Fact]
    public void Opening_a_store_that_is_already_open_is_rejected()
    {
        using (Factory.Open(NodeA))
        {
            var refusal = Assert.Throws<StoreRefusedException>(() => Factory.Open(NodeA));
            Assert.Contains("already open", refusal.Message, StringComparison.Ordinal);
        }

        Factory.Open(NodeA).Dispose();
    }

    [Fact]
    public void Erase_removes_all_rows_and_resets_the_incarnation()
    {
        using (var store = Factory.Open(NodeA))
        {
            store.BeginIncarnation(9);
            store.Write(ToKey("cart"), CreateValue("milk"));
            store.Commit();
        }

        Factory.Erase(NodeA);
        using var empty = Factory.Open(NodeA);
        Assert.Equal(default, empty.Statistics);
        Assert.Equal(1, empty.BeginIncarnation(0));
    }

    [Fact]
    public void Erase_is_rejected_while_the_store_is_open()
    {
        using var store = Factory.Open(NodeA);
        store.Write(ToKey("cart"), CreateValue("milk"));
        Assert.Throws<StoreRefusedException>(() => Factory.Erase(NodeA));
        Assert.Equal(RowState.Present, store.Read(ToKey("cart")).State);
    }

    [Fact]
    public void Erasing_a_nonexistent_store_is_a_no_op()
    {
        Factory.Erase(NodeA);
        using var store = Factory.Open(NodeA);
        Assert.Equal(default, store.Statistics);
    }

    [Fact]
    public void Disposed_store_throws_ObjectDisposedException()
    {
        var store = Factory.Open(NodeA);
        store.Dispose();
        store.Dispose();
        Assert.Throws<ObjectDisposedException>(() => store.Read(ToKey("cart")));
        Assert.Throws<ObjectDisposedException>(() => store.Write(ToKey("cart"), CreateValue("milk")));
        Assert.Throws<ObjectDisposedException>(store.Commit);
    }

    [Fact]
    public void Disposing_the_factory_closes_all_open_stores()
    {
        var store = Factory.Open(NodeA);
        Factory.Dispose();
        Assert.Throws<ObjectDisposedException>(() => store.Read(ToKey("cart")));
    }
}
