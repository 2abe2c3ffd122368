using System.Collections;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>A read-only view of the first entries in an event log that may still be growing.</summary>
internal sealed class LogPrefix(IReadOnlyList<LogEntry> log, int count) : IReadOnlyList<LogEntry>
{
    /// <inheritdoc/>
    public int Count => count;

    /// <inheritdoc/>
    public LogEntry this[int index] => index < count ? log[index] : throw new ArgumentOutOfRangeException(nameof(index));

    /// <inheritdoc cref="LogEntries.IsTraffic"/>
    public bool IsTraffic(int index) => log is LogEntries encoded && encoded.IsTraffic(index);

    /// <inheritdoc/>
    public IEnumerator<LogEntry> GetEnumerator()
    {
        for (var index = 0; index < count; index++)
        {
            yield return log[index];
        }
    }

    /// <inheritdoc/>
    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
