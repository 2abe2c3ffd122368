// What backup --check and restore say of files that are no whole backups.
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Tests.Hosting.Administration;

public sealed class BackupCheckTests : IDisposable
{
    private const string Line = """{"key":"cart","value":"milk"}""" + "\n";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task An_export_is_called_readable_and_not_whole()
    {
        var (code, said, errors) = await AdminBench.RunAsync(null, "backup", "--check", Write("file", Line + Line));

        Assert.Equal(0, code);
        Assert.StartsWith("2 rows were readable in 1 file", said, StringComparison.Ordinal);
        Assert.StartsWith("An export has no checksum", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\n", "file is empty")]
    [InlineData("my diary", "file begins neither as a backup nor as an export")]
    [InlineData(Line + """{"key":"sh""", "Line 2 of file: The line is not valid JSON")]
    [InlineData("""{"dynamokv_backup":1,"no""", "Line 1 of file: it is no JSON. It can't be restored.")]
    public async Task A_file_that_fails_is_told_what_it_is(string text, string sentence)
    {
        var (code, said, errors) = await AdminBench.RunAsync(null, "backup", "--check", Write("file", text));

        Assert.Equal((1, ""), (code, said));
        Assert.Contains(sentence, errors, StringComparison.Ordinal);
        Assert.DoesNotContain("Nothing was", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{\n\"dynamokv_backup_set\":", "is damaged in line 2.")]
    [InlineData("""{"dynamokv_backup_set":1,"members":[],"missing":[]}""", "is no manifest")]
    [InlineData("""{"dynamokv_backup_set":1,"members":[null],"missing":[]}""", "is no manifest")]
    [InlineData("""{"dynamokv_backup_set":1,"members":[{"node":"a"}],"missing":[]}""", "is no manifest")]
    public async Task A_damaged_manifest_is_refused(string text, string sentence)
    {
        var manifest = Write("manifest.json", text);

        var (code, _, errors) = await AdminBench.RunAsync(null, "backup", "--check", _folder.Path);

        Assert.Equal(1, code);
        Assert.StartsWith($"{manifest} {sentence}", errors, StringComparison.Ordinal);
    }

    [Fact]
    public Task A_check_is_not_taken_for_a_backup_that_was_asked_for_with_it() => Assert.ThrowsAsync<SettingException>(
        () => AdminBench.RunAsync(null, "backup", "--out", "new", "--check", Write("old", Line)));

    [Theory]
    [InlineData("", "is empty")]
    [InlineData("my diary", "begins neither as a backup nor as an export")]
    public async Task A_restore_does_not_call_every_other_file_an_export(string text, string what)
    {
        var file = Write("file", text);

        var refused = await Assert.ThrowsAsync<SettingException>(
            () => AdminBench.RunAsync(null, "restore", "--file", file, "--id", "node-1", "--data", _folder.Path));

        Assert.Equal($"{file} {what}: name another file.", refused.Message);
    }

    private string Write(string name, string text)
    {
        var file = Path.Combine(_folder.Path, name);
        File.WriteAllText(file, text);
        return file;
    }
}
