using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Tests that a crash or a full disk during an upgrade leaves a database that opens with its data.</summary>
public sealed class SqliteMigrationTests : SqliteStoreTestBase
{
    private static readonly SiblingSet Milk = CreateValue("milk");

    public static TheoryData<int> ReleasedVersions => [3, 4, 5];

    [Theory]
    [MemberData(nameof(ReleasedVersions))]
    public void Upgrade_resumes_after_a_crash_at_any_point(int version)
    {
        CreateLegacyDatabase(version, Milk);
        var database = File.ReadAllBytes(Files.Database);
        var log = MigrateAndReadWriteAheadLog();
        var versionsAfterCrash = new SortedSet<int>();

        // The step is less than a page, so the log ends inside each of its frames at least once.
        foreach (var length in Enumerable.Range(0, (log.Length / 3_000) + 1).Select(step => step * 3_000).Append(log.Length))
        {
            File.WriteAllBytes(Files.Database, database);
            File.WriteAllBytes(Files.WriteAheadLog, log[..length]);
            using (var connection = Connect())
            {
                versionsAfterCrash.Add(SqliteSchema.GetVersion(connection));
            }

            AssertOpensWithItsData();
        }

        Assert.Equal(Enumerable.Range(version, SqliteSchema.CurrentVersion - version + 1), versionsAfterCrash);
    }

    [Theory]
    [MemberData(nameof(ReleasedVersions))]
    public void Upgrade_resumes_after_a_full_disk(int version)
    {
        CreateLegacyDatabase(version, Milk);
        ExecuteSqlDirectly("VACUUM");
        var database = File.ReadAllBytes(Files.Database);
        var failures = 0;
        for (var freePages = 0; freePages < 6; freePages++)
        {
            File.WriteAllBytes(Files.Database, database);
            using (var connection = Connect())
            {
                connection.Execute($"PRAGMA max_page_count = {connection.QuerySingle<long>("PRAGMA page_count") + freePages}");
                var error = Record.Exception(() => SqliteSchema.Migrate(connection, SqliteSchema.Migrations));
                failures += error is SqliteException { SqliteErrorCode: raw.SQLITE_FULL } ? 1 : 0;
            }

            AssertOpensWithItsData();
        }

        Assert.InRange(failures, 1, 5);
    }

    private SqliteConnection Connect()
    {
        var connection = new SqliteConnection($"Data Source={Files.Database};Pooling=False");
        connection.Open();
        return connection;
    }

    private byte[] MigrateAndReadWriteAheadLog()
    {
        using var connection = Connect();
        SqliteSchema.Migrate(connection, SqliteSchema.Migrations);
        using var log = new FileStream(Files.WriteAheadLog, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var content = new byte[log.Length];
        log.ReadExactly(content);
        return content;
    }

    private void AssertOpensWithItsData()
    {
        using var store = OpenStore();
        Assert.Equal(SqliteSchema.CurrentVersion, SqliteSchema.GetVersion(store.Connection));
        Assert.Equal([("cart", Milk)], ScanAll(store));
    }
}
