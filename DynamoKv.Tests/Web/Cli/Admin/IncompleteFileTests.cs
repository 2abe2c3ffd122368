using System.Text.Json;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Cli.Admin.Backups;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Gives the files of every writer of exports and backups to every reader.</summary>
[Slow]
public sealed class IncompleteFileTests(AdminCommandFixture node) : IClassFixture<AdminCommandFixture>
{
    private readonly string _path = Path.Combine(node.Folder.Path, Path.GetRandomFileName());

    [Theory]
    [InlineData("export by HTTP", "")]
    [InlineData("export by HTTP", "members down")]
    [InlineData("export by HTTP", "members down, no keys")]
    [InlineData("export by HTTP", "truncated")]
    [InlineData("export by command", "")]
    [InlineData("export by command", "members down")]
    [InlineData("export by command", "truncated")]
    [InlineData("backup by command", "")]
    [InlineData("backup by command", "truncated")]
    [InlineData("backup of rows", "")]
    [InlineData("backup of rows", "corrupt rows")]
    [InlineData("backup of rows", "ring change")]
    [InlineData("folder by command", "")]
    [InlineData("folder by command", "no manifest")]
    [InlineData("folder by command", "undelivered hints")]
    public async Task A_reader_accepts_a_file_only_if_it_is_complete(string writer, string defect)
    {
        await (writer switch
        {
            "export by HTTP" or "export by command" => ExportAsync(writer == "export by HTTP", defect),
            "backup of rows" => WriteRowsAsync(defect),
            _ => BackUpAsync(writer == "folder by command", defect),
        });
        if (defect == "truncated")
        {
            await File.WriteAllLinesAsync(
                _path, File.ReadLines(_path).SkipLast(1).ToList(), TestContext.Current.CancellationToken);
        }

        string[] restore = ["restore", "--file", _path, "--accept-other-cluster"];
        Dictionary<string, bool> isAccepted = new()
        {
            ["check"] = (await AdminCommandFixture.RunAsync(null, "backup", "--check", _path)).Code == 0,
            ["dry run"] = (await node.RunAsAdminAsync([.. restore, "--dry-run"])).Code == 0,
            ["restore"] = (await node.RunAsAdminAsync(restore)).Code == 0,
        };
        if (writer.StartsWith("export", StringComparison.Ordinal))
        {
            isAccepted["HTTP import"] = await IsImportDoneAsync();
        }

        Assert.All(isAccepted, reader => Assert.Equal(defect.Length == 0, reader.Value));
    }

    // Every export is requested as partial, which must not matter if nothing is missing.
    private async Task ExportAsync(bool usesHttp, string defect)
    {
        using var server = new ServerFixture();
        server.UseKestrel(0);
        server.StartServer();
        await server.PutAsync("/api/v1/data/my/a?w=3", new { value = "v" });
        await server.PutAsync("/api/v1/data/my/b?w=3", new { value = "v" });
        var downCount = defect.StartsWith("members down", StringComparison.Ordinal) ? 2 : 0;
        foreach (var member in server.Runs.Main.Ring.PreferenceListOf(Key.Of("my/a"), 3).Take(downCount))
        {
            server.Runs.Main.Controls!.Apply(new CrashAction(member, CrashLoss.Memory));
        }

        var prefix = defect == "members down, no keys" ? "none/" : "my/";
        if (usesHttp)
        {
            var export = await server.GetAsync($"/api/v1/export?partial=true&prefix={prefix}");
            Assert.Equal(200, export.Status);
            await File.WriteAllTextAsync(_path, export.Text, TestContext.Current.CancellationToken);
            return;
        }

        var url = server.ClientOptions.BaseAddress.GetLeftPart(UriPartial.Authority);
        var result = await AdminCommandFixture.RunAsync(
            null, "backup", "--export", "--partial", "--prefix", prefix, "--out", _path, "--url", url);
        Assert.True(result.Code == 0, result.Errors);
    }

    private async Task BackUpAsync(bool isFolder, string defect)
    {
        var result = await node.RunAsAdminAsync("backup", isFolder ? "--all" : "--one-member", "--out", _path);
        Assert.True(result.Code == 0, result.Errors);
        if (defect == "no manifest")
        {
            File.Delete(Path.Combine(_path, BackupManifest.FileName));
        }
        else if (defect == "undelivered hints")
        {
            (BackupManifest.Read(_path) with { Partial = true }).Write(_path);
        }
    }

    private Task WriteRowsAsync(string defect)
    {
        var text = new BackupText(TestRows.NodeA, 1)
        {
            Origin = new(null, "node-a+tokens=8"),
            CorruptRows = defect == "corrupt rows" ? 1 : 0,
            HasRingChanged = defect == "ring change",
        };
        string[] lines = [text.Header(1), text.Row(Key.Of("row"), TestRows.CreateValue("v")), text.Footer()];
        return File.WriteAllLinesAsync(_path, lines, TestContext.Current.CancellationToken);
    }

    private async Task<bool> IsImportDoneAsync()
    {
        using var client = new AdminClient(node.Url, AdminCommandFixture.AdminToken);
        var text = await File.ReadAllTextAsync(_path, TestContext.Current.CancellationToken);
        using var body = ServerFixture.CreateTextContent(text, "application/x-ndjson");
        var response = await client.UploadAsync("/api/v1/import", body);
        return JsonElement.Parse(response.TrimEnd().Split('\n')[^1]).GetProperty("done").GetBoolean();
    }
}
