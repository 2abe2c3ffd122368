// Tests how "backup --check" and "restore" report files that are not complete backups.
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Admin;

public sealed class BackupVerifierTests : IDisposable
{
    private const string ExportLine = """{"key":"cart","value":"milk"}""" + "\n";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Backup_check_prints_the_time_and_the_cluster()
    {
        var backup = new BackupText(TestRows.NodeA, 1) { Origin = new BackupOrigin("00c0ffee", null) };
        var header = backup.Header(0, Engine.Primitives.Instant.Zero + TimeSpan.FromHours(37));
        var file = WriteFile("file", $"{header}\n{backup.Footer()}\n");

        var text = await AdminCommandFixture.RunAsync(null, "backup", "--check", file);
        var json = await AdminCommandFixture.RunAsync(null, "backup", "--check", file, "--json");

        Assert.Matches(@"Time: 1970-01-02T13:00:00Z\s+Cluster: 00c0ffee", text.Output);
        Assert.Equal(
            """{"whole":0,"files":1,"made_at":"1970-01-02T13:00:00Z","cluster":"00c0ffee"}""", json.Output.Trim());
    }

    [Fact]
    public async Task Checking_a_handwritten_export_warns_that_truncation_is_undetectable()
    {
        var (code, output, errors) = await AdminCommandFixture.RunAsync(null, "backup", "--check", WriteFile("file", ExportLine + ExportLine));

        Assert.Equal(0, code);
        Assert.StartsWith("2 rows were read (1 file)", output, StringComparison.Ordinal);
        Assert.Contains("truncation cannot be detected", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\n", "file is empty")]
    [InlineData("my diary", "file is not a backup or an export")]
    [InlineData("""{"key":"a","siblings":3}""", "Line 1 of file: ")]
    [InlineData("""{"key":"a","value":"v","expires_at":1800000000000}""", "in milliseconds")]
    [InlineData(ExportLine + """{"key":"sh""", "Line 2 of file: The line is not valid JSON")]
    [InlineData("""{"dynamokv_backup":1,"no""", "file cannot be restored. Line 1: the line is not valid JSON")]
    public async Task Backup_check_explains_why_a_file_is_invalid(string text, string expected)
    {
        var (code, output, errors) = await AdminCommandFixture.RunAsync(null, "backup", "--check", WriteFile("file", text));

        Assert.Equal((1, ""), (code, output));
        Assert.Contains(expected, errors, StringComparison.Ordinal);
        Assert.DoesNotContain("Nothing was", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{\n\"dynamokv_backup_set\":", "is corrupt at line 2.")]
    [InlineData("""{"dynamokv_backup_set":1,"members":[],"missing":[]}""", "is not a backup manifest")]
    [InlineData("""{"dynamokv_backup_set":1,"members":[null],"missing":[]}""", "is not a backup manifest")]
    [InlineData("""{"dynamokv_backup_set":1,"members":[{"node":"a"}],"missing":[]}""", "is not a backup manifest")]
    public async Task Backup_check_rejects_a_corrupt_manifest(string text, string expected)
    {
        var manifest = WriteFile("manifest.json", text);

        var (code, _, errors) = await AdminCommandFixture.RunAsync(null, "backup", "--check", _folder.Path);

        Assert.Equal(1, code);
        Assert.Contains($"{manifest} {expected}", errors, StringComparison.Ordinal);
    }

    [Fact]
    public Task Rejects_combining_the_check_and_out_options() => Assert.ThrowsAsync<SettingException>(
        () => AdminCommandFixture.RunAsync(null, "backup", "--out", "new", "--check", WriteFile("old", ExportLine)));

    [Theory]
    [InlineData("", "is empty")]
    [InlineData("my diary", "is not a backup or an export")]
    public async Task Restore_rejects_an_empty_or_unrecognized_file(string text, string expected)
    {
        var file = WriteFile("file", text);

        var error = await Assert.ThrowsAsync<SettingException>(
            () => AdminCommandFixture.RunAsync(null, "restore", "--file", file, "--id", "node-1", "--data", _folder.Path));

        Assert.Contains($"{file} {expected}", error.Message, StringComparison.Ordinal);
    }

    private string WriteFile(string name, string text)
    {
        var file = Path.Combine(_folder.Path, name);
        File.WriteAllText(file, text);
        return file;
    }
}
