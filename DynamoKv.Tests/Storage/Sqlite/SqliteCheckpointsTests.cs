// How far SQLite's write-ahead log grows before it is copied into the database and begins anew.
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.Rows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteCheckpointsTests : SqliteStoreTest
{
    private const int Late = 300, Early = 50, Commits = 400;

    // The commit that reaches a limit goes beyond it.
    private const int PagesOfCommit = 20;

    private static readonly SqliteStoreOptions Small = new() { Durability = SqliteDurability.Normal, CheckpointPages = Late, TableCheckpointPages = Early };

    private long LoggedPages => new FileInfo(Files.WriteAheadLog).Length / Small.PageBytes;

    [Fact]
    public void Commits_to_the_commit_log_alone_are_copied_late()
    {
        using var store = Open(Small);
        Repeat(store, number => store.Write(K("cart"), Value($"milk {number}")));
        Assert.InRange(LoggedPages, Late, Late + PagesOfCommit);
    }

    [Fact]
    public void Rows_that_go_into_the_table_are_copied_early()
    {
        using var store = Open(Small);
        Repeat(store, number => store.Write(K($"photo-{number}"), Value(new string('v', 70_000))));
        Assert.InRange(LoggedPages, Early, Early + (2 * PagesOfCommit));
    }

    [Fact]
    public void Rows_that_are_folded_are_copied_before_the_late_limit()
    {
        using var store = Open(Small with { FoldAfterRows = 20 });
        Repeat(store, number => store.Write(K($"cart-{number}"), Value("milk")));
        Assert.InRange(LoggedPages, Early, Late / 2);
    }

    [Fact]
    public void Notes_count_as_rows_of_the_table()
    {
        using var store = Open(Small);
        Repeat(store, number => store.WriteNote("note", BitConverter.GetBytes(number)));
        Assert.InRange(LoggedPages, Early, Early + PagesOfCommit);
    }

    [Fact]
    public void A_limit_that_is_set_alone_holds_for_all_pages()
    {
        using var store = Open(new() { Durability = SqliteDurability.Normal, CheckpointPages = 1_500 });
        Repeat(store, number => store.WriteNote("note", BitConverter.GetBytes(number)), commits: 2_000);
        Assert.InRange(LoggedPages, 1_500, 1_500 + PagesOfCommit);
    }

    [Fact]
    public void A_limit_of_no_pages_lets_no_commit_copy()
    {
        using var store = Open(Small with { CheckpointPages = 0 });
        Repeat(store, number => store.WriteNote("note", BitConverter.GetBytes(number)));
        Assert.InRange(LoggedPages, Commits, long.MaxValue);
    }

    [Fact]
    public void The_write_ahead_log_begins_anew_at_47_mebibytes()
    {
        using var store = Open(new() { Durability = SqliteDurability.Normal });
        Repeat(store, number => store.Write(K("cart"), Value($"milk {number}")), commits: 8_000);
        Assert.Equal(47, new FileInfo(Files.WriteAheadLog).Length >> 20);
    }

    private static void Repeat(SqliteReplicaStore store, Action<int> change, int commits = Commits)
    {
        for (var number = 0; number < commits; number++)
        {
            change(number);
            store.Commit();
        }
    }
}
