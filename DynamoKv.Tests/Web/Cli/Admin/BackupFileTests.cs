// Tests backing up a running node, restoring into a stopped node, and importing exports.
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage.Backup;
using DynamoKv.Web.Hosting.Configuration;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.Cli.Admin;

public sealed class BackupFileTests : IAsyncLifetime
{
    private readonly AdminCommandFixture _fixture = new();

    private string BackupPath => Path.Combine(_fixture.Folder.Path, "node-1.backup");

    public ValueTask InitializeAsync() => _fixture.InitializeAsync();

    public ValueTask DisposeAsync() => _fixture.DisposeAsync();

    [Fact]
    public async Task Backup_of_a_running_node_restores_into_an_empty_data_folder()
    {
        var (code, output, errors) = await _fixture.RunAsAdminAsync("backup", "--out", BackupPath);
        Assert.Equal((0, ""), (code, errors));
        Assert.StartsWith("2 rows were written", output, StringComparison.Ordinal);
        Assert.Equal(2, NodeBackup.Verify(File.ReadLines(BackupPath)));
        await _fixture.StopAsync();

        var empty = Path.Combine(_fixture.Folder.Path, "new");
        var restored = await AdminCommandFixture.RunAsync(null, "restore", "--file", BackupPath, "--id", "node-1", "--data", empty);
        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.StartsWith("2 rows were merged", restored.Output, StringComparison.Ordinal);
        using var stores = new SqliteStoreFactory(empty);
        using var store = stores.Open(Node1);
        Assert.Equal("milk", Assert.Single(store.Read(Key.Of("cart")).Versions.Siblings).ValueAsText());
        Assert.True(store.Incarnation > 1, "A restore must start a new incarnation.");
    }

    [Fact]
    public async Task Restore_counts_added_present_and_superseded_rows()
    {
        await WithTimeout(_fixture.Host.PutAsync("door", "open"));
        await _fixture.RunAsAdminAsync("backup", "--out", BackupPath);
        var change = Path.Combine(_fixture.Folder.Path, "change");
        await File.WriteAllTextAsync(change, """{"key":"cart","value":"x"}""", TestContext.Current.CancellationToken);
        await _fixture.RunAsAdminAsync("restore", "--file", change, "--overwrite");
        await _fixture.RunAsAdminAsync("delete", "door");
        await _fixture.StopAsync();
        string[] restore = ["restore", "--file", BackupPath, "--id", "node-1", "--data"];

        var text = await AdminCommandFixture.RunAsync(null, [.. restore, _fixture.DataFolder]);
        var json = await AdminCommandFixture.RunAsync(null, [.. restore, change + ".data", "--json"]);

        Assert.Equal(0, text.Code);
        Assert.Matches(@"0 rows were added.\s+1 row was already there.\s+2 rows were superseded", text.Output);
        Assert.Contains("--overwrite --changed-from", text.Errors, StringComparison.Ordinal);
        Assert.Equal(("""{"merged":3,"added":3,"present":0,"superseded":0}""", ""), (json.Output.Trim(), json.Errors));
    }

    [Slow]
    [Fact]
    public async Task Cluster_backup_can_be_verified_and_used_to_start_a_new_cluster()
    {
        var folder = Path.Combine(_fixture.Folder.Path, "all");
        var (code, output, errors) = await _fixture.RunAsAdminAsync("backup", "--all", "--out", folder);
        Assert.Equal((0, true), (code, output.StartsWith("2 rows were written (1 file)", StringComparison.Ordinal)));
        Assert.Contains("node-1: 2 rows", errors, StringComparison.Ordinal);
        Assert.StartsWith("2 rows were verified (1 file)", (await AdminCommandFixture.RunAsync(null, "backup", "--check", folder)).Output, StringComparison.Ordinal);
        await Assert.ThrowsAsync<SettingException>(() => _fixture.RunAsAdminAsync("backup", "--all", "--out", folder));
        await _fixture.StopAsync();

        var machine = Path.Combine(_fixture.Folder.Path, "new-machine");
        var backup = Path.Combine(folder, "node-1.backup");
        Assert.Equal(0, (await AdminCommandFixture.RunAsync(null, "restore", "--file", backup, "--id", "node-1", "--data", machine)).Code);
        using var stores = new SqliteStoreFactory(machine);
        using var founder = CreateHost(stores); // The store has keys but no membership, so the node creates a cluster.
        await WithTimeout(founder.StartAsync(new InProcessNetwork().Connect(founder)));
        Assert.Equal(["milk"], await founder.GetValuesAsync("cart"));
        await WithTimeout(founder.StopAsync());

        await File.AppendAllTextAsync(backup, "\n", TestContext.Current.CancellationToken);
        var changed = await AdminCommandFixture.RunAsync(null, "backup", "--check", folder);
        Assert.Equal((1, true), (changed.Code, changed.Errors.Contains("SHA-256", StringComparison.Ordinal)));
        File.Delete(Path.Combine(folder, "manifest.json"));
        Assert.Contains("manifest.json is missing", (await AdminCommandFixture.RunAsync(null, "backup", "--check", folder)).Errors, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Failed_backup_keeps_the_existing_file_and_leaves_no_partial_file()
    {
        const string Old = """{"key":"old","value":"1"}""";
        await File.WriteAllTextAsync(BackupPath, Old, TestContext.Current.CancellationToken);
        await _fixture.StopAsync();

        Assert.Equal(3, (await AdminCommandFixture.RunAsync(AdminCommandFixture.AdminToken, "backup", "--url", _fixture.Url, "--out", BackupPath)).Code);
        Assert.Equal(Old, await File.ReadAllTextAsync(BackupPath, TestContext.Current.CancellationToken));
        Assert.Empty(Directory.GetFiles(_fixture.Folder.Path, "*.part"));
    }

    [Slow]
    [Theory]
    [InlineData("my diary")]
    [InlineData("{\n  \"DynamoKv\": {}\n}")]
    [InlineData("""{"key":"of another service"}""")]
    public async Task Backup_does_not_overwrite_an_unrelated_file(string other)
    {
        Assert.Equal(0, (await _fixture.RunAsAdminAsync("backup", "--export", "--out", BackupPath)).Code);
        Assert.Equal(0, (await _fixture.RunAsAdminAsync("backup", "--out", BackupPath)).Code);
        Assert.Equal(0, (await _fixture.RunAsAdminAsync("backup", "--out", BackupPath)).Code);
        await File.WriteAllTextAsync(BackupPath, other, TestContext.Current.CancellationToken);
        var refused = await Assert.ThrowsAsync<SettingException>(() => _fixture.RunAsAdminAsync("backup", "--out", BackupPath));
        Assert.Contains($"{BackupPath} already exists", refused.Message, StringComparison.Ordinal);
        Assert.Equal(other, await File.ReadAllTextAsync(BackupPath, TestContext.Current.CancellationToken));
    }

    [Slow]
    [Fact]
    public async Task Restore_rejects_a_truncated_backup_a_store_in_use_and_the_wrong_node()
    {
        await _fixture.RunAsAdminAsync("backup", "--out", BackupPath);
        var lines = await File.ReadAllLinesAsync(BackupPath, TestContext.Current.CancellationToken);
        var empty = Path.Combine(_fixture.Folder.Path, "new");

        await File.WriteAllLinesAsync(BackupPath, lines[..^1], TestContext.Current.CancellationToken);
        var cut = await AdminCommandFixture.RunAsync(null, "restore", "--file", BackupPath, "--id", "node-1", "--data", empty);
        Assert.Equal(1, cut.Code);
        Assert.Contains("truncated", cut.Errors, StringComparison.Ordinal);

        await File.WriteAllLinesAsync(BackupPath, lines, TestContext.Current.CancellationToken);
        var used = await AdminCommandFixture.RunAsync(null, "restore", "--file", BackupPath, "--id", "node-1", "--data", _fixture.DataFolder);
        Assert.Equal(1, used.Code);
        var wrong = await AdminCommandFixture.RunAsync(null, "restore", "--file", BackupPath, "--id", "node-2", "--data", empty);
        Assert.Contains("'node-1', not 'node-2'", wrong.Errors, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Import_skips_identical_and_newer_values_unless_overwrite_is_set()
    {
        Assert.Equal(0, (await _fixture.RunAsAdminAsync("backup", "--export", "--out", BackupPath)).Code);
        await WithTimeout(_fixture.Host.PutAsync("cart", "changed"));

        var (code, output, errors) = await _fixture.RunAsAdminAsync("restore", "--file", BackupPath);
        Assert.Equal(0, code);
        Assert.StartsWith("An export has no deletes", errors, StringComparison.Ordinal);
        Assert.StartsWith("0 rows were imported", output, StringComparison.Ordinal);
        Assert.Matches("1 row was skipped .*same value", output);
        Assert.Matches("1 row was skipped .*at least as new", output);
        Assert.Equal(["changed"], await _fixture.Host.GetValuesAsync("cart"));

        var all = await _fixture.RunAsAdminAsync("restore", "--file", BackupPath, "--overwrite");
        Assert.Equal(0, all.Code);
        Assert.StartsWith("2 rows were imported", all.Output, StringComparison.Ordinal);
        Assert.Contains("1 row was imported even though the key was updated", all.Output, StringComparison.Ordinal);
        Assert.Equal(["milk"], await _fixture.Host.GetValuesAsync("cart"));
    }

    [Slow]
    [Theory]
    [InlineData("no json", "not valid JSON at byte 1")]
    [InlineData("{\"key\":\"k\",\"valeu\":\"v\"}", "'valeu'. Did you mean 'value'?")]
    public async Task An_invalid_export_line_aborts_the_import(string line, string expected)
    {
        await File.WriteAllTextAsync(BackupPath, "{\"key\":\"first\",\"value\":\"v\"}\n\n" + line, TestContext.Current.CancellationToken);

        var (code, output, errors) = await _fixture.RunAsAdminAsync("restore", "--file", BackupPath);

        Assert.Equal((1, ""), (code, output));
        Assert.StartsWith("Line 3 of node-1.backup: ", errors, StringComparison.Ordinal);
        Assert.Contains(expected, errors, StringComparison.Ordinal);
        Assert.EndsWith(" Nothing was imported.", errors.TrimEnd(), StringComparison.Ordinal);
        Assert.Empty(await _fixture.Host.GetValuesAsync("first"));
    }

    /// <summary>
    /// Notepad writes a byte order mark, and ">" in Windows PowerShell writes UTF-16. Both use CRLF line endings.
    /// </summary>
    [Slow]
    [Fact]
    public async Task Imports_UTF8_and_UTF16_exports_with_a_BOM_but_rejects_Latin1()
    {
        string[] lines = ["{\"key\":\"k\u00E4se\",\"value\":\"1\"}", "", "{\"key\":\"w2\",\"value\":\"two\"}  "];
        Encoding[] encodings = [new UTF8Encoding(encoderShouldEmitUTF8Identifier: true), Encoding.Unicode, Encoding.BigEndianUnicode];
        foreach (var (encoding, index) in encodings.Select((encoding, index) => (encoding, index)))
        {
            await File.WriteAllTextAsync(
                BackupPath, string.Join("\r\n", lines).Replace("\"1\"", $"\"{index}\"", StringComparison.Ordinal),
                encoding, TestContext.Current.CancellationToken);
            var (code, output, errors) = await _fixture.RunAsAdminAsync("restore", "--file", BackupPath, "--overwrite");
            Assert.Equal((0, ""), (code, errors));
            Assert.StartsWith("2 rows were imported", output, StringComparison.Ordinal);
            Assert.Equal([$"{index}"], await _fixture.Host.GetValuesAsync("k\u00E4se"));
        }

        await File.WriteAllTextAsync(BackupPath, string.Join('\n', lines), Encoding.Latin1, TestContext.Current.CancellationToken);
        var ansi = await _fixture.RunAsAdminAsync("restore", "--file", BackupPath);
        Assert.Equal(1, ansi.Code);
        Assert.Matches("UTF-8.*0xE4", ansi.Errors);
    }

    [Slow]
    [Fact]
    public async Task Restores_a_backup_that_was_converted_to_UTF16_with_CRLF_line_endings()
    {
        await _fixture.RunAsAdminAsync("backup", "--out", BackupPath);
        var lines = await File.ReadAllLinesAsync(BackupPath, TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(BackupPath, string.Join("\r\n", lines) + "\r\n\r\n", Encoding.Unicode, TestContext.Current.CancellationToken);

        var restored = await AdminCommandFixture.RunAsync(null, "restore", "--file", BackupPath, "--id", "node-1", "--data", Path.Combine(_fixture.Folder.Path, "new"));
        Assert.Equal((0, ""), (restored.Code, restored.Errors));
    }

    [Slow]
    [Fact]
    public async Task A_cluster_that_has_reaped_nothing_does_not_warn_that_deleted_keys_reappear()
    {
        await File.WriteAllTextAsync(BackupPath, """{"key":"new","value":"v"}""", TestContext.Current.CancellationToken);

        var (code, output, errors) = await _fixture.RunAsAdminAsync("restore", "--file", BackupPath);

        Assert.Equal(0, code);
        Assert.StartsWith("1 row was imported", output, StringComparison.Ordinal);
        Assert.Empty(errors);
    }

    [Slow]
    [Fact]
    public async Task Restoring_a_backup_older_than_the_tombstone_retention_period_requires_an_override()
    {
        await _fixture.StopAsync();
        using (var stores = new SqliteStoreFactory(_fixture.DataFolder))
        using (var store = stores.Open(Node1))
        {
            await using var file = File.CreateText(BackupPath);
            TestBackups.Write(store, file.WriteLine, madeAt: new Engine.Primitives.Instant(1));
        }

        string[] restore = ["restore", "--file", BackupPath, "--id", "node-1", "--data", Path.Combine(_fixture.Folder.Path, "new")];
        var refused = await AdminCommandFixture.RunAsync(null, restore);
        Assert.Equal((1, ""), (refused.Code, refused.Output));
        Assert.Matches("was empty.* 2 live keys", refused.Errors);
        Assert.Contains("--deleted-keys-may-return", refused.Errors, StringComparison.Ordinal);

        var allowed = await AdminCommandFixture.RunAsync(null, [.. restore, "--deleted-keys-may-return"]);
        Assert.Equal(0, allowed.Code);
        Assert.StartsWith("2 rows were merged", allowed.Output, StringComparison.Ordinal);
        Assert.Contains("have reappeared", allowed.Errors, StringComparison.Ordinal);
        Assert.Equal(0, (await AdminCommandFixture.RunAsync(null, restore)).Code); // The store already contains all the rows.
    }

    [Slow]
    [Fact]
    public async Task Backup_endpoint_returns_409_in_the_simulator()
    {
        using var server = new ServerFixture();
        (await server.GetAsync("/api/v1/backup")).AssertProblem(409, "/api/v1/export");
    }
}
