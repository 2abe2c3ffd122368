// Tracks and limits the lines of an import that are in flight.
using DynamoKv.Web.Api.Batch;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>An import line that is in flight. The key is null if the line could not be parsed.</summary>
internal readonly record struct InFlightImportLine(long Number, Key? Key, int Bytes);

/// <summary>
/// Limits the number of import lines in flight, and never writes two lines for the same key concurrently. The limit
/// starts at one line and grows as lines complete, because a newly started cluster is often slow.
/// </summary>
/// <param name="recordOutcome">Awaits a line and records its outcome. Called in line order.</param>
internal sealed class ImportWindow(Func<InFlightImportLine, Task<ImportOutcome>, Task> recordOutcome)
{
    /// <summary>The maximum number of lines in flight per import.</summary>
    public const int MaxLines = BatchStreamResult.MaxOperations;

    private readonly Queue<(InFlightImportLine Line, Task<ImportOutcome> Outcome)> _inFlight = new();
    private readonly HashSet<Key?> _keysInFlight = [];
    private int _windowSize = 1;
    private long _bytesInFlight;

    /// <summary>Waits for capacity, then starts the line. An empty window accepts a line of any size.</summary>
    public async Task StartAsync(InFlightImportLine line, Func<Task<ImportOutcome>> start)
    {
        while (_inFlight.Count > 0
            && (_inFlight.Count >= _windowSize || _bytesInFlight + line.Bytes > BatchStreamResult.MaxBytes || _keysInFlight.Contains(line.Key)))
        {
            await CompleteOldestAsync();
        }

        _keysInFlight.Add(line.Key);
        _bytesInFlight += line.Bytes;
        _inFlight.Enqueue((line, start()));
    }

    public async Task DrainAsync()
    {
        while (_inFlight.Count > 0)
        {
            await CompleteOldestAsync();
        }
    }

    /// <summary>Waits for the lines that are still in flight after a failure, and ignores their outcomes.</summary>
    public async Task WaitForRemainingAsync() =>
        await Task.WhenAll(_inFlight.Select(Task (line) => line.Outcome))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private Task CompleteOldestAsync()
    {
        var (line, outcome) = _inFlight.Dequeue();
        _keysInFlight.Remove(line.Key);
        _bytesInFlight -= line.Bytes;
        _windowSize = Math.Min(_windowSize + 1, MaxLines);
        return recordOutcome(line, outcome);
    }
}
