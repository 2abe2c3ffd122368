using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Compares one metric between two sweep cells seed by seed, which cancels shared random variation.</summary>
/// <param name="Figure">The name of the metric.</param>
/// <param name="Difference">The mean of the second cell's value minus the first cell's value.</param>
/// <param name="Interval">The 95% confidence interval, or NaN with fewer than two seeds.</param>
/// <param name="Seeds">The number of seeds that both cells have.</param>
internal sealed record PairedComparison(string Figure, double Difference, Interval Interval, int Seeds)
{
    /// <summary>True if the confidence interval excludes zero; null with fewer than two seeds.</summary>
    public bool? IsApart => Seeds < 2 ? null : !Interval.Contains(0);

    /// <summary>True if the metric is a fraction, in which case the difference is in percentage points.</summary>
    public bool IsShare { get; init; }

    /// <summary>The result as text, such as "-3.1 (-4 to -2.2) percentage points, based on 10 seeds".</summary>
    public string Text
    {
        get
        {
            var (scale, unit) = IsShare ? (100, " percentage points") : (1, "");
            var range = Seeds < 2 ? ""
                : $" ({FormatDecimal(Interval.Low * scale, 4)} to {FormatDecimal(Interval.High * scale, 4)})";
            return $"{FormatDecimal(Difference * scale, 4)}{range}{unit}, "
                + $"based on {FormatDigits(Seeds)} {(Seeds < 2 ? "seed" : "seeds")}";
        }
    }

    /// <summary>Compares two cells. Returns null if they share no seed or some runs lack the metric.</summary>
    public static PairedComparison? Of(SweepCellReport first, SweepCellReport second, string figure)
    {
        ArgumentNullException.ThrowIfNull(first);
        ArgumentNullException.ThrowIfNull(second);
        if (first.Find(figure) is not { } one || second.Find(figure) is not { } other || IsPartial(one, first) || IsPartial(other, second))
        {
            return null;
        }

        return Of(figure, one.PerSeed, other.PerSeed) is { } paired ? paired with { IsShare = one.IsShare } : null;
    }

    /// <summary>Compares the values of the seeds that both lists have. Returns null if there are none.</summary>
    internal static PairedComparison? Of(
        string name, IEnumerable<(ulong Seed, double Value)> first, IEnumerable<(ulong Seed, double Value)> second)
    {
        double[] differences = [.. second.Join(first, one => one.Seed, one => one.Seed, (later, earlier) => later.Value - earlier.Value)];
        var mean = Mean.Of(differences);
        return differences.Length == 0
            ? null
            : new PairedComparison(name, mean.Value, mean.Interval(StudentQuantile.TwoSided95(differences.Length - 1)), differences.Length);
    }

    private static bool IsPartial(CellMetric figure, SweepCellReport cell) => figure.Value is null && figure.PerSeed.Length < cell.Runs;
}
