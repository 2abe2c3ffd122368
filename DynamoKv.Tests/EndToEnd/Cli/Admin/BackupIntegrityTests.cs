using System.Diagnostics;
using System.Runtime.Versioning;
using Dapper;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Hosting.Startup;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests backups through pipes, and the commands that must report a corrupt row.</summary>
public sealed class BackupIntegrityTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task A_corrupt_row_fails_backup_export_and_repair_until_it_is_rewritten()
    {
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.StopAsync(0);
        using (var database = new SqliteConnection($"Data Source={_nodes.Folder("a/node-1/replica.db")};Pooling=False"))
        {
            await database.ExecuteAsync("UPDATE log SET checksum = 1; UPDATE rows SET checksum = 1");

            // As after a concurrent insert, the header's count does not exceed the number of readable rows.
            await database.ExecuteAsync("UPDATE store SET keys = 0");
        }

        await _nodes.StartAsync(0, "a/node-1");
        var file = _nodes.Folder("node.backup");

        await AssertExitAsync(1, "1 corrupt row", "backup", "--out", file);
        await AssertExitAsync(1, "1 corrupt row", "backup", "--export", "--out", file);
        await AssertExitAsync(1, "--seeds", "admin", "repair");
        Assert.False(File.Exists(file));
        await _nodes.SucceedAsync(0, "PUT", "data/shelf");
        await AssertExitAsync(0, "1 corrupt row", "backup", "--export", "--partial", "--out", file);
        await AssertExitAsync(1, "incomplete", "backup", "--check", file);
        await AssertExitAsync(0, "incomplete", "backup", "--partial", "--out", file);
        await AssertExitAsync(1, "incomplete", "backup", "--check", file);
        await AssertExitAsync(0, "incomplete", "backup", "--check", file, "--partial");
        await AssertExitAsync(1, "no member", "backup", "--all", "--out", _nodes.Folder("all"));
        await AssertExitAsync(0, "only part of", "backup", "--all", "--partial", "--out", _nodes.Folder("all"));
        await AssertExitAsync(1, "1 corrupt row", "backup", "--check", _nodes.Folder("all"));
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await AssertExitAsync(0, "2 rows", "backup", "--out", file);
    }

    [Fact]
    public async Task A_backup_of_a_rebuilding_node_warns_and_keeps_the_earlier_backup()
    {
        var file = _nodes.Folder("node.backup");
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart?w=3");
        await AssertExitAsync(0, "1 row", "backup", "--out", file);
        var complete = await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken);

        // The rebuild copies the key from node-2, and then waits for node-3.
        await _nodes.StopAsync(0, 2);
        await _nodes.StartAsync(0, "empty/node-1", _nodes.Founders(0, 1, 2));
        await _nodes.WaitAsync(0, node => node.Disk.Statistics.Keys == 1);

        await AssertExitAsync(0, "may have keys that the rebuilding node lacks", "backup", "--out", file);
        await AssertExitAsync(0, "the node was rebuilding", "backup", "--out", file);
        await AssertExitAsync(1, "the node was rebuilding", "backup", "--check", file);
        var restored = await AdminCommandFixture.RunAsync(
            null, "restore", "--file", file, "--id", "node-1", "--data", _nodes.Folder("restored"));
        Assert.Contains("the node was rebuilding", restored.Errors, StringComparison.Ordinal);
        Assert.Equal(complete, await File.ReadAllTextAsync($"{file}.previous", TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task The_key_of_a_corrupt_row_is_named_and_can_be_deleted()
    {
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/invoice-7");
        await _nodes.StopAsync(0);
        using (var database = new SqliteConnection($"Data Source={_nodes.Folder("a/node-1/replica.db")};Pooling=False"))
        {
            await database.ExecuteAsync("UPDATE log SET checksum = 1; UPDATE rows SET checksum = 1");
        }

        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.WaitForWarningAsync("1 corrupt row");

        await AssertExitAsync(0, "invoice-7", "admin", "status");
        await AssertExitAsync(1, "invoice-7", "admin", "repair");
        await _nodes.SucceedAsync(0, "GET", "keys?prefix=inv", "invoice-7");
        await _nodes.SucceedAsync(0, "GET", "keys?prefix=invoice-7", "invoice-7");
        Assert.Equal(503, (await _nodes.SendAsync(0, "GET", "data/invoice-7")).Status);
        Assert.Equal(200, (await _nodes.SendAsync(0, "DELETE", "data/invoice-7")).Status);
        Assert.Equal(404, (await _nodes.SendAsync(0, "GET", "data/invoice-7")).Status);
        await AssertExitAsync(0, "SOURCE", "admin", "repair");
        Assert.DoesNotContain(_nodes.Warnings, line => line.Contains("invoice-7", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_repair_fails_if_a_full_disk_rejected_rows()
    {
        await using var server = WebApplication.CreateSlimBuilder([$"--urls={_nodes.Url(0)}"]).Build();
        var response = new { version = "0.13.0", current_node = "node-1", storage = new { }, rejected = 2 };
        server.Run(Results.Json(response).ExecuteAsync);
        await server.StartAsync(TestContext.Current.CancellationToken);

        await AssertExitAsync(1, "a full disk rejected 2 rows", "admin", "repair", "--with", "node-2", "--json");
    }

    [Fact]
    public async Task A_backup_can_be_piped_into_a_restore()
    {
        Requires.Unix("a shell pipeline");
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        const string Script = """
            dotnet "$0" backup --url "$1" --out - | dotnet "$0" restore --file - --id node-1 --data "$2"
            """;

        using var pipeline = Process.Start(
            "sh", ["-c", Script, RealNode.DefaultAssemblyPath, _nodes.Url(0), _nodes.Folder("b")]);
        await pipeline.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Equal(0, pipeline.ExitCode);
        await _nodes.StartAsync(1, "b/node-1");
        Assert.Equal(200, (await _nodes.SendAsync(1, "GET", "data/cart")).Status);
    }

    [Theory]
    [InlineData(200)]
    [InlineData(503)]
    public async Task A_failed_export_cannot_be_piped_into_a_restore(int status)
    {
        Requires.Unix("a shell pipeline");
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/shelf");
        await using var source = WebApplication.CreateSlimBuilder([$"--urls={_nodes.Url(1)}"]).Build();
        source.Run(http =>
        {
            // The connection closes before the announced length, as if the server had died.
            (http.Response.StatusCode, http.Response.ContentLength) = (status, 1_000);
            return http.Response.WriteAsync("""{"key":"cart","value":"milk"}""" + "\n", http.RequestAborted);
        });
        await source.StartAsync(TestContext.Current.CancellationToken);
        const string Script = """
            dotnet "$0" backup --export --url "$1" --out - | dotnet "$0" restore --file - --url "$2"
            """;

        using var pipeline = Process.Start(
            "sh", ["-c", Script, RealNode.DefaultAssemblyPath, _nodes.Url(1), _nodes.Url(0)]);
        await pipeline.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Equal(1, pipeline.ExitCode);
        Assert.Equal(404, (await _nodes.SendAsync(0, "GET", "data/cart")).Status);
    }

    [Fact]
    public async Task A_failed_fsync_fails_the_backup_and_keeps_the_earlier_file()
    {
        Requires.Linux("strace");
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        var folder = Directory.CreateDirectory(_nodes.Folder("out")).FullName;
        var file = Path.Combine(folder, "node.backup");
        await AssertExitAsync(0, "1 row", "backup", "--out", file);
        await _nodes.SucceedAsync(0, "PUT", "data/shelf");
        const string Script = """
            "$3" -f -o "$4" -e trace=fsync -e inject=fsync:error=EIO dotnet "$0" backup --url "$1" --out "$2"
            """;
        var (strace, trace) = (Requires.Program("strace"), _nodes.Folder("trace"));

        using var backup = Process.Start(
            "sh", ["-c", Script, RealNode.DefaultAssemblyPath, _nodes.Url(0), file, strace, trace]);
        await backup.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Contains(File.ReadLines(trace), line => line.Contains("INJECTED", StringComparison.Ordinal));
        Assert.Equal(1, backup.ExitCode);
        Assert.Equal([file], Directory.GetFiles(folder));
        await AssertExitAsync(0, "1 row", "backup", "--check", file);
    }

    [Fact]
    public async Task An_interrupted_restore_deletes_its_copy_of_a_piped_export()
    {
        Requires.Signals();
        var folder = Directory.CreateDirectory(_nodes.Folder("spool")).FullName;
        string[] command = [RealNode.DefaultAssemblyPath, "restore", "--file=-", "--data", folder, "--url", _nodes.Url(0)];
        using var restore = Process.Start(new ProcessStartInfo("dotnet", command) { RedirectStandardInput = true })!;

        // This exceeds the pipe's capacity, so the write completes only after the command has started copying.
        await restore.StandardInput.WriteAsync(new string('\n', 4 << 20));
        Assert.Single(Directory.GetFiles(folder));
        using var signal = Process.Start("sh", ["-c", $"kill {restore.Id}"]);
        await restore.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.Empty(Directory.GetFiles(folder));
    }

    [Fact]
    [UnsupportedOSPlatform("windows")]
    public async Task Only_the_owner_can_read_backups_and_exports()
    {
        Requires.Unix("file modes");
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");

        await AssertExitAsync(0, "1 row", "backup", "--out", _nodes.Folder("node.backup"));
        await AssertExitAsync(0, "1 row", "backup", "--export", "--out", _nodes.Folder("all.ndjson"));
        await AssertExitAsync(0, "1 row", "backup", "--all", "--out", _nodes.Folder("all"));

        Assert.All(
            ["node.backup", "all.ndjson", "all/node-1.backup"],
            file => Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_nodes.Folder(file))));
    }

    private async Task AssertExitAsync(int code, string text, params string[] arguments)
    {
        using var output = new StringWriter();
        var actual = await CliRunner.RunAsync([.. arguments, "--url", _nodes.Url(0)], output, output);
        Assert.Contains(text, output.ToString(), StringComparison.Ordinal);
        Assert.Equal(code, actual);
    }
}
