namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>The distribution from which operations pick their keys.</summary>
/// <param name="Keys">The keys, ordered from most to least popular.</param>
/// <param name="Zipf">The Zipf exponent s: key i has weight i^-s. Zero gives a uniform distribution.</param>
public sealed record KeyChoice(ImmutableArray<Key> Keys, double Zipf = 0)
{
    public const int MaxKeys = 1_000_000;

    private const int MinDigits = 4;

    /// <summary>Creates up to <see cref="MaxKeys"/> keys named "key-0001", "key-0002" and so on.</summary>
    public static KeyChoice Numbered(int count, double zipf = 0)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, MaxKeys);
        var digits = Math.Max(MinDigits, ScenarioValueFormatter.FormatNumber(count).Length);
        var names = Enumerable.Range(1, count).Select(number => number.ToString(CultureInfo.InvariantCulture).PadLeft(digits, '0'));
        return new KeyChoice([.. names.Select(name => Key.Of($"key-{name}"))], zipf);
    }
}
