using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using static System.FormattableString;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// Compares a measured 99.9th percentile with its published and exact values. The target is 2% of the published value,
/// but that value comes from only 50,000 trials, too few to resolve 2% on a flat tail. A measurement therefore agrees
/// if it is within sampling error of the exact value, and within either 2% or the combined sampling error of the
/// published value.
/// </summary>
internal static class TailLatencyComparison
{
    public const double TargetQuantile = 0.999;

    private const string TooFewTrials = "There are too few trials to estimate this percentile.";
    private const int PublishedTrials = 50_000;
    private const int MinTrials = 20_000;
    private const double RelativeTolerance = 0.02;
    private const double PublishedRoundingError = 0.005; // Published values have two decimal places.
    // The simulator rounds each message delay to whole microseconds.
    private const double SimulatorRoundingError = 0.002;

    /// <summary>Compares the measured percentile with a model estimate from the given number of trials.</summary>
    public static ResultRow Compare(string label, double predicted, int trials, Tail measured)
    {
        var (measuredValue, errors) = (measured.Quantile(TargetQuantile), GetStandardErrorDistance(predicted, SimulatorRoundingError, trials, measured));
        return new ResultRow(
            label, "", ResultRowBuilder.FormatNumber(predicted, "0.###"),
            ResultRowBuilder.FormatNumber(measuredValue, "0.###"),
            ResultRowBuilder.FormatInterval(measured.QuantileInterval(TargetQuantile), "0.###"), measured.Count,
            double.IsNaN(measuredValue) ? Agreement.Unknown : errors <= ResultRowBuilder.MaxStandardErrors ? Agreement.Yes : Agreement.No,
            double.IsNaN(measuredValue) ? TooFewTrials
                : Invariant($"The measurement is {errors:0.0} standard errors from the model's prediction (the limit is {ResultRowBuilder.MaxStandardErrors})."));
    }

    public static ResultRow Compare(string label, double published, double exact, Tail measured)
    {
        var measuredValue = measured.Quantile(TargetQuantile);
        var (measuredError, off) = (Math.Abs(measuredValue - published) / published, Math.Abs(published - exact) / exact);
        var (fromPublished, (isExact, fromExact)) =
                (GetStandardErrorDistance(published, PublishedRoundingError, PublishedTrials, measured),
            ResultRowBuilder.CheckCount(measured.CountAbove(exact), measured.Count, 1 - TargetQuantile));
        var differs = Invariant($"The measurement differs from the published value by {measuredError:0.0%}");
        var exactCheck = $"Comparison with the exact value: {fromExact}";
        var (agrees, reason) = double.IsNaN(measuredValue) ? (Agreement.Unknown, TooFewTrials)
            : !isExact ? (Agreement.No, exactCheck)
            : measuredError <= RelativeTolerance ? (Agreement.Yes, $"{differs} (the limit is 2%). {exactCheck}")
            : fromPublished > ResultRowBuilder.MaxStandardErrors ? (Agreement.No,
                Invariant(
                    $"{differs}, or {fromPublished:0.0} combined standard errors (the limit is {ResultRowBuilder.MaxStandardErrors})."))
            : measured.Count < MinTrials ? (Agreement.Unknown, Invariant($"{differs}, but {measured.Count:N0} trials are too few to draw a conclusion."))
            : (Agreement.Yes, Invariant($"{differs}, which is within sampling error ({PublishedTrials:N0} published trials and {measured.Count:N0} measured trials). ")
                + Invariant($"The published value itself differs from the exact value by {off:0.0%}. {exactCheck}"));
        return new ResultRow(
            label, ResultRowBuilder.FormatNumber(published), ResultRowBuilder.FormatNumber(exact, "0.###"), ResultRowBuilder.FormatNumber(measuredValue, "0.###"),
            ResultRowBuilder.FormatInterval(measured.QuantileInterval(TargetQuantile), "0.###"), measured.Count, agrees, reason)
        {
            ExceedsTolerance = measuredError > RelativeTolerance,
        };
    }

    /// <summary>
    /// Summarizes how many measured and exact values are within 2% of the published value, and how many confidence
    /// intervals contain the exact value.
    /// </summary>
    public static string Summarize(IReadOnlyCollection<ResultRow> rows)
    {
        ResultRow[] known = [.. rows.Where(row => row.Measured.Length > 0)];
        var near = known.Count(row => IsWithinTolerance(row.Measured, row.Published));
        var exact = known.Count(row => IsWithinTolerance(row.Independent, row.Published));
        var within = known.Count(row => row.Interval.Split(" to ") is [var low, var high] && ParseNumber(low) <= ParseNumber(row.Independent) && ParseNumber(row.Independent) <= ParseNumber(high));
        return Invariant($"Of the {known.Length} measured latencies, {near} {ChooseIsOrAre(near)} within 2% of the published value. ")
            + Invariant(
                $"For comparison, {exact} of the exactly computed values {ChooseIsOrAre(exact)} that close. The published values are themselves estimates from {PublishedTrials:N0} trials. ")
            + Invariant($"The 95% confidence interval contains the exact value in {within} of {known.Length} cases.");
    }

    private static string ChooseIsOrAre(int count) => count == 1 ? "is" : "are";

    private static bool IsWithinTolerance(string value, string published) =>
        Math.Abs(ParseNumber(value) - ParseNumber(published)) / ParseNumber(published) <= RelativeTolerance;

    private static double ParseNumber(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    // Compares the number of samples above the reference value with the expected number, allowing for rounding and
    // sampling error in the reference.
    private static double GetStandardErrorDistance(double reference, double rounded, int trials, Tail measured)
    {
        var error = Math.Sqrt(TargetQuantile * (1 - TargetQuantile) * ((1.0 / measured.Count) + (1.0 / trials)));
        var (max, min) = (measured.CountAbove(reference - rounded), measured.CountAbove(reference + rounded));
        var expected = (1 - TargetQuantile) * measured.Count;
        var off = expected > max ? expected - max : expected < min ? min - expected : 0;
        return off / measured.Count / error;
    }
}
