using DynamoKv.Engine.Hunting;

namespace DynamoKv.Web.Cli.Hunt;

/// <summary>
/// Prints a hunt's progress. On a terminal, one line is updated in place; otherwise lines are printed periodically.
/// </summary>
internal sealed class HuntProgressPrinter(TextWriter output, bool isTerminal, TimeProvider time)
{
    // A line that wraps cannot be updated in place.
    private const int MaxTerminalLineLength = 79;

    private readonly TimeSpan _interval = isTerminal ? TimeSpan.FromMilliseconds(250) : TimeSpan.FromSeconds(5);
    private long _lastPrinted = time.GetTimestamp();

    public void Report(HuntProgress progress)
    {
        if (time.GetElapsedTime(_lastPrinted) < _interval)
        {
            return;
        }

        _lastPrinted = time.GetTimestamp();
        var text = Format(progress);
        if (isTerminal)
        {
            TerminalSafeWriter.ReplaceLine(output, text[..Math.Min(text.Length, MaxTerminalLineLength)]);
        }
        else
        {
            output.WriteLine(text);
        }
    }

    public void ClearLine()
    {
        if (isTerminal)
        {
            TerminalSafeWriter.ReplaceLine(output, "");
        }
    }

    /// <summary>Formats a line such as "Searching: 240 runs, 120 per second, 7 s left".</summary>
    internal static string Format(HuntProgress progress)
    {
        var phase = progress.Phase switch
        {
            HuntPhase.Searching => "Searching",
            HuntPhase.Shrinking => "Shrinking",
            _ => "Trying remedies",
        };
        var seconds = progress.Elapsed.TotalSeconds;
        var rate = seconds > 0 ? progress.Runs / seconds : 0;

        // The estimate assumes that every remedy needs its whole budget, but most fail early.
        var bound = progress.Phase == HuntPhase.TryingRemedies ? "up to " : "";
        var left = progress.Fraction is > 0 and var done
            ? $", {bound}{DurationText.Coarse(TimeSpan.FromSeconds(Math.Ceiling(seconds * (1 - done) / done)))} left"
            : "";
        var detail = progress.Detail.Length == 0 ? "" : $" ({progress.Detail})";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{phase}: {progress.Runs:N0} {(progress.Runs == 1 ? "run" : "runs")}, "
            + $"{Math.Round(rate, rate < 10 ? 1 : 0):#,0.#} per second{left}{detail}");
    }
}
