// Tests backups to symbolic links.
using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Tests.Cli.Admin;

public sealed class BackupLinkTests(AdminCommandFixture fixture) : IClassFixture<AdminCommandFixture>
{
    private readonly string _folder =
        Directory.CreateDirectory(Path.Combine(fixture.Folder.Path, Path.GetRandomFileName())).FullName;

    [Theory]
    [InlineData(true, "jobs/node-1.backup")]
    [InlineData(false, "jobs/node-1.backup")]
    [InlineData(true, "jobs", "--all")]
    public async Task Backup_updates_the_target_and_keeps_the_link(bool exists, string output, params string[] options)
    {
        Requires.Unix("symbolic links");
        Directory.CreateDirectory(GetPath("volume/jobs"));
        Directory.CreateSymbolicLink(GetPath("jobs"), "volume/jobs");
        File.CreateSymbolicLink(GetPath("volume/jobs/node-1.backup"), "../latest");
        File.CreateSymbolicLink(GetPath("volume/latest"), GetPath("volume/target"));
        if (exists)
        {
            await File.WriteAllTextAsync(GetPath("volume/target"), "\n", TestContext.Current.CancellationToken);
        }

        Assert.Equal(0, (await fixture.RunAsAdminAsync(["backup", "--out", GetPath(output), .. options])).Code);

        Assert.Equal(2, NodeBackup.Verify(File.ReadLines(GetPath("volume/target"))));
        Assert.Equal("../latest", new FileInfo(GetPath("jobs/node-1.backup")).LinkTarget);
    }

    [Fact]
    public async Task A_link_to_itself_fails()
    {
        Requires.Unix("symbolic links");
        File.CreateSymbolicLink(GetPath("loop"), "loop");

        var (code, _, errors) = await fixture.RunAsAdminAsync("backup", "--out", GetPath("loop"));

        Assert.Equal(1, code);
        Assert.StartsWith($"Could not write to {GetPath("loop")}", errors, StringComparison.Ordinal);
    }

    private string GetPath(string name) => Path.Combine(_folder, name);
}
