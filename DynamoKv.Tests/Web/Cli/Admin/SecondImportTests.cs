using System.Text.Json;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests what 'restore' does with the keys that a later backup shows as deleted or expired.</summary>
[Slow]
public sealed class SecondImportTests(AdminCommandFixture node) : IClassFixture<AdminCommandFixture>
{
    private const string Accept = "--accept-other-cluster", OtherCluster = "00ff";

    private static readonly string[] Names = ["changed", "deleted", "expired"];
    private static readonly string[] Period = ["--overwrite", "--changed-from", "2020-01-01T00:00Z"];

    private readonly string _prefix = Guid.NewGuid().ToString();

    [Theory]
    [InlineData(OtherCluster)]
    [InlineData(OtherCluster, "--overwrite")]
    [InlineData(null, "--overwrite")]
    public async Task Unchanged_copies_are_deleted_and_the_other_keys_are_counted(
        string? cluster, params string[] options)
    {
        await RestoreAsync(WriteFirstBackup(cluster), Accept);
        await node.Host.PutAsync(_prefix + "changed", "first");
        var second = WriteSecondBackup(cluster);

        var dry = await RestoreAsync(second, [Accept, "--dry-run", .. options]);
        Assert.Equal(Names, await ListLiveKeysAsync());
        var real = await RestoreAsync(second, [Accept, .. options]);

        Assert.Matches("^.* to_delete +.*deleted.*\n.* to_delete +.*expired.*\n0 rows would be imported", dry);
        Assert.Matches("2 rows were deleted .*\n1 row was kept ", real);
        Assert.Equal(["changed"], await ListLiveKeysAsync());
    }

    [Fact]
    public async Task A_key_that_an_import_deleted_returns_but_not_one_that_a_client_deleted()
    {
        await RestoreAsync(WriteFirstBackup(OtherCluster), Accept);
        await node.Host.SubmitAsync(
            new ClientRequest.Delete(default, Key.Of(_prefix + "changed"), RequestOptions.None, null),
            TestContext.Current.CancellationToken);
        await RestoreAsync(WriteSecondBackup(OtherCluster), Accept);
        var rows = Names.Select(_ => TestRows.CreateValue("again", counter: 3)).ToArray();

        await RestoreAsync(WriteBackup(OtherCluster, rows, madeAt: 50), Accept);

        Assert.Equal(["deleted", "expired"], await ListLiveKeysAsync());
    }

    [Theory]
    [InlineData(20, 1, 4, "keeps 1 key that the source may have deleted, including .*expired")]
    [InlineData(20, 3, 0, "^$")]
    [InlineData(5, 1, 0, "^$")]
    [InlineData(0, 1, 0, "^$")]
    [InlineData(null, 1, 0, "older release")]
    public async Task A_copy_whose_delete_may_have_been_reaped_is_reported(
        int? reapedUntil, int recordedKeys, int code, string errors)
    {
        var rows = Names.Select(_ => TestRows.CreateValue("first")).ToArray();
        await RestoreAsync(WriteBackup(OtherCluster, rows, madeAt: 10), Accept);
        await node.Host.PutAsync(_prefix + "deleted", "a client's value");
        var second = WriteBackup(OtherCluster, rows[..recordedKeys], madeAt: 30, reapedUntil);

        var result = await node.RunAsAdminAsync("restore", "--file", second, "--prefix", _prefix, Accept, "--json");

        Assert.Equal(code, result.Code);
        Assert.Equal(code == 0, JsonElement.Parse(result.Output).GetProperty("done").GetBoolean());
        Assert.Matches(errors, result.Errors);
        Assert.Equal(Names, await ListLiveKeysAsync());
    }

    [Fact]
    public async Task An_undo_deletes_nothing()
    {
        await RestoreAsync(WriteFirstBackup(OtherCluster), Accept);

        var undo = await RestoreAsync(WriteSecondBackup(OtherCluster), [Accept, "--json", .. Period]);

        Assert.Equal("""{"applied":0,"kept":3}""", JsonElement.Parse(undo).GetProperty("source_deletes").GetRawText());
        Assert.Equal(3, JsonElement.Parse(undo).GetProperty("remaining").GetInt32());
        Assert.Equal(Names, await ListLiveKeysAsync());
    }

    [Fact]
    public async Task No_import_deletes_what_an_undo_restored()
    {
        var first = WriteFirstBackup(OtherCluster);
        await RestoreAsync(first, Accept);
        await node.Host.PutAsync(_prefix + "changed", "mistake");
        await RestoreAsync(first, [Accept, .. Period]);

        await RestoreAsync(WriteSecondBackup(OtherCluster), Accept, "--overwrite");

        Assert.Equal(["changed"], await ListLiveKeysAsync());
        Assert.Equal(["first"], await node.Host.GetValuesAsync(_prefix + "changed"));
    }

    [Theory]
    [InlineData(OtherCluster, Accept, "apply")]
    [InlineData("00aa", Accept, "count")]
    [InlineData(null, "--overwrite", "count")]
    public async Task Deletes_are_applied_only_for_another_cluster(string? cluster, string option, string expected)
    {
        var sent = (Mode: "nothing", Lines: 0);
        await using var server = await ScriptedServer.StartAsync(async http =>
        {
            using var body = new StreamReader(http.Request.Body);
            var lines = (await body.ReadToEndAsync(http.RequestAborted)).Count(character => character == '\n');
            sent = (http.Request.Query["source_deletes"].ToString(), lines);
            var deletes = new { applied = 0, kept = 0 };
            await http.Response.WriteAsJsonAsync(
                new { lines, imported = 0, cluster = "00aa", has_keys = true, source_deletes = deletes },
                http.RequestAborted);
        });

        var result = await AdminCommandFixture.RunAsync(
            null, "restore", "--file", WriteSecondBackup(cluster), "--url", server.Urls.First(), option);

        Assert.Equal((0, expected, 3), (result.Code, sent.Mode, sent.Lines));
    }

    private string WriteFirstBackup(string? cluster) =>
        WriteBackup(cluster, [.. Names.Select(_ => TestRows.CreateValue("first"))]);

    private string WriteSecondBackup(string? cluster)
    {
        var tombstone = TestRows.CreateTombstone(counter: 2);
        var content = WriteContent.Text("second") with { TimeToLive = TimeSpan.FromSeconds(1) };
        var expired = Sibling.Create(
            tombstone.Siblings[0].Dot, VectorClock.Empty, content, isTombstone: false, Instant.Zero);
        return WriteBackup(cluster, [tombstone, tombstone, SiblingSet.Of([expired])]);
    }

    private string WriteBackup(string? cluster, SiblingSet[] rows, int? madeAt = null, int? reapedUntil = 0)
    {
        var path = Path.Combine(node.Folder.Path, Path.GetRandomFileName());
        var text = new BackupText(TestRows.NodeA, 1)
        {
            Origin = new(cluster, "node-a+tokens=8"),
            ReapedUntil = At(reapedUntil),
        };
        var lines = Names.Zip(rows, (name, versions) => text.Row(Key.Of(_prefix + name), versions));
        File.WriteAllLines(path, [text.Header(rows.Length, At(madeAt)), .. lines, text.Footer()]);
        return path;

        static Instant? At(int? seconds) => seconds is { } time ? Instant.After(TimeSpan.FromSeconds(time)) : null;
    }

    private async Task<string[]> ListLiveKeysAsync()
    {
        var values = await Task.WhenAll(Names.Select(name => node.Host.GetValuesAsync(_prefix + name)));
        return [.. Names.Where((_, index) => values[index].Length > 0)];
    }

    private async Task<string> RestoreAsync(string path, params string[] options)
    {
        var result = await node.RunAsAdminAsync(["restore", "--file", path, "--prefix", _prefix, .. options]);
        Assert.True(result.Code == 0, result.Output + result.Errors);
        return result.Output;
    }
}
