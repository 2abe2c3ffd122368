// Tests the migration that adds classes to the archive.
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Classes;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Tests.Archive.Classes;

public sealed class ClassArchiveTests
{
    [Theory]
    [InlineData(4, "DROP TABLE run_acts; ALTER TABLE runs DROP COLUMN scenario_acts; PRAGMA user_version = 4;")]
    [InlineData(5, "")]
    public void An_older_archive_keeps_its_runs_and_can_store_classes(int version, string downgrade)
    {
        using var folder = new TemporaryFolder();
        var path = ReleasedFiles.Unpack("2d42acc", ArchiveDatabase.FileName, folder.Path);
        using (var old = new SqliteConnection($"Data Source={path};Pooling=False"))
        {
            Assert.Equal(version, old.QuerySingle<int>(downgrade + "PRAGMA user_version"));
        }

        using var database = ArchiveDatabase.Open(folder.Path);
        var classes = new ClassArchive(database);
        classes.Write("BCDFGH", "hash", DateTimeOffset.UnixEpoch, new Dictionary<string, string?> { ["topic"] = "{}" });

        Assert.Equal("{}", Assert.Single(classes.ReadAll()).Records["topic"]);
        Assert.Contains("figure-three", new RunArchive(database).ScenarioOf(2), StringComparison.Ordinal);
        Assert.NotEmpty(new RunArchive(database).LinesOf(2));
    }
}
