using System.Text.Json;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Cli.Admin.Backups;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Live;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests undoing the changes of a period with a backup or an export.</summary>
[Slow]
public sealed class UndoCommandTests : IAsyncLifetime
{
    private readonly AdminCommandFixture _node = new();

    private string BackupPath => Path.Combine(_node.Folder.Path, "sunday");

    public ValueTask InitializeAsync() => _node.InitializeAsync();

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Theory]
    [InlineData("--all")]
    [InlineData("--export")]
    [InlineData("--json")] // One member's file
    public async Task Only_the_changes_in_the_period_are_undone(string kind)
    {
        var period = await BackUpAndMakeMistakeAsync(kind);

        var undo = await RestoreAsync([.. period, "--json"]);

        Assert.Equal(0, undo.Code);
        Assert.Equal(
            """2 {"same":1,"before":1,"after":2,"missing":0}""",
            $"{GetSummary(undo.Output).GetProperty("imported")} {GetSummary(undo.Output).GetProperty("unselected")}");
        Assert.Equal(
            "milk|books|earlier|later||untouched|new",
            await ReadAsync("cart", "shelf", "before", "after", "deleted-after", "same", "created"));
    }

    [Theory]
    [InlineData(true, true, "cart deleted, shelf overwritten")]
    [InlineData(true, false, "after overwritten, before overwritten, cart deleted, deleted-after deleted, shelf overwritten")]
    [InlineData(false, false, "")]
    public async Task A_dry_run_writes_nothing_and_has_the_counts_of_the_real_command(
        bool overwrites, bool hasPeriod, string expected)
    {
        var period = await BackUpAndMakeMistakeAsync("--all");
        string[] options = hasPeriod ? [.. period, "--json"] : overwrites ? ["--overwrite", "--json"] : ["--json"];

        var dry = await RestoreAsync([.. options, "--dry-run"]);
        Assert.Equal("|wrong", await ReadAsync("cart", "shelf"));
        var real = await RestoreAsync(options);

        var changes = dry.Output.TrimEnd().Split('\n')[..^1].Select(line => JsonElement.Parse(line)).ToList();
        Assert.Equal(expected, string.Join(", ", changes.Select(one => $"{one.GetProperty("key")} {one.GetProperty("state")}")));
        Assert.All(changes, change => Assert.Equal(JsonValueKind.Number, change.GetProperty("changed_at").ValueKind));
        Assert.All(
            GetSummary(real.Output).EnumerateObject().Where(field => field.Name != "timestamp"),
            field => Assert.Equal(field.Value.GetRawText(), GetSummary(dry.Output).GetProperty(field.Name).GetRawText()));
    }

    [Fact]
    public async Task A_dry_run_names_each_change_with_its_time_and_warns_that_every_change_is_undone()
    {
        var period = await BackUpAndMakeMistakeAsync("--all");

        var dry = await RestoreAsync([.. period, "--dry-run", "--prefix", "sh"]);

        Assert.Matches("^20[-0-9]+T[0-9:.]+Z +overwritten +\"shelf\"\\s+1 row would be imported", dry.Output);
        Assert.Contains("including those of other clients", dry.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_second_run_changes_nothing()
    {
        var period = await BackUpAndMakeMistakeAsync("--all");
        await RestoreAsync(period);
        await _node.Host.PutAsync("shelf", "vases");

        var again = await RestoreAsync(period);

        Assert.StartsWith("0 rows were imported", again.Output, StringComparison.Ordinal);
        Assert.Equal("milk|vases", await ReadAsync("cart", "shelf"));
    }

    [Fact]
    public async Task A_mistaken_import_is_undone()
    {
        await _node.RunAsAdminAsync("backup", "--all", "--out", BackupPath);
        var from = await GetNextTimeAsync();
        var old = Path.Combine(_node.Folder.Path, "old.ndjson");
        await File.WriteAllTextAsync(
            old, """{"key":"cart","value":"ancient","timestamp":5}""", TestContext.Current.CancellationToken);
        await _node.RunAsAdminAsync("restore", "--file", old, "--overwrite");
        await GetNextTimeAsync();

        Assert.Equal(0, (await RestoreAsync("--overwrite", "--changed-from", from)).Code);

        Assert.Equal("milk", await ReadAsync("cart"));
    }

    [Theory]
    [InlineData(false, "")]
    [InlineData(true, "a,b")]
    public async Task A_key_without_a_tombstone_is_restored_only_on_request(bool mayReturn, string expected)
    {
        await File.WriteAllTextAsync(
            BackupPath, """{"key":"reaped","siblings":[{"value":"a"},{"value":"b"}]}""",
            TestContext.Current.CancellationToken);
        string[] options = ["--overwrite", "--changed-from", "2020-01-01T00:00+01:00"];

        var undo = await RestoreAsync(mayReturn ? [.. options, "--deleted-keys-may-return"] : options);

        Assert.Equal(!mayReturn, undo.Output.Contains("1 row was skipped because the key is missing", StringComparison.Ordinal));
        Assert.Equal(expected, await ReadAsync("reaped"));
    }

    [Theory]
    [InlineData("--all")]
    [InlineData("--export")]
    [InlineData("--json")]
    public async Task A_file_from_after_the_start_of_the_period_is_refused(string kind)
    {
        var from = await GetNextTimeAsync();
        await _node.Host.PutAsync("cart", "wrong");
        await _node.RunAsAdminAsync("backup", kind, "--out", BackupPath);
        await _node.Host.PutAsync("shelf", "wrong");
        await GetNextTimeAsync();

        var undo = await RestoreAsync("--overwrite", "--changed-from", from);

        Assert.Equal(1, undo.Code);
        Assert.Contains("after the period began", undo.Errors, StringComparison.Ordinal);
        Assert.Equal("wrong", await ReadAsync("shelf"));
    }

    [Theory]
    [InlineData("--changed-from=2020-01-04T09:10Z", "requires --overwrite")]
    [InlineData("--overwrite --changed-until=2020-01-04T09:10Z", "requires --changed-from")]
    [InlineData("--overwrite --changed-from=2020-01-04T09:10", "zone")]
    [InlineData("--overwrite --changed-from=2020-01-04", "zone")]
    [InlineData("--overwrite --changed-from=2020-13-04T09:10Z", "zone")]
    [InlineData("--overwrite --changed-from=2020-01-04T09:10Z --changed-until=2020-01-04T10:09+01:00", "not be later")]
    [InlineData("--overwrite --changed-from=2020-01-04T09:10Z --changed-until=2999-01-04T09:10Z", "until is in the future")]
    [InlineData("--overwrite --changed-from=2999-01-04T09:10Z", "from is in the future")]
    [InlineData("--overwrite --deleted-keys-may-return", "only with --changed-from")]
    [InlineData("--prefix=", "--prefix is empty")]
    public async Task An_invalid_selection_is_refused(string options, string expected)
    {
        await _node.RunAsAdminAsync("backup", "--all", "--out", BackupPath);

        var error = await Assert.ThrowsAsync<SettingException>(() => RestoreAsync(options.Split(' ')));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    private static JsonElement GetSummary(string output) => JsonElement.Parse(output.TrimEnd().Split('\n')[^1]);

    // Returns a time that is later than every earlier write, and earlier than every later request.
    private static async Task<string> GetNextTimeAsync()
    {
        var time = LiveTime.Now(TimeProvider.System) + TimeSpan.FromMilliseconds(1);
        await NodeHostHelpers.WaitUntilAsync(
            () => LiveTime.Now(TimeProvider.System) > time + TimeSpan.FromMilliseconds(1), "the clock has advanced");
        return UndoPeriod.FormatTime(time);
    }

    private async Task<string[]> BackUpAndMakeMistakeAsync(string kind)
    {
        await PutAsync("untouched", "before", "after", "deleted-after", "same");
        Assert.Equal(0, (await _node.RunAsAdminAsync("backup", kind, "--out", BackupPath)).Code);
        await PutAsync("earlier", "before");
        var from = await GetNextTimeAsync();
        await PutAsync("wrong", "shelf", "after", "deleted-after");
        await PutAsync("new", "created");
        await DeleteAsync("cart");
        var until = await GetNextTimeAsync();
        await PutAsync("later", "after");
        await DeleteAsync("deleted-after");
        return ["--overwrite", "--changed-from", from, "--changed-until", until];
    }

    private Task<ClientResponse[]> PutAsync(string value, params string[] keys) =>
        Task.WhenAll(keys.Select(key => _node.Host.PutAsync(key, value)));

    private Task<ClientResponse> DeleteAsync(string key) => _node.Host.SubmitAsync(
        new ClientRequest.Delete(default, Key.Of(key), RequestOptions.None, null), CancellationToken.None);

    private async Task<string> ReadAsync(params string[] keys) => string.Join(
        '|', (await Task.WhenAll(keys.Select(_node.Host.GetValuesAsync))).Select(values => string.Join(',', values.Order())));

    private Task<(int Code, string Output, string Errors)> RestoreAsync(params string[] options) =>
        _node.RunAsAdminAsync(["restore", "--file", BackupPath, .. options]);
}
