using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Storage.Backup;
using DynamoKv.Tests.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests where 'restore' and 'compact' write their files, and which user owns them.</summary>
public sealed class OfflineCommandFolderTests : SqliteStoreTestBase
{
    [Theory]
    [InlineData("dynamokv restore --file backup --id $node --data service/nodes")]
    [InlineData("! head -n 2 backup | dynamokv restore --file - --id $node --data service/nodes")]
    [InlineData("rm service/old/$node/replica.lock; dynamokv compact --id $node --data service/old")]
    public async Task Root_leaves_only_files_that_the_service_user_owns(string command)
    {
        Requires.LinuxRoot();
        CommitRows(("cart", "milk"));
        using (var store = OpenStore())
        {
            await using var file = File.CreateText(Path.Combine(RootDirectory, "backup"));
            TestBackups.Write(store, file.WriteLine);
        }

        var owners = await RunAsync($"""
            mkdir -p service/old; mv $node service/old; chown -R 65534:65533 service
            {command} > /dev/null
            find service -printf '%U:%G\n' | sort -u
            """);

        Assert.Equal("65534:65533\n", owners);
    }

    [Theory]
    [InlineData("dynamokv compact --id $node")]
    [InlineData("""echo '{"key":"cart","value":"milk"}' | dynamokv backup --check -""")]
    public async Task Temporary_copies_go_to_the_data_folder(string command)
    {
        Requires.Linux("GNU file utilities");

        // SQLite creates its copy only if the rows exceed the page cache.
        CommitRows([.. Enumerable.Range(0, 250).Select(number => ($"key-{number}", new string('x', 100_000)))]);

        var changeTime = await RunAsync($"""
            mkdir scratch; touch -d @1000 scratch
            export TMPDIR=$PWD/scratch DynamoKv__Storage__Folder=$PWD DOTNET_EnableDiagnostics=0
            {command} > /dev/null
            stat -c %Y scratch; find . -name '*.part'
            """);

        Assert.Equal("1000\n", changeTime);
    }

    private async Task<string> RunAsync(string script)
    {
        const string Prelude = """node=$1; dynamokv() { dotnet "$0" "$@"; }; """;
        string[] arguments = ["-ec", Prelude + script, RealNode.DefaultAssemblyPath, NodeA.Value];
        using var shell = Process.Start(
            new ProcessStartInfo("sh", arguments) { WorkingDirectory = RootDirectory, RedirectStandardOutput = true })!;
        var output = await shell.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await shell.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(0, shell.ExitCode);
        return output;
    }
}
