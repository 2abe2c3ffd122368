namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>
/// Maps the data range [Low, High] of a plot axis to the pixel range [From, To] and chooses its ticks. To is less than
/// From for an axis that runs upward.
/// </summary>
internal sealed record PlotScale(double Low, double High, double From, double To, bool IsLogarithmic)
{
    private const int MaxTicks = 7;
    // A logarithmic axis that spans fewer powers of ten also gets ticks at 2 and 5.
    private const double MinorTickMaxDecades = 2.5;

    private static readonly int[] NiceStepFactors = [1, 2, 5, 10];

    /// <summary>Creates a scale that covers the values, or 0 to 1 (1 to 10 if logarithmic) if there are none.</summary>
    /// <param name="fromZero">True to extend a linear axis down to 0.</param>
    public static PlotScale Of(IEnumerable<double> values, double from, double to, bool isLogarithmic, bool fromZero)
    {
        double[] known = [.. values.Where(value => double.IsFinite(value) && (!isLogarithmic || value > 0))];
        if (known.Length == 0)
        {
            return new PlotScale(isLogarithmic ? 1 : 0, isLogarithmic ? 10 : 1, from, to, isLogarithmic);
        }

        var (low, high) = (known.Min(), known.Max());
        low = fromZero && !isLogarithmic ? Math.Min(0, low) : low;
        return (isLogarithmic, high > low) switch
        {
            (true, true) => new PlotScale(low, high, from, to, true),
            (true, false) => new PlotScale(low / 2, low * 2, from, to, true),
            (false, true) => new PlotScale(low, high, from, to, false),
            _ => new PlotScale(low, low + 1, from, to, false),
        };
    }

    /// <summary>Returns true if the value is finite and, on a logarithmic axis, positive.</summary>
    public bool Holds(double value) => double.IsFinite(value) && (!IsLogarithmic || value > 0);

    /// <summary>Converts a value to a pixel coordinate, without clamping it to the axis.</summary>
    public double At(double value) => From + (Normalize(value) * (To - From));

    /// <summary>Returns labeled ticks at round values, in ascending order.</summary>
    public ImmutableArray<(double Value, string Text)> Ticks() =>
        [.. (IsLogarithmic ? GetLogarithmicTicks() : GetLinearTicks()).Select(value => (value, Label(value)))];

    public static string Label(double value) =>
        value.ToString(Math.Abs(value) >= 100 ? "#,0" : Math.Abs(value) is > 0 and < 0.001 ? "0.#####" : "0.###", CultureInfo.InvariantCulture);

    private double Normalize(double value) =>
        IsLogarithmic ? Math.Log(value / Low) / Math.Log(High / Low) : (value - Low) / (High - Low);

    private IEnumerable<double> GetLinearTicks()
    {
        var step = RoundUpToNiceStep((High - Low) / (MaxTicks - 1));
        var (first, last) = ((long)Math.Ceiling((Low / step) - 1e-9), (long)Math.Floor((High / step) + 1e-9));
        for (var number = first; number <= last; number++)
        {
            yield return number * step;
        }
    }

    private IEnumerable<double> GetLogarithmicTicks()
    {
        double[] multipliers = Math.Log10(High / Low) < MinorTickMaxDecades ? [1, 2, 5] : [1];
        for (var power = (int)Math.Floor(Math.Log10(Low)); power <= Math.Log10(High); power++)
        {
            foreach (var value in multipliers.Select(factor => factor * Math.Pow(10, power)).Where(value => value >= Low * 0.999 && value <= High * 1.001))
            {
                yield return value;
            }
        }
    }

    // Rounds up to 1, 2 or 5 times a power of ten.
    private static double RoundUpToNiceStep(double minStep)
    {
        var power = Math.Pow(10, Math.Floor(Math.Log10(minStep)));
        return NiceStepFactors.Select(factor => factor * power).First(step => step >= minStep * 0.999);
    }
}
