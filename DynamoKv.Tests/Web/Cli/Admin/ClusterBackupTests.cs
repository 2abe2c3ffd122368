// Tests backing up a three-node cluster in which some members are unavailable.
using System.Text.Json.Nodes;
using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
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
    [InlineData(3, 3)] // Only two members are missing, but node-1 cannot finish its rebuild.
    [InlineData(3, 2)]
    [InlineData(2, 2)]
    public async Task A_backup_that_may_lack_writes_is_kept_but_fails_unless_partial_is_set(int n, int w)
    {
        var backup = await BackUpAsync(n, w);
        var check = await AdminCommandFixture.RunAsync(null, "backup", "--check", BackupFolder);
        var accepted = await AdminCommandFixture.RunAsync(null, "backup", "--check", BackupFolder, "--partial");

        Assert.Equal((1, 1, 0), (backup.Code, check.Code, accepted.Code));
        Assert.Equal(("", ""), (backup.Output, check.Output));
        Assert.All(
            [backup.Errors, check.Errors, accepted.Errors],
            errors => Assert.Matches($"node-2, node-3.*write quorum is {w}, .* may be missing", errors));
    }

    [Slow]
    [Fact]
    public async Task Only_the_folder_of_a_failed_backup_can_be_reused()
    {
        await using var nodes = new NodeServers();
        string[] backUp = ["backup", "--all", "--out", BackupFolder, "--url", nodes.Url(0)];
        await nodes.StartAsync(0, "a/node-1", nodes.Founders(0, 1, 2));

        var failed = await AdminCommandFixture.RunAsync(null, backUp);
        var accepted = await AdminCommandFixture.RunAsync(null, [.. backUp, "--partial"]);

        Assert.Equal((1, 0), (failed.Code, accepted.Code));
        await Assert.ThrowsAsync<SettingException>(() => AdminCommandFixture.RunAsync(null, backUp));
    }

    [Slow]
    [Fact]
    public async Task Two_of_three_members_are_enough_for_a_backup_and_an_export_but_one_is_not()
    {
        await using var nodes = new NodeServers();
        await nodes.StartClusterAsync("a", [0, 1, 2]);
        await nodes.SucceedAsync(0, "PUT", "data/cart?w=3");

        await nodes.StopAsync(2);
        await nodes.SucceedAsync(0, "GET", "export", "cart"); // On a busy machine, the first poll can miss a member.
        Assert.Equal((0, 0, 0), await SaveAsync("two"));

        await nodes.StopAsync(1);
        Assert.Equal((1, 1, 1), await SaveAsync("one"));

        async Task<(int Backup, int Check, int Export)> SaveAsync(string name) => (
            await RunAsync("--all", "--out", nodes.Folder(name)),
            await RunAsync("--check", nodes.Folder(name)),
            await RunAsync("--export", "--out", nodes.Folder($"{name}.ndjson")));

        async Task<int> RunAsync(params string[] options) =>
            (await AdminCommandFixture.RunAsync(null, ["backup", .. options, "--url", nodes.Url(0)])).Code;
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

        var backup = await BackUpAsync(n: 3, w: 3, "--partial");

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

    private async Task<(int Code, string Output, string Errors)> BackUpAsync(int n, int w, params string[] options)
    {
        var founders = _ports.Select((port, index) => $"node-{index + 1}=http://127.0.0.1:{port}");
        await using var app = DynamoKvServer.Build([.. CommandLine.ParseArguments(
        [
            "node", "--id=node-1", "--port=0", $"--data={_folder.Path}", $"--founders={string.Join(',', founders)}",
            $"--DynamoKv:Quorum:N={n}", $"--DynamoKv:Quorum:W={w}",
        ]).Arguments]);
        await WithTimeout(app.StartAsync(TestContext.Current.CancellationToken));
        var backup = await AdminCommandFixture.RunAsync(
            null, ["backup", "--all", "--out", BackupFolder, "--url", app.Urls.First(), .. options]);
        await WithTimeout(app.StopAsync(TestContext.Current.CancellationToken));
        return backup;
    }
}
