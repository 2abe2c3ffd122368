// Tests backing up a three-node cluster in which two members are unavailable.
using System.Text.Json.Nodes;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Cli.Admin;

public sealed class ClusterBackupTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly int[] _ports = [.. FreePorts.FindConsecutive(3)];

    private string BackupFolder => Path.Combine(_folder.Path, "backup");

    public void Dispose() => _folder.Dispose();

    [Slow]
    [Theory]
    [InlineData(3, "every write .* 3 of its replicas")]
    [InlineData(2, "write quorum is 2, .* may be missing")]
    public async Task Incomplete_backup_reports_whether_acknowledged_writes_may_be_missing(int w, string warning)
    {
        var backup = await BackUpAsync(n: 3, w);
        var check = await AdminCommandFixture.RunAsync(null, "backup", "--check", BackupFolder);

        Assert.Equal((0, 0), (backup.Code, check.Code));
        Assert.Matches($"node-2, node-3.*{warning}", check.Errors);
        var checkLines = check.Errors.Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries);
        Assert.Subset(backup.Errors.Split(Environment.NewLine).ToHashSet(), checkLines.ToHashSet());
        Assert.EndsWith(checkLines[^1] + Environment.NewLine, backup.Errors, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Backup_fails_if_N_members_are_unavailable()
    {
        var backup = await BackUpAsync(n: 2, w: 2);
        var check = await AdminCommandFixture.RunAsync(null, "backup", "--check", BackupFolder);

        Assert.Equal((1, 1), (backup.Code, check.Code));
        Assert.Contains("backup failed because node-2, node-3", backup.Errors, StringComparison.Ordinal);
    }

    [Slow]
    [Theory]
    [InlineData(503, 0, "Skipped node-2: It says no.")]
    [InlineData(200, 0, "Skipped node-2: It says no. Nothing was written.")] // An error line, as for a corrupt row.
    [InlineData(403, 1, "It says no.")]
    public async Task Backup_skips_a_member_that_cannot_provide_its_rows_but_fails_on_403(int status, int code, string line)
    {
        await using var member = WebApplication.CreateSlimBuilder([$"--urls=http://127.0.0.1:{_ports[1]}"]).Build();
        member.Run(Results.Json(new { error = "It says no." }, statusCode: status).ExecuteAsync);
        await member.StartAsync(TestContext.Current.CancellationToken);

        var backup = await BackUpAsync(n: 3, w: 3);

        Assert.Equal(code, backup.Code);
        Assert.Contains(line, backup.Errors.Split(Environment.NewLine));
    }

    [Fact]
    public async Task Backup_check_lists_every_missing_or_modified_file()
    {
        await BackUpAsync(n: 3, w: 3);
        var path = Path.Combine(BackupFolder, "manifest.json");
        var manifest = JsonNode.Parse(await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken))!;
        var members = manifest["members"]!.AsArray();
        foreach (var file in (string[])["missing.backup", "changed.backup"])
        {
            members.Insert(0, members[0]!.DeepClone());
            members[0]!["file"] = file;
        }

        await File.WriteAllTextAsync(path, manifest.ToJsonString(), TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(Path.Combine(BackupFolder, "changed.backup"), "other", TestContext.Current.CancellationToken);

        var (code, _, errors) = await AdminCommandFixture.RunAsync(null, "backup", "--check", BackupFolder);

        Assert.Equal(1, code);
        Assert.Matches(@"SHA-256 .*changed\.backup .*\s+.*missing\.backup .* is missing\.\s+Intact files: 1 of 3", errors);
    }

    private async Task<(int Code, string Output, string Errors)> BackUpAsync(int n, int w)
    {
        var founders = _ports.Select((port, index) => $"node-{index + 1}=http://127.0.0.1:{port}");
        await using var app = DynamoKvServer.Build([.. CommandLine.ParseArguments(
        [
            "node", "--id=node-1", "--port=0", $"--data={_folder.Path}", $"--founders={string.Join(',', founders)}",
            $"--DynamoKv:Quorum:N={n}", $"--DynamoKv:Quorum:W={w}",
        ]).Arguments]);
        await WithTimeout(app.StartAsync(TestContext.Current.CancellationToken));
        var backup = await AdminCommandFixture.RunAsync(null, "backup", "--all", "--out", BackupFolder, "--url", app.Urls.First());
        await WithTimeout(app.StopAsync(TestContext.Current.CancellationToken));
        return backup;
    }
}
