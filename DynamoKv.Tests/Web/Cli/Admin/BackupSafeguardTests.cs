// Tests safeguards against mistakes that would overwrite a good backup or restore into the wrong folder.
using DynamoKv.Tests.Hosting.Chaos;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Admin;

public sealed class BackupSafeguardTests(AdminCommandFixture fixture) : IClassFixture<AdminCommandFixture>
{
    private const string ExportLine = """{"key":"cart","value":"milk"}""";

    private readonly string _backupPath = Path.Combine(fixture.Folder.Path, Path.GetRandomFileName());

    [Theory]
    [InlineData(ExportLine, "an export")]
    [InlineData("{\"dynamokv_backup\":1,\"node\":\"node-2\"}\na row\nthe end", "a backup of node-2")]
    public async Task Backup_preserves_an_existing_export_or_a_backup_of_another_node(string older, string description)
    {
        await File.WriteAllTextAsync(_backupPath, older, TestContext.Current.CancellationToken);

        var first = await fixture.RunAsAdminAsync("backup", "--out", _backupPath);
        var second = await fixture.RunAsAdminAsync("backup", "--out", _backupPath);

        Assert.Equal(0, first.Code);
        Assert.Contains($"is {description}", first.Errors, StringComparison.Ordinal);
        Assert.Contains($"{_backupPath}.previous", first.Errors, StringComparison.Ordinal);
        Assert.Equal((0, ""), (second.Code, second.Errors));
        Assert.Equal(older.Split('\n'), File.ReadLines($"{_backupPath}.previous"));
    }

    [Slow]
    [Fact]
    public async Task Exporting_an_empty_cluster_fails_and_keeps_the_earlier_export()
    {
        await using var node = await ChaosTestNode.StartAsync([]);
        await File.WriteAllTextAsync(_backupPath, ExportLine, TestContext.Current.CancellationToken);
        string[] arguments = ["backup", "--export", "--out", _backupPath, "--url", node.Address];

        var (code, _, errors) = await AdminCommandFixture.RunAsync(null, arguments);

        Assert.Equal(1, code);
        Assert.Contains("found no keys", errors, StringComparison.Ordinal);
        Assert.Equal([ExportLine], File.ReadLines(_backupPath));
    }

    [Fact]
    public async Task Single_node_backup_rejects_a_folder_as_its_output()
    {
        var error = await Assert.ThrowsAsync<SettingException>(() => fixture.RunAsAdminAsync("backup", "--out", fixture.DataFolder));

        Assert.Matches("is a folder.*--all", error.Message);
    }

    [Fact]
    public async Task Restore_rejects_a_node_subfolder_given_as_the_data_folder()
    {
        var nodeFolder = Path.Combine(fixture.DataFolder, "node-1");
        await fixture.RunAsAdminAsync("backup", "--out", _backupPath);

        var error = await Assert.ThrowsAsync<SettingException>(
            () => AdminCommandFixture.RunAsync(null, "restore", "--file", _backupPath, "--id", "node-1", "--data", nodeFolder));

        Assert.StartsWith($"{nodeFolder} is the folder of a single node", error.Message, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Path.Combine(nodeFolder, "node-1")));
    }

    [Theory]
    [InlineData("backup --out=", "--out")]
    [InlineData("backup --all --out=", "--out")]
    [InlineData("backup --check=", "--check")]
    [InlineData("backup --check=FILE --all", "not a backup of all members")]
    [InlineData("backup --check=FILE --export", "not an export")]
    [InlineData("backup --check=FILE --prefix=cart", "--prefix cannot")]
    [InlineData("restore --file=", "--file")]
    [InlineData("restore --file=FILE --id=node-1 --data=", "--data")]
    [InlineData("restore --file=FILE --id=node-1 --data=FILE.data --url=URL", "omit --url")]
    [InlineData("restore --file=FILE --id=node-1 --data=FILE.data --deleted-keys-may-return=false", "take a value")]
    [InlineData("restore --file=FILE --url=URL --overwrite=false", "take a value")]
    public async Task Empty_or_contradictory_options_are_rejected(string command, string expected)
    {
        await fixture.RunAsAdminAsync("backup", "--out", _backupPath);
        var arguments = command.Split(' ').Select(argument => argument
            .Replace("URL", fixture.Url, StringComparison.Ordinal)
            .Replace("FILE", _backupPath, StringComparison.Ordinal));

        var error = await Assert.ThrowsAsync<SettingException>(
            () => AdminCommandFixture.RunAsync(null, [.. arguments]));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Importing_an_empty_file_fails()
    {
        await File.WriteAllTextAsync(_backupPath, "\n", TestContext.Current.CancellationToken);

        var (code, _, errors) = await fixture.RunAsAdminAsync("restore", "--file", _backupPath);

        Assert.Equal(1, code);
        Assert.Contains("is empty", errors, StringComparison.Ordinal);
    }
}
