// Backups as files: of a node that works, back into one that is stopped; and exports.
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Api;
using DynamoKv.Web.Hosting;
using static DynamoKv.Tests.Hosting.HostBench;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.Hosting.Administration;

public sealed class BackupFileTests : IAsyncLifetime
{
    private readonly AdminBench _bench = new();

    private string File1 => Path.Combine(_bench.Folder.Path, "node-1.backup");

    public ValueTask InitializeAsync() => _bench.InitializeAsync();

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact]
    public async Task A_backup_of_a_working_node_brings_back_what_a_wiped_disk_has_lost()
    {
        var (code, said, errors) = await _bench.AdminAsync("backup", "--out", File1);
        Assert.Equal((0, ""), (code, errors));
        Assert.StartsWith("2 rows were written", said, StringComparison.Ordinal);
        Assert.Equal(2, NodeBackup.Verify(File.ReadLines(File1)));
        await _bench.StopAsync();

        var empty = Path.Combine(_bench.Folder.Path, "new");
        var restored = await AdminBench.RunAsync(null, "restore", "--file", File1, "--id", "node-1", "--data", empty);
        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.StartsWith("2 rows were merged", restored.Output, StringComparison.Ordinal);
        using var disks = new SqliteStoreFactory(empty);
        using var store = disks.Open(One);
        Assert.Equal("milk", Assert.Single(store.Read(Key.Of("cart")).Versions.Siblings).ValueAsText());
        Assert.True(store.Incarnation > 1, "the life after a restore is a new one");
    }

    [Fact]
    public async Task All_members_are_backed_up_into_one_folder_that_can_be_checked_and_found_a_cluster_on_new_disks()
    {
        var folder = Path.Combine(_bench.Folder.Path, "all");
        var (code, said, errors) = await _bench.AdminAsync("backup", "--all", "--out", folder);
        Assert.Equal((0, true), (code, said.StartsWith("2 rows were written (1 file)", StringComparison.Ordinal)));
        Assert.Contains("node-1: 2 rows", errors, StringComparison.Ordinal);
        Assert.StartsWith("2 rows were verified (1 file)", (await AdminBench.RunAsync(null, "backup", "--check", folder)).Output, StringComparison.Ordinal);
        await Assert.ThrowsAsync<SettingException>(() => _bench.AdminAsync("backup", "--all", "--out", folder));
        await _bench.StopAsync();

        var machine = Path.Combine(_bench.Folder.Path, "new-machine");
        var backup = Path.Combine(folder, "node-1.backup");
        Assert.Equal(0, (await AdminBench.RunAsync(null, "restore", "--file", backup, "--id", "node-1", "--data", machine)).Code);
        using var disks = new SqliteStoreFactory(machine);
        using var founder = Host(disks); // its disk knows keys and no members: it founds
        await Soon(founder.StartAsync(new InProcessNetwork().Join(founder)));
        Assert.Equal(["milk"], await founder.ValuesAsync("cart"));
        await Soon(founder.StopAsync());

        await File.AppendAllTextAsync(backup, "\n", TestContext.Current.CancellationToken);
        var changed = await AdminBench.RunAsync(null, "backup", "--check", folder);
        Assert.Equal((1, true), (changed.Code, changed.Errors.Contains("SHA-256", StringComparison.Ordinal)));
        File.Delete(Path.Combine(folder, "manifest.json"));
        Assert.Contains("manifest.json is missing", (await AdminBench.RunAsync(null, "backup", "--check", folder)).Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failed_backup_leaves_the_old_file_and_nothing_else()
    {
        const string Old = """{"key":"old","value":"1"}""";
        await File.WriteAllTextAsync(File1, Old, TestContext.Current.CancellationToken);
        await _bench.StopAsync();

        Assert.Equal(3, (await AdminBench.RunAsync(AdminBench.Secret, "backup", "--url", _bench.Url, "--out", File1)).Code);
        Assert.Equal(Old, await File.ReadAllTextAsync(File1, TestContext.Current.CancellationToken));
        Assert.Empty(Directory.GetFiles(_bench.Folder.Path, "*.part"));
    }

    [Theory]
    [InlineData("my diary")]
    [InlineData("{\n  \"DynamoKv\": {}\n}")]
    [InlineData("""{"key":"of another service"}""")]
    public async Task A_backup_takes_the_place_of_an_older_one_and_of_nothing_else(string other)
    {
        Assert.Equal(0, (await _bench.AdminAsync("backup", "--export", "--out", File1)).Code);
        Assert.Equal(0, (await _bench.AdminAsync("backup", "--out", File1)).Code);
        Assert.Equal(0, (await _bench.AdminAsync("backup", "--out", File1)).Code);
        await File.WriteAllTextAsync(File1, other, TestContext.Current.CancellationToken);
        var refused = await Assert.ThrowsAsync<SettingException>(() => _bench.AdminAsync("backup", "--out", File1));
        Assert.Contains($"{File1} already exists", refused.Message, StringComparison.Ordinal);
        Assert.Equal(other, await File.ReadAllTextAsync(File1, TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_backup_that_is_cut_off_damaged_or_in_use_is_refused_and_nothing_is_restored()
    {
        await _bench.AdminAsync("backup", "--out", File1);
        var lines = await File.ReadAllLinesAsync(File1, TestContext.Current.CancellationToken);
        var empty = Path.Combine(_bench.Folder.Path, "new");

        await File.WriteAllLinesAsync(File1, lines[..^1], TestContext.Current.CancellationToken);
        var cut = await AdminBench.RunAsync(null, "restore", "--file", File1, "--id", "node-1", "--data", empty);
        Assert.Equal(1, cut.Code);
        Assert.Contains("truncated", cut.Errors, StringComparison.Ordinal);

        await File.WriteAllLinesAsync(File1, lines, TestContext.Current.CancellationToken);
        var used = await AdminBench.RunAsync(null, "restore", "--file", File1, "--id", "node-1", "--data", _bench.Data);
        Assert.Equal(1, used.Code);
        var wrong = await AdminBench.RunAsync(null, "restore", "--file", File1, "--id", "node-2", "--data", empty);
        Assert.Contains("'node-1', not 'node-2'", wrong.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_export_goes_into_a_cluster_through_its_api_after_every_line_was_read()
    {
        Assert.Equal(0, (await _bench.AdminAsync("backup", "--export", "--out", File1)).Code);
        await Soon(_bench.Host.PutAsync("cart", "changed"));

        var (code, said, errors) = await _bench.AdminAsync("restore", "--file", File1);
        Assert.Equal((0, ""), (code, errors));
        Assert.StartsWith("0 rows were imported", said, StringComparison.Ordinal);
        Assert.Matches("1 row was skipped .*same data", said);
        Assert.Matches("1 row was skipped .*newer value", said);
        Assert.Equal(["changed"], await _bench.Host.ValuesAsync("cart"));

        var all = await _bench.AdminAsync("restore", "--file", File1, "--overwrite");
        Assert.Equal(0, all.Code);
        Assert.StartsWith("2 rows were imported", all.Output, StringComparison.Ordinal);
        Assert.Contains("1 row was imported even though the key was updated", all.Output, StringComparison.Ordinal);
        Assert.Equal(["milk"], await _bench.Host.ValuesAsync("cart"));
    }

    [Theory]
    [InlineData("no json", "not valid JSON at byte 1")]
    [InlineData("{\"key\":\"k\",\"valeu\":\"v\"}", "'valeu'. Did you mean 'value'?")]
    public async Task A_bad_line_of_an_export_is_named_as_an_editor_counts_it_and_nothing_is_imported(string line, string sentence)
    {
        await File.WriteAllTextAsync(File1, "{\"key\":\"first\",\"value\":\"v\"}\n\n" + line, TestContext.Current.CancellationToken);

        var (code, said, errors) = await _bench.AdminAsync("restore", "--file", File1);

        Assert.Equal((1, ""), (code, said));
        Assert.StartsWith("Line 3 of node-1.backup: ", errors, StringComparison.Ordinal);
        Assert.Contains(sentence, errors, StringComparison.Ordinal);
        Assert.EndsWith(" Nothing was imported.", errors.TrimEnd(), StringComparison.Ordinal);
        Assert.Empty(await _bench.Host.ValuesAsync("first"));
    }

    /// <summary>Notepad writes a mark; ">" in Windows PowerShell writes UTF-16; both end lines in their way.</summary>
    [Fact]
    public async Task An_export_that_another_program_saved_is_restored_and_one_in_another_encoding_named()
    {
        string[] lines = ["{\"key\":\"k\u00E4se\",\"value\":\"1\"}", "", "{\"key\":\"w2\",\"value\":\"two\"}  "];
        Encoding[] encodings = [new UTF8Encoding(encoderShouldEmitUTF8Identifier: true), Encoding.Unicode, Encoding.BigEndianUnicode];
        foreach (var (encoding, index) in encodings.Select((encoding, index) => (encoding, index)))
        {
            await File.WriteAllTextAsync(File1, string.Join("\r\n", lines).Replace("\"1\"", $"\"{index}\"", StringComparison.Ordinal), encoding, TestContext.Current.CancellationToken);
            var (code, said, errors) = await _bench.AdminAsync("restore", "--file", File1, "--overwrite");
            Assert.Equal((0, ""), (code, errors));
            Assert.StartsWith("2 rows were imported", said, StringComparison.Ordinal);
            Assert.Equal([$"{index}"], await _bench.Host.ValuesAsync("k\u00E4se"));
        }

        await File.WriteAllTextAsync(File1, string.Join('\n', lines), Encoding.Latin1, TestContext.Current.CancellationToken);
        var ansi = await _bench.AdminAsync("restore", "--file", File1);
        Assert.Equal(1, ansi.Code);
        Assert.Matches("UTF-8.*0xE4", ansi.Errors);
    }

    [Fact]
    public async Task A_backup_with_a_mark_and_other_line_ends_is_still_whole()
    {
        await _bench.AdminAsync("backup", "--out", File1);
        var lines = await File.ReadAllLinesAsync(File1, TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(File1, string.Join("\r\n", lines) + "\r\n\r\n", Encoding.Unicode, TestContext.Current.CancellationToken);

        var restored = await AdminBench.RunAsync(null, "restore", "--file", File1, "--id", "node-1", "--data", Path.Combine(_bench.Folder.Path, "new"));
        Assert.Equal((0, ""), (restored.Code, restored.Errors));
    }

    [Fact]
    public async Task Keys_that_the_cluster_knows_nothing_of_are_imported_with_a_word_about_forgotten_deletes()
    {
        await File.WriteAllTextAsync(File1, """{"key":"new","value":"v"}""", TestContext.Current.CancellationToken);

        var (code, said, errors) = await _bench.AdminAsync("restore", "--file", File1);

        Assert.Equal(0, code);
        Assert.StartsWith("1 row was imported", said, StringComparison.Ordinal);
        Assert.Matches("1 of the imported keys.*reappeared", errors);
    }

    [Fact]
    public async Task A_backup_older_than_the_memory_of_deletes_needs_a_word_of_its_own()
    {
        await _bench.StopAsync();
        using (var disks = new SqliteStoreFactory(_bench.Data))
        using (var store = disks.Open(One))
        {
            await using var file = File.CreateText(File1);
            NodeBackup.Write(store, file.WriteLine, madeAt: new Engine.Primitives.Instant(1));
        }

        string[] restore = ["restore", "--file", File1, "--id", "node-1", "--data", Path.Combine(_bench.Folder.Path, "new")];
        var refused = await AdminBench.RunAsync(null, restore);
        Assert.Equal((1, ""), (refused.Code, refused.Output));
        Assert.Matches("was empty.* 2 live keys", refused.Errors);
        Assert.Contains("--deleted-keys-may-return", refused.Errors, StringComparison.Ordinal);

        var allowed = await AdminBench.RunAsync(null, [.. restore, "--deleted-keys-may-return"]);
        Assert.Equal(0, allowed.Code);
        Assert.StartsWith("2 rows were merged", allowed.Output, StringComparison.Ordinal);
        Assert.Contains("have reappeared", allowed.Errors, StringComparison.Ordinal);
        Assert.Equal(0, (await AdminBench.RunAsync(null, restore)).Code); // the disk holds all of it by now
    }

    [Theory]
    [InlineData("{\"dynamokv_backup\":1}", "--overwrite")]
    [InlineData("{\"key\":\"a\",\"value\":\"1\"}", "--deleted-keys-may-return")]
    public async Task A_switch_that_would_be_ignored_is_refused(string line, string word)
    {
        await File.WriteAllTextAsync(File1, line, TestContext.Current.CancellationToken);

        var refused = await Assert.ThrowsAsync<Web.Hosting.SettingException>(() => _bench.AdminAsync("restore", "--file", File1, word));
        Assert.Contains(word, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_simulated_node_is_not_backed_up()
    {
        using var server = new ServerFixture();
        (await server.GetAsync("/api/v1/backup")).IsProblem(409, "/api/v1/export");
    }
}
