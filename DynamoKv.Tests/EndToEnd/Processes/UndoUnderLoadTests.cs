using System.Net;
using System.Text.Json;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Processes;

/// <summary>Undoes a script's deletes and overwrites on three real processes while a client keeps writing.</summary>
[Collection(ProcessCollection.Name)]
public sealed class UndoUnderLoadTests : IDisposable
{
    private const int KeyCount = 5_000;
    private const int DeletedCount = 500;
    private const int DamagedCount = 700;

    private readonly TemporaryFolder _folder = new();
    private readonly HttpClient _http = new() { Timeout = Eventually.Timeout };
    private readonly Dictionary<string, string?> _expected = [];

    public void Dispose()
    {
        _http.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task The_mistake_is_undone_and_every_write_outside_the_period_survives()
    {
        using var cluster = await RealCluster.StartAsync(3, Path.Combine(_folder.Path, "data"));
        _http.BaseAddress = cluster.Nodes[0].ClientAddress;
        var backup = Path.Combine(_folder.Path, "sunday");
        await ApplyAsync(0..KeyCount, "original", isExpected: true);
        await Eventually.AssertAsync(async () => await RunAsync("backup", "--all", "--out", backup) == 0, "a backup succeeds");
        await ApplyAsync(4_000..4_100, "before the period", isExpected: true);
        var from = DateTime.UtcNow.ToString("O", CultureInfo.InvariantCulture);
        await ApplyAsync(0..DeletedCount, value: null, isExpected: false);
        await ApplyAsync(DeletedCount..DamagedCount, "wrong", isExpected: false);
        var until = DateTime.UtcNow.ToString("O", CultureInfo.InvariantCulture);

        var undo = RunAsync("restore", "--file", backup, "--overwrite", "--changed-from", from, "--changed-until", until);
        var raced = await WriteUntilAsync(undo);

        Assert.Equal(0, await undo);
        Assert.InRange(raced, 1, DamagedCount / 2);
        var export = await _http.GetStringAsync(new Uri("api/v1/export", UriKind.Relative), TestContext.Current.CancellationToken);
        var actual = export.TrimEnd().Split('\n').Select(line => JsonElement.Parse(line)).ToDictionary(
            line => line.GetProperty("key").GetString()!,
            line => line.GetProperty("siblings").EnumerateArray().Select(one => one.GetProperty("value").GetString()).ToList());
        Assert.Equal(_expected.Keys.Order(), actual.Keys.Order());

        // A write that races with the undo of its key may have the backup's value as a sibling.
        Assert.All(_expected, pair => Assert.Equal(
            [pair.Value], actual[pair.Key].Where(value => pair.Value != "during the undo" || value != "original")));
    }

    // Overwrites up to half of the damaged keys, in an order that crosses the undo's.
    private async Task<int> WriteUntilAsync(Task undo)
    {
        var count = 0;
        for (; !undo.IsCompleted && count < DamagedCount / 2; count++)
        {
            var key = GetKey(count * 37 % DamagedCount);
            using var response = await _http.PutAsJsonAsync(
                $"api/v1/data/{key}?timeout_ms=30000", new { value = "during the undo" }, TestContext.Current.CancellationToken);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            _expected[key] = "during the undo";
        }

        return count;
    }

    // Writes to all replicas, so that no later write can miss this one. A null value deletes the keys.
    private async Task ApplyAsync(Range numbers, string? value, bool isExpected)
    {
        var keys = Enumerable.Range(0, KeyCount).Take(numbers).Select(GetKey).ToList();
        var lines = string.Concat(keys.Select(key => value is null
            ? $$"""{"op":"delete","key":"{{key}}"}{{'\n'}}"""
            : $$"""{"op":"put","key":"{{key}}","value":"{{value}}"}{{'\n'}}"""));
        await Eventually.AssertAsync(
            async () =>
            {
                using var body = new StringContent(lines, Encoding.UTF8, "application/x-ndjson");
                using var response = await _http.PostAsync(new Uri("api/v1/data:batch?w=3&timeout_ms=30000", UriKind.Relative), body);
                return response.IsSuccessStatusCode && (await response.Content.ReadAsStringAsync()).TrimEnd().Split('\n')
                    .All(line => JsonElement.Parse(line).GetProperty("status").GetInt32() < 500);
            },
            "every write of the batch succeeds");
        if (isExpected)
        {
            keys.ForEach(key => _expected[key] = value);
        }
    }

    private static string GetKey(int number) => $"key-{number:D4}";

    private Task<int> RunAsync(params string[] arguments) =>
        CliRunner.RunAsync([.. arguments, "--url", _http.BaseAddress!.ToString()], TextWriter.Null, TextWriter.Null);
}
