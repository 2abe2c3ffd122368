using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>
/// A piecewise linear arrival rate. Arrival times come from integrating the rate, so the same random values work for
/// any curve. Times are in microseconds.
/// </summary>
internal sealed class RateCurve
{
    private const double MicrosecondsPerSecond = 1_000_000;

    private readonly List<(double At, double Rate)> _points = []; // A step change has two points at the same time.
    private readonly (double Every, double For, double Rate)? _bursts;

    public RateCurve(ClientPace.Open pace)
    {
        _points.Add((0, pace.PerSecond));
        foreach (var change in pace.Changes)
        {
            _points.Add((change.At.TotalMicroseconds, _points[^1].Rate));
            _points.Add(((change.At + change.Over).TotalMicroseconds, change.To));
        }

        _bursts = pace.Bursts is { } bursts ? (bursts.Every.TotalMicroseconds, bursts.For.TotalMicroseconds, bursts.To) : null;
    }

    /// <summary>Returns the time by which the given number of operations arrive, or null if past the end.</summary>
    public double? FindArrivalTime(double from, double operations, double end)
    {
        var (time, remaining) = (from, operations * MicrosecondsPerSecond);
        while (time < end)
        {
            var (until, rate, last) = GetSegment(time);
            var length = until - time;
            var area = double.IsInfinity(length) ? (rate > 0 ? double.PositiveInfinity : 0) : (rate + last) / 2 * length;
            if (area >= remaining)
            {
                var slope = double.IsInfinity(length) ? 0 : (last - rate) / length;
                return time + (2 * remaining / (rate + Math.Sqrt(Math.Max(0, (rate * rate) + (2 * slope * remaining)))));
            }

            (time, remaining) = (until, remaining - area);
        }

        return null;
    }

    // Returns the end time, start rate and end rate of the linear segment that begins at the given time.
    private (double Until, double Rate, double Last) GetSegment(double time)
    {
        var point = _points.FindLastIndex(one => one.At <= time);
        var until = point + 1 < _points.Count ? _points[point + 1].At : double.PositiveInfinity;
        if (_bursts is { } bursts)
        {
            var burstCount = Math.Floor(time / bursts.Every);
            burstCount += (burstCount + 1) * bursts.Every <= time ? 1 : 0; // Correct for floating-point rounding in the quotient.
            if (burstCount > 0 && time < (burstCount * bursts.Every) + bursts.For)
            {
                return ((burstCount * bursts.Every) + bursts.For, bursts.Rate, bursts.Rate);
            }

            until = Math.Min(until, (burstCount + 1) * bursts.Every);
        }

        return (until, InterpolateRate(point, time), InterpolateRate(point, until));
    }

    private double InterpolateRate(int point, double time)
    {
        var (at, rate) = _points[point];
        return point + 1 == _points.Count ? rate : rate + ((_points[point + 1].Rate - rate) * (time - at) / (_points[point + 1].At - at));
    }
}
