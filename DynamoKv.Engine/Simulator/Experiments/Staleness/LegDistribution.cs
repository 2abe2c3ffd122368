using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>
/// The delay of one message leg, as a mixture of Pareto and exponential distributions (Bailis et al., VLDB 2012, table
/// 3). Sampling shares no code with the simulator, so that it can serve as an independent check.
/// </summary>
/// <param name="ParetoShare">The weight of the Pareto component, from 0 to 1.</param>
/// <param name="Scale">The minimum Pareto delay, in milliseconds.</param>
/// <param name="Shape">The Pareto shape parameter.</param>
/// <param name="Rate">The exponential rate, per millisecond.</param>
internal sealed record LegDistribution(double ParetoShare, double Scale, double Shape, double Rate)
{
    /// <summary>Creates a purely exponential distribution with the given rate per millisecond.</summary>
    public static LegDistribution Exponential(double rate) => new(0, 1, 1, rate);

    public static LegDistribution None { get; } = new(0, 1, 1, double.PositiveInfinity);

    /// <summary>Samples one delay, in milliseconds.</summary>
    public double Draw(DeterministicRandom random)
    {
        ArgumentNullException.ThrowIfNull(random);
        var isPareto = random.NextDouble() < ParetoShare;
        var positive = 1.0 - random.NextDouble();
        return isPareto ? Scale * Math.Pow(positive, -1 / Shape) : -Math.Log(positive) / Rate;
    }

    /// <summary>Converts the distribution to a simulator latency, which has microsecond resolution.</summary>
    public Latency ToLatency()
    {
        var exponential = double.IsInfinity(Rate) ? Latency.Constant(TimeSpan.Zero) : Latency.Exponential(TimeSpan.FromMilliseconds(1 / Rate));
        return ParetoShare == 0
            ? exponential
            : Latency.Mixture([(ParetoShare, Latency.Pareto(TimeSpan.FromMilliseconds(Scale), Shape)), (1 - ParetoShare, exponential)]);
    }

    /// <summary>Returns the probability that a delay is at most the given number of milliseconds.</summary>
    public double AtMost(double milliseconds)
    {
        var pareto = milliseconds < Scale ? 0 : 1 - Math.Pow(Scale / milliseconds, Shape);
        var exponential = milliseconds < 0 ? 0 : double.IsInfinity(Rate) ? 1 : 1 - Math.Exp(-Rate * milliseconds);
        return (ParetoShare * pareto) + ((1 - ParetoShare) * exponential);
    }
}
