using System.Text.Json;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Hosting;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests what 'restore' sends to an empty server that has reaped a recent delete.</summary>
public sealed class RestoreDeletedKeyTests : IDisposable
{
    private const string OwnCluster = "00aa", OtherCluster = "00ff";

    private readonly TemporaryFolder _folder = new();
    private readonly List<string> _written = [];

    private string FilePath => Path.Combine(_folder.Path, "last night");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(OwnCluster, 4, "")]
    [InlineData(null, 4, "")]
    [InlineData(OwnCluster, 0, "cart", "--deleted-keys-may-return")]
    [InlineData(OtherCluster, 0, "cart")]
    public async Task A_missing_key_is_skipped_if_the_backup_may_be_the_clusters_own(
        string? cluster, int code, string written, params string[] options)
    {
        WriteBackup(cluster);

        var result = await RestoreAsync(RespondAsync, options);

        Assert.Equal((code, written), (result.Code, string.Join(',', _written)));
    }

    [Fact]
    public async Task An_interrupted_recovery_prints_the_command_that_continues_it()
    {
        WriteBackup(OtherCluster);

        var result = await RestoreAsync(
            http => http.Request.Query.ContainsKey("dry_run") ? RespondAsync(http) : Results.StatusCode(503).ExecuteAsync(http),
            "--json");

        Assert.Contains($"  dynamokv restore --file={ShellQuoting.Quote(FilePath)} --url=", result.Errors, StringComparison.Ordinal);
        Assert.EndsWith(" --json --accept-other-cluster", result.Errors.TrimEnd(), StringComparison.Ordinal);
    }

    private void WriteBackup(string? cluster)
    {
        var text = new BackupText(TestRows.NodeA, 1) { Origin = new(cluster, "node-a+tokens=8") };
        File.WriteAllLines(FilePath, [text.Header(1), text.Row(Key.Of("cart"), TestRows.CreateValue("milk")), text.Footer()]);
    }

    private async Task RespondAsync(HttpContext http)
    {
        Assert.Equal("false", http.Request.Query["overwrite"].ToString());
        using var body = new StreamReader(http.Request.Body);
        var keys = (await body.ReadToEndAsync(http.RequestAborted)).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(line).GetProperty("key").GetString()!).ToList();
        var withheld = http.Request.Query.ContainsKey("deleted_keys_may_return") ? 0 : keys.Count;
        _written.AddRange(keys.Skip(withheld));
        var (lines, imported) = (keys.Count, keys.Count - withheld);
        await http.Response.WriteAsJsonAsync(
            new { lines, imported, withheld, cluster = OwnCluster, has_keys = false }, http.RequestAborted);
    }

    private async Task<(int Code, string Output, string Errors)> RestoreAsync(RequestDelegate respond, params string[] options)
    {
        await using var server = await ScriptedServer.StartAsync(respond);
        return await AdminCommandFixture.RunAsync(null, ["restore", "--file", FilePath, "--url", server.Urls.First(), .. options]);
    }
}
