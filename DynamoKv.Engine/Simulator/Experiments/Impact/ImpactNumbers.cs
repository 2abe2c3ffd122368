using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Rounds values for the impact table and the conclusion. Harm is never rounded to none or to all.</summary>
internal static class ImpactNumbers
{
    public static string Format(MetricUnit unit, double value)
    {
        var (number, suffix) = Split(unit, value);
        return number + suffix;
    }

    private static (string Number, string Suffix) Split(MetricUnit unit, double value) => unit switch
    {
        MetricUnit.Share when value is > 0.99 and < 1 => (Print(Math.Floor(value * 1e4) / 100), "%"),
        MetricUnit.Share => (Round(value * 100), "%"),
        MetricUnit.Milliseconds when value >= 999.5 => (Round(value / 1000), " s"),
        MetricUnit.Milliseconds => (Round(value), " ms"),
        MetricUnit.Seconds when value is > 0 and < 0.1 => (Round(value * 1000), " ms"),
        MetricUnit.Seconds => (Round(value), " s"),
        MetricUnit.PerSecond => (Round(value), "/s"),
        _ => (Round(value), ""),
    };

    // Keeps two significant digits, one below 0.1, and every digit before the decimal point.
    private static string Round(double number)
    {
        var magnitude = number > 0 ? (int)Math.Floor(Math.Log10(number)) : 0;
        return Print(Math.Round(number, Math.Clamp(magnitude < -1 ? -magnitude : 1 - magnitude, 0, 9)));
    }

    private static string Print(double number) => number.ToString("#,0.#########", CultureInfo.InvariantCulture);
}
