using DynamoKv.Engine.Simulation.Latencies;

namespace DynamoKv.Engine.Simulation;

/// <summary>
/// An immutable delay distribution. Samples are whole microseconds from zero to <see cref="Longest"/>.
/// </summary>
/// <remarks>
/// Floating-point functions can differ in the last bit between platforms. To keep runs reproducible, every sample is
/// rounded to a microsecond, and every distribution consumes a fixed number of random values (a mixture consumes one
/// more than the selected component).
/// </remarks>
public closed record Latency
{
    /// <summary>The upper bound on every sample, because an unbounded tail would stall a run.</summary>
    public static TimeSpan Longest { get; } = TimeSpan.FromDays(1);

    /// <summary>The distribution's fields in scenario file syntax, without the enclosing braces.</summary>
    protected internal abstract string Words { get; }

    /// <summary>True if every sample is zero, so no event needs to be scheduled for the delay.</summary>
    public virtual bool IsZero => false;

    /// <summary>The median delay. It is estimated from samples unless the distribution states it.</summary>
    internal virtual TimeSpan Median =>
        Enumerable.Repeat(new DeterministicRandom(0), 1_001).Select(Draw).Order().ElementAt(500);

    public abstract TimeSpan Draw(DeterministicRandom random);

    /// <summary>Formats the distribution, for example "{ dist: exponential, mean: 5ms }".</summary>
    public string ToScenarioText() => $"{{ {Words} }}";

    public sealed override string ToString() => ToScenarioText();

    /// <summary>Creates a constant delay. The value must not be negative.</summary>
    public static Latency Constant(TimeSpan value) => new ConstantLatency(value);

    /// <summary>Creates a uniform distribution. The bounds must satisfy 0 ≤ low ≤ high.</summary>
    public static Latency Uniform(TimeSpan low, TimeSpan high) => new UniformLatency(low, high);

    /// <summary>Creates a normal distribution clamped at zero. The arguments must not be negative.</summary>
    public static Latency Normal(TimeSpan mean, TimeSpan deviation) => new NormalLatency(mean, deviation);

    /// <summary>Creates a lognormal distribution. The arguments must not be negative.</summary>
    public static Latency Lognormal(TimeSpan median, double sigma) => new LognormalLatency(median, sigma);

    /// <summary>Creates an exponential distribution. The mean must not be negative.</summary>
    public static Latency Exponential(TimeSpan mean) => new ExponentialLatency(mean);

    /// <summary>Creates a Pareto distribution whose samples are clamped to the cap.</summary>
    /// <exception cref="ArgumentOutOfRangeException">Scale or shape is not positive, or the cap is too low.</exception>
    public static Latency Pareto(TimeSpan scale, double shape, TimeSpan? cap = null) => new ParetoLatency(scale, shape, cap);

    /// <summary>Creates a distribution that picks uniformly from a non-empty list of non-negative delays.</summary>
    public static Latency Empirical(ImmutableArray<TimeSpan> sample) => new EmpiricalLatency(sample);

    /// <summary>Creates a mixture of one or more distributions. Weights are positive and need not sum to 1.</summary>
    public static Latency Mixture(ImmutableArray<(double Weight, Latency Part)> parts) => new MixtureLatency(parts);
}
