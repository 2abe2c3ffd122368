using System.Text.Json;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests what an import reports about files that other programs have written.</summary>
[Slow]
public sealed class HandwrittenImportTests(AdminCommandFixture node) : IClassFixture<AdminCommandFixture>
{
    private readonly string _key = Path.GetRandomFileName();

    [Theory]
    [InlineData("", 1, "probably in milliseconds")]
    [InlineData(""","dot":"other/1:1" """, 0, "has no timestamp")]
    public async Task A_timestamp_in_milliseconds_never_replaces_a_value(string dot, int code, string message)
    {
        await node.Host.PutAsync(_key, "today");

        var result = await RestoreAsync([$$"""{"key":"{{_key}}","value":"old","timestamp":1700000000000{{dot}}}"""]);

        Assert.Equal(code, result.Code);
        Assert.Contains(message, result.Output + result.Errors, StringComparison.Ordinal);
        Assert.Equal(["today"], await node.Host.GetValuesAsync(_key));
    }

    [Fact]
    public async Task An_exported_timestamp_in_milliseconds_still_restores_a_missing_key()
    {
        await RestoreAsync([$$"""{"key":"{{_key}}","value":"old","timestamp":1700000000000,"dot":"other/1:1"}"""]);

        Assert.Equal(["old"], await node.Host.GetValuesAsync(_key));
    }

    [Theory]
    [InlineData("--json")]
    [InlineData("--overwrite")]
    [InlineData("--dry-run")]
    public async Task A_file_with_a_line_in_the_future_is_refused_as_a_whole(string option)
    {
        var result = await RestoreAsync([CreateLine(_key, -60), CreateLine(_key + "-late", 7_200)], option);

        Assert.Equal(1, result.Code);
        Assert.Matches("^Line 2 of .* in the future.*time zone", result.Errors);
        Assert.Empty(await node.Host.GetValuesAsync(_key));
    }

    [Fact]
    public async Task The_server_refuses_only_a_handwritten_line_beyond_the_allowed_skew()
    {
        using var client = new AdminClient(node.Url, AdminCommandFixture.AdminToken);
        string[] lines =
        [
            CreateLine(_key, 7_200), CreateLine(_key + "-skewed", 20),
            CreateLine(_key + "-exported", 7_200, ""","dot":"other/1:1" """),
        ];
        using var body = new StringContent(string.Join('\n', lines), Encoding.UTF8, "application/x-ndjson");

        var response = await client.UploadAsync("/api/v1/import", body);

        Assert.Matches("""^\{"line":1,.*"status":400,.*future.*\n.*"imported":2,""", response);
        Assert.Empty(await node.Host.GetValuesAsync(_key));
    }

    [Fact]
    public async Task An_exported_line_in_the_future_restores_a_missing_key_but_keeps_a_later_write()
    {
        string[] lines = [CreateLine(_key, 7_200, ""","dot":"other/1:1" """)];
        await RestoreAsync(lines);
        Assert.Equal(["file"], await node.Host.GetValuesAsync(_key));
        await node.Host.PutAsync(_key, "later");

        var again = await RestoreAsync(lines);

        Assert.Matches("1 row was skipped .* future", again.Output);
        Assert.Equal(["later"], await node.Host.GetValuesAsync(_key));
    }

    [Theory]
    [InlineData(3, "has 3 invalid lines.")]
    [InlineData(1_500, "has 1000 invalid lines, after which the check stopped")]
    [Limit("Failed lines listed")]
    public async Task A_dry_run_names_each_invalid_line(int count, string summary)
    {
        string[] pair = ["""{"key":"good","value":"v"}""", """{"key":"","value":"v"}"""];

        var result = await RestoreAsync(Enumerable.Repeat(pair, count).SelectMany(lines => lines), "--dry-run");

        Assert.Equal(1, result.Code);
        Assert.Equal(
            Enumerable.Range(1, Math.Min(count, 1_000)).Select(number => $"Line {2 * number}"),
            result.Errors.TrimEnd().Split('\n')[..^1].Select(line => line[..line.IndexOf(" of ", StringComparison.Ordinal)]));
        Assert.Contains(summary, result.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--json")]
    [InlineData("--json", "--dry-run")]
    public async Task Siblings_shortened_expiries_and_repeated_keys_are_counted(params string[] options)
    {
        await node.Host.PutAsync(_key, "edited here");
        var context = new CausalContext(VectorClock.Empty.Including(new Dot(new VersionActor(new("other"), 1), 1)), null);

        var result = await RestoreAsync(
            [
                $$"""{"key":"{{_key}}","value":"v","timestamp":{{GetTime(10)}},"dot":"other/1:1","context":"{{context.Encode()}}"}""",
                $$"""{"key":"{{_key}}-late","value":"v","expires_at":9000000000}""",
                $$"""{"key":"{{_key}}-twice","value":"first"}""",
                $$"""{"key":"{{_key}}-twice","value":"second"}""",
            ],
            options);

        var summary = JsonElement.Parse(result.Output.TrimEnd().Split('\n')[^1]);
        Assert.Equal(
            "1 1 1", $"{summary.GetProperty("siblings")} {summary.GetProperty("shortened")} {summary.GetProperty("repeated")}");
    }

    [Fact]
    public async Task The_lines_of_the_guide_are_imported()
    {
        var lines = File.ReadLines(Repository.GetPath("docs/operate/backup.md"))
            .Where(line => line.StartsWith("    {\"key\"", StringComparison.Ordinal));

        var result = await RestoreAsync(lines);

        Assert.Equal((0, ""), (result.Code, result.Errors));
        Assert.StartsWith("2 rows were imported", result.Output, StringComparison.Ordinal);
    }

    private static long GetTime(int secondsAhead) => TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() + secondsAhead;

    private static string CreateLine(string key, int secondsAhead, string fields = "") =>
        $$"""{"key":"{{key}}","value":"file","timestamp":{{GetTime(secondsAhead)}}{{fields}}}""";

    private async Task<(int Code, string Output, string Errors)> RestoreAsync(IEnumerable<string> lines, params string[] options)
    {
        var path = Path.Combine(node.Folder.Path, _key);
        await File.WriteAllLinesAsync(path, lines);
        return await node.RunAsAdminAsync(["restore", "--file", path, .. options]);
    }
}
