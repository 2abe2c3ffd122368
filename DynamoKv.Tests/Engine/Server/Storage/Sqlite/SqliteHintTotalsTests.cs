// Tests that the totals of the hints stay correct across failed commits and restarts, without reading every hint.
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using SQLitePCL;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteHintTotalsTests : SqliteStoreTestBase
{
    private const int ManyHints = 2_000;

    private static readonly NodeId First = new("first"), Second = new("second"), Third = new("third");

    [Fact]
    public void A_failed_commit_does_not_read_every_hint()
    {
        using var store = OpenStore();
        CommitHints(store, ManyHints);
        store.RemoveHint(First, ToKey("key-0"));
        var instructions = 0;
        raw.sqlite3_progress_handler(store.Connection.Handle, 1, _ => ++instructions < 0 ? 1 : 0, null);
        raw.sqlite3_commit_hook(store.Connection.Handle, _ => 1, null);

        Assert.Throws<StoreFailedException>(store.Commit);
        Assert.InRange(instructions, 1, ManyHints / 2);
    }

    [Fact]
    public void A_commit_on_a_full_disk_restores_the_totals_of_the_previous_commit()
    {
        using var store = OpenStore();
        CommitHints(store, 3);
        var committed = store.HintTargets;
        ChangeEveryTarget(store);
        Assert.NotEqual(committed, store.HintTargets);
        for (var index = 0; index < 20; index++)
        {
            store.Write(ToKey($"row-{index}"), CreateValue(new string('v', 700)));
        }

        store.Connection.Execute("PRAGMA max_page_count = 1"); // SQLite raises this to the current size.

        Assert.Throws<StoreFullException>(store.Commit);
        Assert.Equal(committed, store.HintTargets);
    }

    [Fact]
    public void An_open_after_a_clean_close_uses_the_committed_totals_without_counting()
    {
        IReadOnlyList<HintTarget> committed;
        using (var store = OpenStore())
        {
            CommitHints(store, 3);
            committed = store.HintTargets;
            ChangeEveryTarget(store);
        }

        ExecuteSqlDirectly("UPDATE hints SET bytes = bytes + 1"); // Counting would find this change.
        using var reopened = OpenStore();
        Assert.Equal(committed, reopened.HintTargets);
    }

    [Theory]
    [InlineData("incarnation = incarnation + 1")] // An earlier release has run on the database.
    [InlineData("is_clean = 0")]
    public void An_open_counts_the_hints_if_the_saved_totals_may_be_outdated(string headerChange)
    {
        using (var store = OpenStore())
        {
            CommitHints(store, 3);
        }

        ExecuteSqlDirectly($"UPDATE store SET {headerChange}; DELETE FROM hints WHERE kept_since < 2");
        using var reopened = OpenStore();
        var target = Assert.Single(reopened.HintTargets);
        Assert.Equal((First, 1L), (target.Target, target.Count));
    }

    [Fact]
    public void Saved_totals_do_not_outlive_the_last_hint()
    {
        using (var store = OpenStore())
        {
            CommitHints(store, 1);
        }

        using (var store = OpenStore())
        {
            store.RemoveHint(First, ToKey("key-0"));
            store.RemoveHint(Second, ToKey("key-0"));
            store.Commit();
        }

        using var reopened = OpenStore();
        Assert.Empty(reopened.HintTargets);
    }

    private static Hint CreateHint(NodeId target, int index, string value = "milk") =>
        new(target, ToKey($"key-{index}"), CreateValue(value), new Instant(index));

    // Commits the given number of hints for the first target, and one for the second.
    private static void CommitHints(SqliteReplicaStore store, int count)
    {
        for (var index = 0; index < count; index++)
        {
            store.WriteHint(CreateHint(First, index));
        }

        store.WriteHint(CreateHint(Second, 0));
        store.Commit();
    }

    private static void ChangeEveryTarget(SqliteReplicaStore store)
    {
        store.RemoveHint(First, ToKey("key-0"));
        store.WriteHint(CreateHint(First, 1, "a longer value"));
        store.RemoveHint(Second, ToKey("key-0"));
        store.WriteHint(CreateHint(Third, 0));
    }
}
