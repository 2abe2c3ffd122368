using DynamoKv.Engine.Projections.Series;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Derives the periods in which faults were active from an event log. Not thread-safe.</summary>
internal sealed class FaultPeriodCollector
{
    private readonly FaultWindowTracker _windows = new();

    /// <summary>Returns the fault periods in a log. Faults still active end at <paramref name="end"/>.</summary>
    public static ImmutableArray<FaultWindow> Of(IEnumerable<LogEntry> log, Instant end)
    {
        ArgumentNullException.ThrowIfNull(log);
        var fold = new FaultPeriodCollector();
        foreach (var entry in log)
        {
            fold.Take(entry);
        }

        return fold.Windows(end);
    }

    public void Take(LogEntry entry)
    {
        ArgumentNullException.ThrowIfNull(entry);
        _windows.Add(entry);
    }

    /// <summary>Returns the fault periods so far, in start order. Active faults end at the given time.</summary>
    public ImmutableArray<FaultWindow> Windows(Instant now) => [.. _windows.WindowsByStartTime.Select(window => new FaultWindow(
        window.Fault is { } fault ? $"{fault}: {window.What}" : window.What,
        window.From, window.Until ?? now, window.Line) { IsOpen = window.Until is null })];
}
