// Tests the memtable, including rollback to the last commit.
using CsCheck;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class MemtableTests
{
    [Fact]
    public void Rollback_restores_the_memtable_to_the_last_commit() =>
        Gen.Select(Gen.Int[0, 3], Gen.Int[0, 900]).Array[1, 3_000].ForAll(
            steps =>
            {
                var table = new Memtable();
                var current = new SortedDictionary<Key, long>(Utf8KeyOrder.Instance);
                var committed = new SortedDictionary<Key, long>(Utf8KeyOrder.Instance);
                var lastCommitted = 0L;
                for (var index = 0; index < steps.Length; index++)
                {
                    var (kind, number) = steps[index];
                    if (number == 0 && kind == 0)
                    {
                        table.Rollback();
                        current = new(committed, Utf8KeyOrder.Instance);
                        Assert.Equal(lastCommitted, table.LastId);
                    }
                    else if (number < 4)
                    {
                        table.Commit();
                        (committed, lastCommitted) = (new(current, Utf8KeyOrder.Instance), table.LastId);
                    }
                    else if (number == 4)
                    {
                        table.Reset(table.LastId);
                        table.Commit();
                        current.Clear();
                        committed.Clear();
                        lastCommitted = table.LastId;
                    }
                    else
                    {
                        var id = table.LastId + 1;
                        var bytes = CreateRowBytes(id);
                        table.Put(CreateCollidingKey($"{number}"), new CommitLogRow(id, bytes, default));
                        bytes.AsSpan().Clear(); // Callers reuse their buffers, so the memtable must have made a copy.
                        current[ToKey($"{number}")] = id;
                    }
                }

                Assert.Equal(current, ListEntries(table));
            },
            iter: 100);

    [Fact]
    public void Memtable_preserves_all_row_metadata()
    {
        var table = new Memtable();
        var longest = CreateCollidingKey(new string('ä', Key.MaxBytes / 2));
        table.Put(longest, new CommitLogRow(long.MaxValue, default, new RowWeight(1, 1, int.MaxValue)) { IsCorrupt = true });

        Assert.True(table.TryGet(longest, out var row));
        Assert.Equal((long.MaxValue, 0, new RowWeight(1, 1, int.MaxValue), true), (row.Id, row.Bytes.Length, row.Weight, row.IsCorrupt));
        Assert.False(table.TryGet(CreateCollidingKey("ä"), out _));
    }

    [Fact]
    public void Repeated_overwrites_of_a_key_reuse_memory()
    {
        var (table, key, bytes) = (new Memtable(), CreateCollidingKey("cart"), new byte[200]);
        var before = GC.GetAllocatedBytesForCurrentThread();
        for (var id = 0; id < 10_000; id++)
        {
            table.Put(key, new CommitLogRow(id + 1, bytes.AsMemory(id % 50), default));
            table.Commit();
        }

        // The limit allows one memory block. Storing every version would take 2 MB.
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000);
    }

    // Uses a weak hash so that many keys collide and land at the end of the index.
    private static RowKey CreateCollidingKey(string text) => new(Encoding.UTF8.GetBytes(text), -(text[0] * text[^1]));

    // Returns byte arrays of varying length. Some arrays are larger than a memtable block.
    private static byte[] CreateRowBytes(long id)
    {
        var bytes = new byte[id * 7_919 % (id % 50 == 0 ? 20_000 : 700)];
        for (var index = 0; index < bytes.Length; index++)
        {
            bytes[index] = (byte)((id * 31) + index);
        }

        return bytes;
    }

    private static List<KeyValuePair<Key, long>> ListEntries(Memtable table)
    {
        var keys = new SortedKeyMerger(default);
        table.Keys.AddRunsTo(keys);
        var listed = new List<KeyValuePair<Key, long>>();
        while (keys.TryGetNext(out var key))
        {
            Assert.True(table.TryGet(key, out var row));
            Assert.Equal(CreateRowBytes(row.Id), row.Bytes);
            listed.Add(new(key.ToKey(), row.Id));
        }

        Assert.Equal(listed.Count, table.Keys.Count);
        return listed;
    }
}
