using System.Text.Json;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests the checks that 'restore' makes before and while it imports a backup into a running cluster.</summary>
[Slow]
public sealed class BackupImportTests(AdminCommandFixture node) : IClassFixture<AdminCommandFixture>, IDisposable
{
    private const string SingleMember = "node-a+tokens=8";

    private readonly TemporaryFolder _folder = new();
    private readonly string _key = Guid.NewGuid().ToString();

    private string BackupPath => Path.Combine(_folder.Path, "node-a.backup");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(null, "node-a+tokens=8,node-b+tokens=8", "", "one of 2 members", "--partial")]
    [InlineData(null, null, "", "whether its cluster had other members", "--partial")]
    [InlineData("00ff", SingleMember, "", "already has keys", "--accept-other-cluster")]
    [InlineData("00ff", SingleMember, "--overwrite", "from cluster 00ff", "--accept-other-cluster")]
    public async Task A_risky_backup_needs_an_option(
        string? cluster, string? ring, string mode, string reason, string option)
    {
        WriteBackup(new BackupText(TestRows.NodeA, 1) { Origin = new(cluster, ring) }, (_key, TestRows.CreateValue("milk")));
        var options = mode.Split(' ', StringSplitOptions.RemoveEmptyEntries);

        var refused = await RestoreAsync(options);
        Assert.Empty(await node.Host.GetValuesAsync(_key));
        var accepted = await RestoreAsync([.. options, option]);

        Assert.Equal((1, 0), (refused.Code, accepted.Code));
        Assert.Matches($"{reason}.*{option}", refused.Errors);
        Assert.Equal(["milk"], await node.Host.GetValuesAsync(_key));
    }

    [Fact]
    public async Task Values_that_were_set_aside_are_refused()
    {
        WriteBackup(new BackupText(TestRows.NodeA, 1) { IsSetAside = true }, (_key, TestRows.CreateValue("milk")));

        var result = await RestoreAsync("--partial");

        Assert.Equal(1, result.Code);
        Assert.Contains("set aside", result.Errors, StringComparison.Ordinal);
        Assert.Empty(await node.Host.GetValuesAsync(_key));
    }

    [Fact]
    public async Task Nothing_is_imported_from_a_truncated_backup()
    {
        WriteBackup((_key, TestRows.CreateValue("milk")));
        await File.WriteAllLinesAsync(
            BackupPath, File.ReadLines(BackupPath).SkipLast(1).ToList(), TestContext.Current.CancellationToken);

        Assert.Equal(1, (await RestoreAsync()).Code);
        Assert.Empty(await node.Host.GetValuesAsync(_key));
    }

    [Theory]
    [InlineData(101, 1)]
    [InlineData(13, 1 << 20)]
    public async Task A_key_above_the_limits_is_named_and_the_others_are_imported(int siblings, int bytes)
    {
        var large = TestRows.CreateSiblings([.. Enumerable.Repeat(new string('x', bytes), siblings)]);
        WriteBackup((_key + "/a\nb", large), (_key + "/c", TestRows.CreateValue("milk")));

        var result = await RestoreAsync("--json");

        var summary = JsonElement.Parse(result.Output);
        Assert.Equal((1, 1, 1), (result.Code, summary.GetProperty("failed").GetInt32(), summary.GetProperty("imported").GetInt32()));
        Assert.Contains($"\"{_key}/a\\nb\" cannot be imported", result.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_prefix_selects_keys_and_must_match_one()
    {
        WriteBackup((_key + "/a", TestRows.CreateValue("milk")), (_key + "/b", TestRows.CreateValue("tea")));

        var (none, one) = (await RestoreAsync("--prefix", _key + "/*"), await RestoreAsync("--prefix", _key + "/b"));

        Assert.Equal((1, 0), (none.Code, one.Code));
        Assert.Empty(await node.Host.GetValuesAsync(_key + "/a"));
        Assert.Equal(["tea"], await node.Host.GetValuesAsync(_key + "/b"));
    }

    [Fact]
    [Limit("Keys listed per dry run of an import")]
    public async Task A_dry_run_lists_more_keys_than_fit_in_one_response()
    {
        const int Count = ImportTarget.MaxListedChanges + 5;
        WriteBackup([.. Enumerable.Range(0, Count).Select(number => ($"{_key}/{number:D6}", TestRows.CreateValue("v")))]);

        var result = await RestoreAsync("--dry-run");

        var lines = result.Output.TrimEnd().Split('\n');
        Assert.Equal((0, Count), (result.Code, lines.Distinct().Count(line => line.Contains(" missing ", StringComparison.Ordinal))));
        Assert.StartsWith($"{Count} rows would be imported", lines[^1], StringComparison.Ordinal);
        Assert.Empty(await node.Host.GetValuesAsync($"{_key}/000000"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("--data=folder")]
    [InlineData("--data=folder --url=URL")]
    [InlineData("--id=node-a --url=URL")]
    public async Task A_backup_is_imported_only_with_a_url_on_the_command_line_and_no_node(string options)
    {
        WriteBackup((_key, TestRows.CreateValue("milk")));
        var given = options.Replace("URL", node.Url, StringComparison.Ordinal).Split(' ', StringSplitOptions.RemoveEmptyEntries);

        foreach (var path in new[] { BackupPath, _folder.Path })
        {
            await Assert.ThrowsAsync<SettingException>(() => CommandLine.ParseArguments(["restore", "--file", path, .. given])
                .InvokeAsync(TextWriter.Null, TextWriter.Null, name => name == "DYNAMOKV_URL" ? node.Url : null,
                    TestContext.Current.CancellationToken));
        }
    }

    [Theory]
    [InlineData("--dry-run")]
    [InlineData("--prefix=a")]
    [InlineData("--overwrite")]
    [InlineData("--partial")]
    public async Task A_stopped_node_refuses_the_options_of_an_import(string option)
    {
        WriteBackup((_key, TestRows.CreateValue("milk")));

        await Assert.ThrowsAsync<SettingException>(() => AdminCommandFixture.RunAsync(
            null, "restore", "--file", BackupPath, "--id=node-a", "--data", _folder.Path, option));

        Assert.Empty(Directory.GetDirectories(_folder.Path));
    }

    private void WriteBackup(params (string Key, SiblingSet Versions)[] rows) =>
        WriteBackup(new BackupText(TestRows.NodeA, 1) { Origin = new(null, SingleMember) }, rows);

    private void WriteBackup(BackupText text, params (string Key, SiblingSet Versions)[] rows) => File.WriteAllLines(
        BackupPath, [text.Header(rows.Length), .. rows.Select(row => text.Row(Key.Of(row.Key), row.Versions)), text.Footer()]);

    private Task<(int Code, string Output, string Errors)> RestoreAsync(params string[] options) =>
        node.RunAsAdminAsync(["restore", "--file", BackupPath, .. options]);
}
