// What a store does when nothing else is to be done.
using Dapper;
using Microsoft.Data.Sqlite;
using static DynamoKv.Tests.Storage.Rows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteTidyTests : SqliteStoreTest
{
    [Fact]
    public void When_it_is_idle_the_log_moves_into_the_database()
    {
        using var store = Open();
        store.Write(K("cart"), Value("milk")); // a large value takes the log only behind a row of its key
        store.Write(K("cart"), Value(new string('v', 100_000)));
        store.Commit();
        var before = new FileInfo(Files.Database).Length;
        store.Tidy();

        Assert.True(new FileInfo(Files.Database).Length > before + 100_000, "The log stayed where it was.");
        Assert.Equal(RowState.Present, store.Read(K("cart")).State);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Reads_of_the_table_keep_nobody_from_emptying_the_log_once_they_are_over(bool isOfBatch)
    {
        using var store = Open();
        store.Write(K("cart"), Value(new string('v', 100_000)));
        store.Commit();

        if (isOfBatch)
        {
            store.Read(K("cart"), _ => true);
            Assert.True(IsInTheWay());
            store.Commit();
        }
        else
        {
            store.Read(K("cart"));
        }

        Assert.False(IsInTheWay());
    }

    [Fact]
    public void What_is_not_committed_is_left_alone()
    {
        using (var store = Open())
        {
            store.Write(K("cart"), Value("milk"));
            store.Tidy();
        }

        using var reopened = Open();
        Assert.Equal(0, reopened.Statistics.Keys);
    }

    [Fact]
    public void A_store_waits_for_somebody_who_looks_at_the_database_for_a_moment()
    {
        using var store = Open();
        Assert.Equal(5_000, store.Connection.QuerySingle<long>("PRAGMA busy_timeout"));
    }

    private bool IsInTheWay()
    {
        using var other = new SqliteConnection($"Data Source={Files.Database};Pooling=False");
        return other.ExecuteScalar<bool>("PRAGMA wal_checkpoint(TRUNCATE)"); // its first column: "busy"
    }
}
