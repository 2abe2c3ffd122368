using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage;

/// <summary>
/// Contract tests for hint and metadata storage that every store implementation must pass. These tests may use only the
/// store interfaces.
/// </summary>
public abstract class HintStoreContractTests : IDisposable
{
    private static readonly NodeId B = new("B"), C = new("C");

    protected abstract IStoreFactory Factory { get; }

    public virtual void Dispose()
    {
        Factory.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public void Committed_hint_survives_reopening_the_store()
    {
        using (var store = Factory.Open(NodeA))
        {
            store.WriteHint(CreateHint(B, "cart", "milk", 7));
            store.Commit();
        }

        using var reopened = Factory.Open(NodeA);
        AssertHintsEqual(CreateHint(B, "cart", "milk", 7), reopened.ReadHint(B, ToKey("cart")));
        Assert.Equal([(B, 1, 8, 7)], GetTotals(reopened));
    }

    [Fact]
    public void Uncommitted_hints_and_metadata_are_discarded_when_the_store_is_reopened()
    {
        using (var store = Factory.Open(NodeA))
        {
            store.WriteHint(CreateHint(B, "cart", "milk", 7));
            store.WriteMetadata("plan", new byte[] { 1 });
            store.Commit();
            store.WriteHint(CreateHint(B, "cart", "bread", 8));
            store.WriteHint(CreateHint(C, "cart", "milk", 8));
            store.RemoveHint(B, ToKey("cart"));
            store.WriteMetadata("plan", null);
            store.WriteMetadata("membership", new byte[] { 2 });
        }

        using var reopened = Factory.Open(NodeA);
        AssertHintsEqual(CreateHint(B, "cart", "milk", 7), reopened.ReadHint(B, ToKey("cart")));
        Assert.Equal([B], reopened.HintTargets.Select(target => target.Target));
        Assert.Equal(new byte[] { 1 }, reopened.ReadMetadata("plan")!);
        Assert.Null(reopened.ReadMetadata("membership"));
    }

    [Fact]
    public void Hints_for_a_target_are_returned_oldest_first_up_to_the_limit()
    {
        using var store = Factory.Open(NodeA);
        store.WriteHint(CreateHint(B, "cart:2", "milk", 5));
        store.WriteHint(CreateHint(B, "cart:3", "milk", 3));
        store.WriteHint(CreateHint(B, "cart:1", "milk", 5));
        store.WriteHint(CreateHint(C, "cart:4", "milk", 1));
        Assert.Equal(["cart:3", "cart:1", "cart:2"], store.HintsFor(B, 10).Select(hint => hint.Key.Text));
        Assert.Equal(["cart:3", "cart:1"], store.HintsFor(B, 2).Select(hint => hint.Key.Text));
        Assert.Equal([ToKey("cart:3"), ToKey("cart:1")], store.HintKeysFor(B, 2));
        Assert.Empty(store.HintsFor(new NodeId("D"), 10));
        Assert.Empty(store.HintKeysFor(new NodeId("D"), 10));
    }

    [Fact]
    public void A_scan_by_age_resumes_after_a_hint_even_if_that_hint_was_removed()
    {
        using var store = Factory.Open(NodeA);
        store.WriteHint(CreateHint(B, "b", "milk", 5));
        store.WriteHint(CreateHint(B, "z", "milk", 3));
        store.WriteHint(CreateHint(B, "a", "milk", 5));
        store.WriteHint(CreateHint(B, "ab", "milk", 5));
        store.WriteHint(CreateHint(C, "c", "milk", 4));

        var first = store.HintPositionsAfter(B, null, 2);
        var second = store.HintPositionsAfter(B, first[^1], 9);
        store.RemoveHint(B, ToKey("a"));

        Assert.Equal(["z", "a", "ab", "b"], first.Concat(second).Select(position => position.Key.Text));
        Assert.Equal(second, store.HintPositionsAfter(B, first[^1], 9));
        Assert.Empty(store.HintPositionsAfter(B, second[^1], 9));
        Assert.Empty(store.HintPositionsAfter(new NodeId("D"), null, 9));
    }

    [Fact]
    public void The_keys_of_all_hints_can_be_scanned_in_order()
    {
        using var store = Factory.Open(NodeA);
        store.WriteHint(CreateHint(B, "c", "milk", 1));
        store.WriteHint(CreateHint(B, "a", "milk", 2));
        store.WriteHint(CreateHint(C, "a", "milk", 3));
        store.WriteHint(CreateHint(C, "ab", "milk", 4));

        Assert.Equal([ToKey("a"), ToKey("ab")], store.HintKeysAfter(null, 2));
        Assert.Equal([ToKey("ab"), ToKey("c")], store.HintKeysAfter(ToKey("a"), 9));
    }

    [Fact]
    public void New_hint_replaces_the_hint_for_the_same_target_and_key()
    {
        using var store = Factory.Open(NodeA);
        store.WriteHint(CreateHint(B, "cart", "milk", 5));
        store.WriteHint(CreateHint(B, "cart", "cheese", 5));
        store.WriteHint(CreateHint(C, "cart", "milk", 6));
        Assert.Equal([(B, 1, 10, 5), (C, 1, 8, 6)], GetTotals(store));
        Assert.Equal([B, C], store.HintsOf(ToKey("cart")).Select(hint => hint.Target));
        store.RemoveHint(B, ToKey("cart"));
        store.RemoveHint(B, ToKey("cart"));
        Assert.Equal([C], store.HintTargets.Select(target => target.Target));
        Assert.Null(store.ReadHint(B, ToKey("cart")));
    }

    [Fact]
    public void Timestamp_of_the_oldest_hint_is_updated_when_hints_change()
    {
        using var store = Factory.Open(NodeA);
        store.WriteHint(CreateHint(B, "a", "milk", 1));
        store.WriteHint(CreateHint(B, "b", "milk", 2));
        store.WriteHint(CreateHint(B, "c", "milk", 3));
        store.RemoveHint(B, ToKey("a"));
        store.WriteHint(CreateHint(B, "b", "tea", 4));
        Assert.Equal([(B, 2, 9, 3)], GetTotals(store));
        Assert.Equal([ToKey("c"), ToKey("b")], store.HintKeysFor(B, 10));
    }

    [Fact]
    public void Totals_match_the_stored_hints_after_any_changes_and_after_reopening()
    {
        var random = new DeterministicRandom(1);
        for (var round = 0; round < 3; round++)
        {
            using var store = Factory.Open(NodeA);
            for (var step = 0; step < 150; step++)
            {
                var hints = store.HintsFor(B, 99).Concat(store.HintsFor(C, 99)).GroupBy(hint => hint.Target);
                Assert.Equal(hints.Select(AddUp), store.HintTargets);

                var (target, key) = (random.NextBool(0.5) ? B : C, new string('k', 1 + random.NextInt32(4)));
                store.ReadHint(random.NextBool(0.7) ? target : B, ToKey(random.NextBool(0.7) ? key : "k"));
                if (random.NextBool(0.4))
                {
                    store.RemoveHint(target, ToKey(key));
                }
                else
                {
                    store.WriteHint(CreateHint(target, key, new string('v', step), random.NextInt32(5)));
                }
            }

            store.Commit();
        }

        static HintTarget AddUp(IGrouping<NodeId, Hint> hints) =>
            new(hints.Key, hints.Count(), hints.Sum(hint => hint.Bytes), hints.Min(hint => hint.KeptSince))
            {
                DiskBytes = hints.Sum(hint => hint.DiskBytes),
            };
    }

    [Fact]
    public void Hints_are_excluded_from_reads_scans_and_row_statistics()
    {
        using var store = Factory.Open(NodeA);
        store.WriteHint(CreateHint(B, "cart", "milk", 5));
        Assert.Equal(RowState.Missing, store.Read(ToKey("cart")).State);
        Assert.Equal(0, store.Statistics.Keys);
        Assert.Empty(store.Scan(null, 10));
    }

    [Fact]
    public void Metadata_entry_can_be_written_replaced_and_removed()
    {
        using var store = Factory.Open(NodeA);
        Assert.Null(store.ReadMetadata("plan"));
        store.WriteMetadata("plan", Array.Empty<byte>());
        Assert.Empty(store.ReadMetadata("plan")!);
        store.WriteMetadata("plan", new byte[] { 1, 2 });
        Assert.Equal(new byte[] { 1, 2 }, store.ReadMetadata("plan")!);
        store.WriteMetadata("plan", null);
        Assert.Null(store.ReadMetadata("plan"));
    }

    private static (NodeId Target, long Count, long Bytes, long Oldest)[] GetTotals(IReplicaStore store) =>
        [.. store.HintTargets.Select(hints => (hints.Target, hints.Count, hints.Bytes, hints.Oldest.Microseconds))];

    private static Hint CreateHint(NodeId target, string key, string value, long since) =>
        new(target, ToKey(key), CreateValue(value), new Instant(since));

    private static void AssertHintsEqual(Hint expected, Hint? actual)
    {
        Assert.NotNull(actual);
        Assert.Equal((expected.Target, expected.Key, expected.KeptSince), (actual.Target, actual.Key, actual.KeptSince));
        Assert.Equal(expected.Versions, actual.Versions);
    }
}
