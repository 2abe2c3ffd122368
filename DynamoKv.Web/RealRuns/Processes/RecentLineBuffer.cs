namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>A bounded buffer that keeps the most recent lines of text. Thread-safe.</summary>
internal sealed class RecentLineBuffer(int capacity)
{
    private readonly Queue<string> _lines = new();

    /// <summary>Adds a line and drops the oldest line if the buffer is full.</summary>
    public void Add(string line)
    {
        lock (_lines)
        {
            if (_lines.Count == capacity)
            {
                _lines.Dequeue();
            }

            _lines.Enqueue(line);
        }
    }

    /// <inheritdoc/>
    public override string ToString()
    {
        lock (_lines)
        {
            return string.Join('\n', _lines);
        }
    }
}
