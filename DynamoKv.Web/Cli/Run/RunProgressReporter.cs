using System.Diagnostics;

namespace DynamoKv.Web.Cli.Run;

/// <summary>
/// Reports completed runs, simulation speed and estimated time remaining. On a terminal, one line is updated in place;
/// otherwise lines are printed periodically. Thread-safe.
/// </summary>
internal sealed class RunProgressReporter(TextWriter output, bool isTerminal, int runs, TimeSpan totalSimulatedTime)
{
    private readonly Lock _gate = new();
    private readonly Stopwatch _stopwatch = Stopwatch.StartNew();
    private readonly TimeSpan _reportInterval = isTerminal ? TimeSpan.FromMilliseconds(250) : TimeSpan.FromSeconds(2);
    private TimeSpan _simulatedTime;
    private TimeSpan _lastReportTime;
    private int _completedRuns;

    public void AddSimulatedTime(TimeSpan virtualTime)
    {
        lock (_gate)
        {
            _simulatedTime += virtualTime;
            ReportIfDue();
        }
    }

    public void RecordRunCompleted()
    {
        lock (_gate)
        {
            _completedRuns++;
            ReportIfDue();
        }
    }

    public void ClearLine()
    {
        if (isTerminal)
        {
            TerminalSafeWriter.ReplaceLine(output, "");
        }
    }

    /// <summary>Formats a line such as "12 of 61 runs, 24 simulated seconds per second, 13 s remaining".</summary>
    internal static string FormatProgress(int completedRuns, int runs, TimeSpan completedSimulatedTime, TimeSpan totalSimulatedTime, TimeSpan elapsed)
    {
        var rate = completedSimulatedTime / elapsed;
        var left = rate > 0
            ? string.Create(CultureInfo.InvariantCulture, $"{Math.Ceiling((totalSimulatedTime - completedSimulatedTime).TotalSeconds / rate):N0} s remaining")
            : "remaining time unknown";
        return string.Create(CultureInfo.InvariantCulture,
            $"{completedRuns:N0} of {runs:N0} runs, {rate:#,0.0} simulated seconds per second, {left}");
    }

    private void ReportIfDue()
    {
        var elapsed = _stopwatch.Elapsed;
        if (elapsed - _lastReportTime < _reportInterval || _completedRuns == runs)
        {
            return;
        }

        _lastReportTime = elapsed;
        var text = FormatProgress(_completedRuns, runs, _simulatedTime, totalSimulatedTime, elapsed);
        if (isTerminal)
        {
            TerminalSafeWriter.ReplaceLine(output, text);
        }
        else
        {
            output.WriteLine(text);
        }
    }
}
