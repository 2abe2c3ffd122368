using System.Collections.Concurrent;

namespace ClientCheck;

/// <summary>The counter and the set that the clients' changes must produce once all of them are flushed.</summary>
internal sealed class ExpectedState
{
    private const int MaxListedItems = 5;

    private readonly ConcurrentDictionary<string, bool> _isPresent = new();
    private long _counter;

    /// <summary>Items whose add was applied, and which any client may now remove.</summary>
    public ConcurrentQueue<string> Removable { get; } = new();

    public void AddToCounter(long delta) => Interlocked.Add(ref _counter, delta);

    public void RecordAdd(string item) => _isPresent[item] = true;

    public void RecordRemove(string item) => _isPresent[item] = false;

    /// <summary>Describes how the stored state differs from the expected state, or returns null.</summary>
    public string? FindDifference(long counter, IReadOnlySet<string> items)
    {
        string?[] differences =
        [
            counter == _counter ? null : $"The counter is {counter} instead of {_counter}.",
            Describe("Lost items", GetItems(isPresent: true).Except(items)),
            Describe("Removed items that came back", GetItems(isPresent: false).Intersect(items)),
            Describe("Items whose add was reported as failed", items.Except(_isPresent.Keys)),
        ];
        return differences.Any(text => text is not null) ? string.Join(' ', differences.OfType<string>()) : null;
    }

    public override string ToString() =>
        $"the counter is exactly {_counter}, {GetItems(isPresent: true).Count()} items are present, "
        + $"and {GetItems(isPresent: false).Count()} removed items are absent";

    private static string? Describe(string label, IEnumerable<string> items) =>
        items.ToList() is [_, ..] list
            ? $"{label}: {list.Count}, such as {string.Join(", ", list.Take(MaxListedItems))}."
            : null;

    private IEnumerable<string> GetItems(bool isPresent) =>
        _isPresent.Where(entry => entry.Value == isPresent).Select(entry => entry.Key);
}
