using System.Text.Json;
using DynamoKv.Tests.Cli.Data;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Api.Listings;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Live;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests undoing the changes of a period with a backup or an export.</summary>
[Slow]
public sealed class UndoCommandTests : IAsyncLifetime
{
    private readonly AdminCommandFixture _node = new();

    private enum Change
    {
        Overwrite,
        Delete,
        Sibling,
    }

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

    [Theory]
    [InlineData("--all", 1)]
    [InlineData("--export", 2)]
    [InlineData("--all", 3)]
    public async Task Every_key_with_a_version_from_the_period_is_restored_already_right_or_listed(string kind, ulong seed)
    {
        var random = new DeterministicRandom(seed);
        string[] keys = [.. Enumerable.Range(0, 400).Select(number => $"key-{number}")];
        await ChangeRandomKeysAsync(keys, random);
        var saved = await ReadEachAsync(keys);
        await _node.RunAsAdminAsync("backup", kind, "--out", BackupPath);
        await ChangeRandomKeysAsync(keys, random);
        var from = await GetNextTimeAsync();
        var changed = await ChangeRandomKeysAsync(keys, random);
        var until = await GetNextTimeAsync();
        var later = await ChangeRandomKeysAsync(keys, random);
        var before = await ReadEachAsync(keys);

        var undo = await RestoreAsync("--overwrite", "--changed-from", from, "--changed-until", until, "--json");

        var (after, summary) = (await ReadEachAsync(keys), GetSummary(undo.Output));
        var listed = summary.GetProperty("remaining_keys").EnumerateArray()
            .ToDictionary(one => one.GetProperty("key").GetString()!, one => one.GetProperty("reason").GetString());
        Assert.Equal((0, listed.Count), (undo.Code, summary.GetProperty("remaining").GetInt32()));
        Assert.Equal(["after", "before", "not_in_backup"], listed.Values.Distinct().Order());
        Assert.Subset(changed.Keys.ToHashSet(), listed.Keys.ToHashSet());
        Assert.All(keys, key =>
        {
            var isDamaged = changed.ContainsKey(key) && later.GetValueOrDefault(key, Change.Sibling) == Change.Sibling;
            Assert.Equal(isDamaged && !listed.ContainsKey(key) ? saved[key] : before[key], after[key]);
        });
    }

    [Fact]
    public async Task An_undo_starts_with_the_time_of_the_backup_and_ends_with_the_keys_that_remain()
    {
        var period = await BackUpAndMakeMistakeAsync("--all");

        var dry = await RestoreAsync([.. period, "--dry-run"]);

        Assert.Matches("^The backup is from 20[-0-9]+T[0-9:]+Z, and is [0-9]+ s old", dry.Errors);
        Assert.Matches("written +\"created\" would be left: the key has no value in the backup", dry.Output);
        Assert.EndsWith("Changed keys that would remain: 1", dry.Output.TrimEnd(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_old_export_with_a_future_dated_value_is_used_with_a_warning()
    {
        await File.WriteAllLinesAsync(
            BackupPath,
            [
                """{"key":"cart","value":"tea","timestamp":1500000000,"exported_at":1600000000}""",
                """{"key":"future","value":"value","timestamp":9000000000,"exported_at":1600000000}""",
            ],
            TestContext.Current.CancellationToken);

        var undo = await RestoreAsync("--overwrite", "--changed-from", "2020-09-20 12:26:40 UTC");

        // The cluster lacks the future-dated key, which therefore remains.
        Assert.Equal((4, "tea"), (undo.Code, await ReadAsync("cart")));
        Assert.Contains("7 days older than the period", undo.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_keys_command_lists_the_changes_of_a_period_with_their_kinds()
    {
        var period = (await BackUpAndMakeMistakeAsync("--all"))[1..];

        var json = await RunKeysAsync([.. period, "--json"]);
        var text = await RunKeysAsync([.. period[..2], "--prefix", "de"]);

        Assert.Equal(
            ["cart deleted", "created written", "shelf written"],
            json.TrimEnd().Split('\n').Select(line => JsonElement.Parse(line))
                .Select(one => $"{one.GetProperty("key")} {one.GetProperty("change")}"));
        Assert.Matches("^20[-0-9]+T[0-9:.]+Z +deleted +deleted-after\n$", text);
    }

    [Theory]
    [InlineData(50, false)]
    [InlineData(70, true)]
    public async Task The_keys_command_warns_if_expired_values_may_have_been_reaped(int minutesAgo, bool warns)
    {
        var from = UtcTimeText.Exact(LiveTime.Now(TimeProvider.System) + TimeSpan.FromMinutes(-minutesAgo));

        var result = await DataCommandResult.RunAsync(
            ["keys", "--changed-from", from, "--url", _node.Url], token: AdminCommandFixture.AdminToken);

        Assert.Equal(warns, result.Errors.Contains("Values that expired", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_cursor_keeps_the_period_of_its_listing()
    {
        var period = await BackUpAndMakeMistakeAsync("--all");
        var (from, until) = (ZonedTime.Parse(period[2], ""), ZonedTime.Parse(period[4], ""));
        using var client = new AdminClient(_node.Url, AdminCommandFixture.AdminToken);
        var query = $"changed_from={ChangePeriodParameters.FormatTime(from)}&changed_until={ChangePeriodParameters.FormatTime(until)}";

        var first = await client.GetAsync($"/api/v1/keys?limit=1&{query}");
        var rest = await client.GetAsync($"/api/v1/keys?cursor={first.GetProperty("next_cursor")}");

        Assert.Equal("""["cart"] ["created","shelf"]""", $"{first.GetProperty("keys")} {rest.GetProperty("keys")}");
    }

    [Fact]
    public async Task An_undo_reads_only_the_first_key_and_the_changed_keys_of_a_backup()
    {
        await PutAsync("kept", [.. Enumerable.Range(0, 100).Select(number => $"kept-{number}")]);
        await _node.RunAsAdminAsync("backup", "--all", "--out", BackupPath);
        var from = await GetNextTimeAsync();
        await DeleteAsync("kept-50");
        await GetNextTimeAsync();
        var before = await CountRequestsAsync();

        var summary = GetSummary((await RestoreAsync("--overwrite", "--changed-from", from, "--json")).Output);

        Assert.Equal(3, await CountRequestsAsync() - before); // Two reads and a write.
        Assert.Equal(
            """102 1 {"same":101,"before":0,"after":0,"missing":0}""",
            $"{summary.GetProperty("lines")} {summary.GetProperty("imported")} {summary.GetProperty("unselected")}");

        Task<long> CountRequestsAsync() =>
            _node.Host.LookAsync(node => node.Scope.StartedRequestCount, CancellationToken.None);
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
        Assert.Equal((mayReturn ? 0 : 4, expected), (undo.Code, await ReadAsync("reaped")));

        // The export also lacks the fixture's two keys.
        Assert.EndsWith($"remain: {(mayReturn ? 2 : 3)}", undo.Output.TrimEnd(), StringComparison.Ordinal);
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
        return UtcTimeText.Exact(time);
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

    // Changes about half of the keys. A delete of a missing key would store nothing, so it follows a put.
    private async Task<Dictionary<string, Change>> ChangeRandomKeysAsync(string[] keys, DeterministicRandom random)
    {
        var changes = keys.Select(key => (Key: key, Change: (Change)(random.NextUInt64() % 6)))
            .Where(one => Enum.IsDefined(one.Change)).ToDictionary();
        await Task.WhenAll(changes.Select(one => ApplyAsync(one.Key, one.Value, $"value-{random.NextUInt64()}")));
        return changes;

        async Task ApplyAsync(string key, Change change, string value)
        {
            var context = change == Change.Sibling ? new CausalContext(VectorClock.Empty, null) : null;
            await _node.Host.SubmitAsync(
                new ClientRequest.Put(default, Key.Of(key), RequestOptions.None, WriteContent.Text(value), context, false),
                CancellationToken.None);
            await (change == Change.Delete ? DeleteAsync(key) : Task.CompletedTask);
        }
    }

    private async Task<Dictionary<string, string>> ReadEachAsync(string[] keys) =>
        keys.Zip((await ReadAsync(keys)).Split('|')).ToDictionary();

    private async Task<string> RunKeysAsync(string[] options)
    {
        var result = await DataCommandResult.RunAsync(
            ["keys", .. options, "--url", _node.Url], token: AdminCommandFixture.AdminToken);
        return result.Output;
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
