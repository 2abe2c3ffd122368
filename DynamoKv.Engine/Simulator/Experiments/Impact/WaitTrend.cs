using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The waits of the requests that succeeded in each quarter of a period.</summary>
/// <remarks>
/// A request belongs to the quarter in which it ended. By their starts, the last requests would seem fast, because the
/// end of the run lifts the faults and stops the arrivals.
/// </remarks>
internal sealed class WaitTrend
{
    private const int Parts = 4;

    // Waits in one queue are correlated, so their standard error understates chance.
    private const double MinStandardErrors = 4;

    // Each step of a linear rise is a third of it.
    private const double MinStepShare = 0.1;

    private readonly Mean[] _waits = new Mean[Parts];
    private readonly double[] _longest = new double[Parts];
    private readonly double _seconds;

    /// <param name="from">The start of the period in microseconds. The time before any request is left out.</param>
    public WaitTrend(IEnumerable<HistoryIntent> operations, long from, long until)
    {
        var successes = operations.Where(operation => operation.Wait is not null).ToList();
        var start = Math.Max(from, successes.Min(operation => (long?)operation.IntendedAt.Microseconds) ?? from);
        _seconds = (until - start) / 1e6;
        foreach (var operation in successes)
        {
            var end = operation.DoneBy!.Returned!.Value.Microseconds;
            if (end >= start && end < until)
            {
                var (part, wait) = ((end - start) * Parts / (until - start), operation.Wait!.Value.TotalSeconds);
                _waits[part] += Mean.Of([wait]);
                _longest[part] = Math.Max(_longest[part], wait);
            }
        }
    }

    /// <summary>True if the mean rises in each quarter, and the longest wait in the second half.</summary>
    /// <remarks>A constant delay of some requests can raise the mean by chance, but not the longest wait.</remarks>
    public bool IsSteady =>
        _waits.Zip(_waits.Skip(1)).All(step => step.Second.Value - step.First.Value >= MinStepShare * Rise)
        && _longest[^1] - _longest[1] >= MinStepShare * Rise;

    private double Rise => _waits[^1].Value - _waits[0].Value;

    /// <summary>True if the waits rose beyond chance, and by as much as this many queued requests would add.</summary>
    public bool AddsRequests(int count) =>
        Rise > MinStandardErrors * double.Hypot(_waits[0].StandardError, _waits[^1].StandardError)
        && Rise * _waits.Sum(part => part.Count) / _seconds >= count; // Little's law.
}
