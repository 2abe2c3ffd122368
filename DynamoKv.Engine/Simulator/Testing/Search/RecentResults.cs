namespace DynamoKv.Engine.Testing.Search;

/// <summary>
/// Keeps the results of the latest tests in one run of a program, because only its output says which test has failed.
/// </summary>
internal sealed class RecentResults
{
    public const int MaxEvents = 1_000_000;

    private const long MaxValueBytes = 64 << 20;

    private readonly Queue<(string? Test, WorldRunResult Result, int Events, long Bytes)> _results = new();
    private long _events, _bytes;

    /// <summary>Adds a result, and drops the oldest ones that no longer fit.</summary>
    public void Add(string? test, WorldRunResult result)
    {
        var bytes = result.Attempts.Select(one => one.Steps?.Write ?? one.Request).OfType<ClientRequest.Put>()
            .Sum(put => (long)put.Content.Value.Length);
        var events = result.Log.Count;
        _results.Enqueue((test, result, events, bytes));
        (_events, _bytes) = (_events + events, _bytes + bytes);
        while (_results.Count > 1 && (_events > MaxEvents || _bytes > MaxValueBytes))
        {
            var oldest = _results.Dequeue();
            (_events, _bytes) = (_events - oldest.Events, _bytes - oldest.Bytes);
        }
    }

    /// <summary>Returns null if the test's result has been dropped.</summary>
    public WorldRunResult? Find(string? test) => _results.FirstOrDefault(one => one.Test == test).Result;
}
