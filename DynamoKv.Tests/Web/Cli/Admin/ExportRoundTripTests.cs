using DynamoKv.Tests.Hosting;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests moving data between two clusters with incomplete and successive exports.</summary>
[Slow]
public sealed class ExportRoundTripTests : IAsyncLifetime
{
    private readonly AdminCommandFixture _source = new();
    private readonly AdminCommandFixture _target = new();

    public async ValueTask InitializeAsync()
    {
        await _source.InitializeAsync();
        await _target.InitializeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _source.DisposeAsync();
        await _target.DisposeAsync();
    }

    [Theory]
    [InlineData("321", null)]
    [InlineData("123123", null)]
    [InlineData("12", "after line 2")]
    [InlineData("13", "after line 1")]
    [InlineData("23", "before line 2")]
    [InlineData("12312", "after line 2")]
    public async Task Missing_lines_fail_the_check_and_need_partial(string keptLines, string? gap)
    {
        await _source.Host.PutAsync("day1", "v");
        await _source.Host.PutAsync("day2", "v");
        var file = await WriteAndExportAsync("v");
        var lines = File.ReadLines(file).ToList();
        await File.WriteAllLinesAsync(
            file, keptLines.Select(digit => lines[digit - '1']), TestContext.Current.CancellationToken);

        var check = await AdminCommandFixture.RunAsync(null, "backup", "--check", file);
        var restore = await ImportAsync(_target, file);
        if (gap is not null)
        {
            Assert.Equal(1, restore.Code);
            Assert.Matches($"{gap}.*--partial", restore.Errors);
            restore = await ImportAsync(_target, file, "--partial");
        }

        Assert.Equal((gap is null ? 0 : 1, 0), (check.Code, restore.Code));
        Assert.Matches(gap ?? "^$", check.Errors);
        Assert.Equal(gap is not null, restore.Errors.Contains("lines are missing", StringComparison.Ordinal));
        Assert.StartsWith($"{keptLines.Distinct().Count()} rows were imported", restore.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Overwriting_with_chosen_lines_needs_partial()
    {
        await _source.Host.PutAsync("day1", "right");
        var file = await WriteAndExportAsync("right");
        await File.WriteAllTextAsync(file, File.ReadLines(file).First(), TestContext.Current.CancellationToken);
        await _source.Host.PutAsync("day", "mistake");

        var refused = await _source.RunAsAdminAsync("restore", "--file", file, "--overwrite");
        Assert.Equal(["mistake"], await _source.Host.GetValuesAsync("day"));
        var restore = await _source.RunAsAdminAsync("restore", "--file", file, "--overwrite", "--partial");

        Assert.Equal((1, 0), (refused.Code, restore.Code));
        Assert.StartsWith("1 row was imported", restore.Output, StringComparison.Ordinal);
        Assert.Equal(["right"], await _source.Host.GetValuesAsync("day"));
    }

    [Fact]
    public async Task An_export_that_takes_several_requests_is_complete()
    {
        await Task.WhenAll(Enumerable.Range(0, 200).Select(number => _source.Host.PutAsync($"day{number}", "v")));

        var restore = await ImportAsync(_target, await ExportAsync(_source), "--json");

        Assert.StartsWith("""{"done":true,"lines":200,"imported":200,""", restore.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("missing_lines", restore.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("12", "b")]
    [InlineData("21", "b")]
    [InlineData("132", "a")]
    public async Task The_newest_export_wins_in_any_order(string order, string expected)
    {
        string[] files = [await WriteAndExportAsync("a"), await WriteAndExportAsync("b"), await WriteAndExportAsync("a")];

        await RestoreAsync([.. order.Select(digit => files[digit - '1'])]);

        Assert.Equal([expected], await _target.Host.GetValuesAsync("day"));
    }

    [Theory]
    [InlineData("changed")]
    [InlineData("monday")]
    public async Task A_client_write_after_an_import_is_kept(string value)
    {
        var (monday, tuesday) = (await WriteAndExportAsync("monday"), await WriteAndExportAsync("tuesday"));
        await RestoreAsync(monday);
        await _target.Host.PutAsync("day", value);

        await RestoreAsync(tuesday);

        Assert.Equal([value], await _target.Host.GetValuesAsync("day"));
    }

    [Fact]
    public async Task An_export_of_an_earlier_import_has_no_origin_and_does_not_undo_a_later_import()
    {
        var (monday, tuesday) = (await WriteAndExportAsync("monday"), await WriteAndExportAsync("tuesday"));
        await RestoreAsync(monday);
        var copy = await ExportAsync(_target);

        await RestoreAsync(tuesday, copy);

        Assert.DoesNotContain("metadata", Assert.Single(File.ReadLines(copy)), StringComparison.Ordinal);
        Assert.Equal(["tuesday"], await _target.Host.GetValuesAsync("day"));
    }

    [Fact]
    public async Task An_export_of_an_earlier_import_does_not_replace_a_newer_value_in_a_third_cluster()
    {
        var (monday, tuesday) = (await WriteAndExportAsync("monday"), await WriteAndExportAsync("tuesday"));
        await using var other = new AdminCommandFixture();
        await other.InitializeAsync();
        Assert.Equal(0, (await ImportAsync(other, monday)).Code);

        await RestoreAsync(tuesday, await ExportAsync(other));

        Assert.Equal(["tuesday"], await _target.Host.GetValuesAsync("day"));
    }

    private static Task<(int Code, string Output, string Errors)> ImportAsync(
        AdminCommandFixture cluster, string file, params string[] options) =>
        cluster.RunAsAdminAsync(["restore", "--file", file, "--accept-other-cluster", .. options]);

    private static async Task<string> ExportAsync(AdminCommandFixture cluster)
    {
        var file = Path.Combine(cluster.Folder.Path, Path.GetRandomFileName());
        Assert.Equal(0, (await cluster.RunAsAdminAsync("backup", "--export", "--prefix", "day", "--out", file)).Code);
        return file;
    }

    private async Task<string> WriteAndExportAsync(string value)
    {
        await _source.Host.PutAsync("day", value);
        return await ExportAsync(_source);
    }

    private async Task RestoreAsync(params string[] files)
    {
        foreach (var file in files)
        {
            Assert.Equal(0, (await ImportAsync(_target, file)).Code);
        }
    }
}
