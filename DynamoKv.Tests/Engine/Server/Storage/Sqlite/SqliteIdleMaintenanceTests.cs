// Tests the maintenance that the SQLite store performs while idle.
using Dapper;
using Microsoft.Data.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteIdleMaintenanceTests : SqliteStoreTestBase
{
    [Fact]
    public void Idle_maintenance_checkpoints_the_write_ahead_log()
    {
        using var store = OpenStore();
        // A large value is written to the commit log only if the log already contains its key.
        store.Write(ToKey("cart"), CreateValue("milk"));
        store.Write(ToKey("cart"), CreateValue(new string('v', 100_000)));
        store.Commit();
        var before = new FileInfo(Files.Database).Length;
        store.Tidy();

        Assert.True(new FileInfo(Files.Database).Length > before + 100_000, "The write-ahead log was not checkpointed.");
        Assert.Equal(RowState.Present, store.Read(ToKey("cart")).State);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Completed_reads_do_not_block_a_checkpoint(bool isBatchRead)
    {
        using var store = OpenStore();
        store.Write(ToKey("cart"), CreateValue(new string('v', 100_000)));
        store.Commit();

        if (isBatchRead)
        {
            store.Read(ToKey("cart"), _ => true);
            Assert.True(IsCheckpointBlocked());
            store.Commit();
        }
        else
        {
            store.Read(ToKey("cart"));
        }

        Assert.False(IsCheckpointBlocked());
    }

    [Fact]
    public void Idle_maintenance_does_not_commit_pending_writes()
    {
        using (var store = OpenStore())
        {
            store.Write(ToKey("cart"), CreateValue("milk"));
            store.Tidy();
        }

        using var reopened = OpenStore();
        Assert.Equal(0, reopened.Statistics.Keys);
    }

    [Fact]
    public void Store_sets_a_five_second_busy_timeout()
    {
        using var store = OpenStore();
        Assert.Equal(5_000, store.Connection.QuerySingle<long>("PRAGMA busy_timeout"));
    }

    private bool IsCheckpointBlocked()
    {
        using var other = new SqliteConnection($"Data Source={Files.Database};Pooling=False");
        // The first result column is the "busy" flag.
        return other.ExecuteScalar<bool>("PRAGMA wal_checkpoint(TRUNCATE)");
    }
}
