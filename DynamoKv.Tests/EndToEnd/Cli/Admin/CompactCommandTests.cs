using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests that the 'compact' command shrinks a database, and keeps its rows if it fails halfway.</summary>
public sealed class CompactCommandTests : SqliteStoreTestBase
{
    private const int KeptRows = 20;

    private static readonly string Value = new('x', 100_000);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_crash_or_a_failed_write_keeps_all_rows_and_a_second_attempt_shrinks_the_file(bool isCrash)
    {
        Requires.Unix("a file size limit");
        CreateSparseDatabase();

        // At the limit, a signal kills the process. If the signal is ignored, the write fails as on a full disk.
        var script = $"""
            ulimit -c 0; ulimit -f 1024; {(isCrash ? "" : "trap '' XFSZ;")}
            DOTNET_EnableWriteXorExecute=0 exec dotnet "$0" compact --id {NodeA} --data "$1"
            """;
        using var command = Process.Start("sh", ["-c", script, RealNode.DefaultAssemblyPath, RootDirectory]);
        await command.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.True(isCrash ? command.ExitCode > 128 : command.ExitCode == 1, $"Exit code {command.ExitCode}");
        Assert.True(!isCrash || new FileInfo(Files.WriteAheadLog).Length > Value.Length, "The rewrite had not started.");
        Assert.InRange(new FileInfo(Files.Database).Length, 3 * KeptRows * Value.Length, long.MaxValue);
        AssertRowsAreIntact();

        await CliRunner.RunAndGetOutputAsync("compact", "--id", NodeA.Value, "--data", RootDirectory);

        Assert.InRange(new FileInfo(Files.Database).Length, 0, 3 * KeptRows * Value.Length / 2);
        AssertRowsAreIntact();
    }

    private void CreateSparseDatabase()
    {
        CommitRows([.. Enumerable.Range(0, 3 * KeptRows).Select(number => ($"key-{number:00}", Value))]);
        using var store = OpenStore();
        for (var number = KeptRows; number < 3 * KeptRows; number++)
        {
            store.Write(ToKey($"key-{number:00}"), SiblingSet.Empty);
        }

        store.Commit();
    }

    private void AssertRowsAreIntact()
    {
        using var store = OpenStore();
        Assert.Equal(Enumerable.Range(0, KeptRows).Select(number => ($"key-{number:00}", CreateValue(Value))), ScanAll(store));
    }
}
