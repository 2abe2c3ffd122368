// What is held of the log in memory goes back to the last commit when the disk does.
using CsCheck;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.Rows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class MemtableTests
{
    [Fact]
    public void What_was_not_committed_can_be_taken_back() =>
        Gen.Select(Gen.Int[0, 3], Gen.Int[0, 900]).Array[1, 3_000].Sample(
            steps =>
            {
                var table = new Memtable();
                var now = new SortedDictionary<Key, long>(Utf8KeyOrder.Instance);
                var committed = new SortedDictionary<Key, long>(Utf8KeyOrder.Instance);
                var lastCommitted = 0L;
                for (var index = 0; index < steps.Length; index++)
                {
                    var (kind, number) = steps[index];
                    if (number == 0 && kind == 0)
                    {
                        table.TakeBack();
                        now = new(committed, Utf8KeyOrder.Instance);
                        Assert.Equal(lastCommitted, table.LastId);
                    }
                    else if (number < 4)
                    {
                        table.Commit();
                        (committed, lastCommitted) = (new(now, Utf8KeyOrder.Instance), table.LastId);
                    }
                    else if (number == 4)
                    {
                        table.Restart(table.LastId);
                        table.Commit();
                        now.Clear();
                        committed.Clear();
                        lastCommitted = table.LastId;
                    }
                    else
                    {
                        var id = table.LastId + 1;
                        var bytes = BytesOf(id);
                        table.Put(Named($"{number}"), new LoggedRow(id, bytes, default));
                        bytes.AsSpan().Clear(); // whoever gives them uses them again
                        now[K($"{number}")] = id;
                    }
                }

                Assert.Equal(now, Listed(table));
            },
            iter: 100);

    [Fact]
    public void A_row_comes_back_with_all_that_was_said_of_it()
    {
        var table = new Memtable();
        var longest = Named(new string('ä', Key.MaxBytes / 2));
        table.Put(longest, new LoggedRow(long.MaxValue, default, new RowWeight(1, 1, int.MaxValue)) { IsDamaged = true });

        Assert.True(table.TryGet(longest, out var row));
        Assert.Equal((long.MaxValue, 0, new RowWeight(1, 1, int.MaxValue), true), (row.Id, row.Bytes.Length, row.Weight, row.IsDamaged));
        Assert.False(table.TryGet(Named("ä"), out _));
    }

    [Fact]
    public void A_key_that_is_written_again_and_again_takes_no_more_memory()
    {
        var (table, key, bytes) = (new Memtable(), Named("cart"), new byte[200]);
        var before = GC.GetAllocatedBytesForCurrentThread();
        for (var id = 0; id < 10_000; id++)
        {
            table.Put(key, new LoggedRow(id + 1, bytes.AsMemory(id % 50), default));
            table.Commit();
        }

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000); // one block, where all are 2 MB
    }

    // Hashes that many keys share, and that lie at the end of the index.
    private static RowKey Named(string text) => new(Encoding.UTF8.GetBytes(text), -(text[0] * text[^1]));

    // Of any length, the longest too long for a block.
    private static byte[] BytesOf(long id)
    {
        var bytes = new byte[id * 7_919 % (id % 50 == 0 ? 20_000 : 700)];
        for (var index = 0; index < bytes.Length; index++)
        {
            bytes[index] = (byte)((id * 31) + index);
        }

        return bytes;
    }

    private static List<KeyValuePair<Key, long>> Listed(Memtable table)
    {
        var keys = new KeyMerge(default);
        table.Keys.AddTo(keys);
        var listed = new List<KeyValuePair<Key, long>>();
        while (keys.TryNext(out var key))
        {
            Assert.True(table.TryGet(key, out var row));
            Assert.Equal(BytesOf(row.Id), row.Bytes);
            listed.Add(new(key.ToKey(), row.Id));
        }

        Assert.Equal(listed.Count, table.Keys.Count);
        return listed;
    }
}
