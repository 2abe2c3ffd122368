// Tests the limits on the lines and bytes that an import may have in flight.
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Tests.Api.ImportExport;

public sealed class ImportWindowTests
{
    private readonly List<string> _events = [];
    private readonly ImportWindow _window;
    private int _inFlight;
    private int _maxInFlight;

    public ImportWindowTests() => _window = new ImportWindow((line, _) =>
    {
        _inFlight--;
        _events.Add($"end {line.Number}");
        return Task.CompletedTask;
    });

    [Fact]
    public async Task Import_concurrency_starts_at_one_and_grows_as_lines_complete()
    {
        await ImportAsync(["a", "b", "c", "d", "e"]);

        Assert.Equal("1, end 1, 2, 3, end 2, 4, 5, end 3, end 4, end 5", string.Join(", ", _events));
    }

    [Theory]
    [InlineData(100, 1_024)]
    [InlineData(1 << 20, 4)]
    [InlineData(5 << 20, 1)]
    public async Task At_most_1024_lines_or_4_MiB_are_in_flight(int bytes, int expectedMaxInFlight)
    {
        await ImportAsync([.. Enumerable.Range(0, 3_000).Select(number => $"key-{number}")], bytes);

        Assert.Equal((expectedMaxInFlight, 0), (_maxInFlight, _inFlight));
    }

    [Fact]
    public async Task An_import_line_waits_for_the_previous_line_with_the_same_key()
    {
        await ImportAsync(["a", "b", "c", "d", "d"]);

        Assert.Equal(["4", "end 3", "end 4", "5", "end 5"], _events[^5..]);
    }

    private async Task ImportAsync(string[] keys, int bytes = 1)
    {
        foreach (var (index, key) in keys.Index())
        {
            await _window.StartAsync(new InFlightImportLine(index + 1, Key.Of(key), bytes), () =>
            {
                _maxInFlight = Math.Max(_maxInFlight, ++_inFlight);
                _events.Add($"{index + 1}");
                return Task.FromResult(ImportOutcome.Imported);
            });
        }

        await _window.DrainAsync();
    }
}
