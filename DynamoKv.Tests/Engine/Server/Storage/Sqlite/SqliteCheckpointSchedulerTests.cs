// Tests how large SQLite's write-ahead log grows before a checkpoint resets it.
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteCheckpointSchedulerTests : SqliteStoreTestBase
{
    private const int LogPageLimit = 300, TablePageLimit = 50, CommitCount = 400;

    // The number of pages by which a single commit can exceed a checkpoint limit.
    private const int MaxPagesPerCommit = 20;

    private static readonly SqliteStoreOptions SmallWalOptions =
        new()
        {
            Durability = SqliteDurability.Normal,
            CheckpointPages = LogPageLimit,
            TableCheckpointPages = TablePageLimit
        };

    private long WalPageCount => new FileInfo(Files.WriteAheadLog).Length / SmallWalOptions.PageBytes;

    [Fact]
    public void Writes_to_the_commit_log_use_the_higher_checkpoint_threshold()
    {
        using var store = OpenStore(SmallWalOptions);
        CommitRepeatedly(store, number => store.Write(ToKey("cart"), CreateValue($"milk {number}")));
        Assert.InRange(WalPageCount, LogPageLimit, LogPageLimit + MaxPagesPerCommit);
    }

    [Slow]
    [Fact]
    public void Writes_to_the_main_table_use_the_lower_checkpoint_threshold()
    {
        using var store = OpenStore(SmallWalOptions);
        CommitRepeatedly(store, number => store.Write(ToKey($"photo-{number}"), CreateValue(new string('v', 70_000))));
        Assert.InRange(WalPageCount, TablePageLimit, TablePageLimit + (2 * MaxPagesPerCommit));
    }

    [Fact]
    public void Memtable_flushes_trigger_an_earlier_checkpoint()
    {
        using var store = OpenStore(SmallWalOptions with { FoldAfterRows = 20 });
        CommitRepeatedly(store, number => store.Write(ToKey($"cart-{number % 60}"), CreateValue("milk")));
        Assert.InRange(WalPageCount, TablePageLimit, LogPageLimit / 2);
    }

    [Fact]
    public void Metadata_writes_use_the_lower_checkpoint_threshold()
    {
        using var store = OpenStore(SmallWalOptions);
        CommitRepeatedly(store, number => store.WriteMetadata("note", BitConverter.GetBytes(number)));
        Assert.InRange(WalPageCount, TablePageLimit, TablePageLimit + MaxPagesPerCommit);
    }

    [Fact]
    public void All_writes_share_one_checkpoint_threshold_if_no_table_threshold_is_set()
    {
        using var store = OpenStore(new() { Durability = SqliteDurability.Normal, CheckpointPages = 1_500 });
        CommitRepeatedly(store, number => store.WriteMetadata("note", BitConverter.GetBytes(number)), commits: 2_000);
        Assert.InRange(WalPageCount, 1_500, 1_500 + MaxPagesPerCommit);
    }

    [Fact]
    public void Checkpoint_threshold_of_zero_disables_automatic_checkpoints()
    {
        using var store = OpenStore(SmallWalOptions with { CheckpointPages = 0 });
        CommitRepeatedly(store, number => store.WriteMetadata("note", BitConverter.GetBytes(number)));
        Assert.InRange(WalPageCount, CommitCount, long.MaxValue);
    }

    [Slow]
    [Fact]
    public void Write_ahead_log_is_reset_at_47_MiB_by_default()
    {
        using var store = OpenStore(new() { Durability = SqliteDurability.Normal });
        CommitRepeatedly(store, number => store.Write(ToKey("cart"), CreateValue($"milk {number}")), commits: 8_000);
        Assert.Equal(47, new FileInfo(Files.WriteAheadLog).Length >> 20);
    }

    private static void CommitRepeatedly(SqliteReplicaStore store, Action<int> change, int commits = CommitCount)
    {
        for (var number = 0; number < commits; number++)
        {
            change(number);
            store.Commit();
        }
    }
}
