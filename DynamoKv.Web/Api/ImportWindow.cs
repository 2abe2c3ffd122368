// The lines of an import that are under way.
namespace DynamoKv.Web.Api;

/// <summary>A line of an import that was begun.</summary>
/// <param name="Number">Where it stands in the body.</param>
/// <param name="Key">Null: the line can't be read.</param>
/// <param name="Bytes">Its length.</param>
internal readonly record struct BegunLine(long Number, Key? Key, int Bytes);

/// <summary>
/// The lines of an import that are under way, in their order: never two of one key. It begins with one line and takes
/// one more for each that is over, since a cluster that is being filled has mostly just started and is still slow.
/// </summary>
/// <param name="end">Waits for a line and counts it; called line by line, in their order.</param>
internal sealed class ImportWindow(Func<BegunLine, Task<ImportOutcome>, Task> end)
{
    /// <summary>The most lines that are under way; their bytes are bounded as those of a batch.</summary>
    public const int MaxLines = 128;

    private readonly Queue<(BegunLine Line, Task<ImportOutcome> Outcome)> _underWay = new();
    private readonly HashSet<Key?> _keys = [];
    private int _room = 1;
    private long _bytes;

    /// <summary>Begins a line as soon as there is room for it; one alone always has.</summary>
    public async Task BeginAsync(BegunLine line, Func<Task<ImportOutcome>> begin)
    {
        while (_underWay.Count > 0
            && (_underWay.Count >= _room || _bytes + line.Bytes > BatchStream.MaxBytes || _keys.Contains(line.Key)))
        {
            await EndFirstAsync();
        }

        _keys.Add(line.Key);
        _bytes += line.Bytes;
        _underWay.Enqueue((line, begin()));
    }

    /// <summary>Waits for all lines that were begun.</summary>
    public async Task EndAsync()
    {
        while (_underWay.Count > 0)
        {
            await EndFirstAsync();
        }
    }

    private Task EndFirstAsync()
    {
        var (line, outcome) = _underWay.Dequeue();
        _keys.Remove(line.Key);
        _bytes -= line.Bytes;
        _room = Math.Min(_room + 1, MaxLines);
        return end(line, outcome);
    }
}
