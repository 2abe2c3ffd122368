using System.Text.RegularExpressions;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>The axis of a swept word: of numbers where its values are numbers, else the values side by side.</summary>
/// <param name="Label">The word, with its unit.</param>
/// <param name="Places">What stands where.</param>
/// <param name="Range">Where it begins and ends, with some room around the values.</param>
/// <param name="IsLogarithmic">Whether equal factors are equally far apart.</param>
internal sealed partial record SweptAxis(string Label, ImmutableArray<(double At, string Text)> Places, (double From, double Until) Range, bool IsLogarithmic)
{
    private const double Wide = 30;
    private const double Room = 0.06; // of the axis, at each end
    private const int MostPlaces = 12; // more numbers than that are not named one by one

    private ImmutableSortedDictionary<string, double> Values { get; init; } = ImmutableSortedDictionary<string, double>.Empty;

    /// <summary>Where a value stands.</summary>
    public double At(string value) => Values[value];

    /// <summary>
    /// What texts say without the names within: "{ dist: exponential, mean: 6ms }" is "exponential, 6ms"; as they are
    /// where they would be alike.
    /// </summary>
    public static ImmutableArray<string> Shown(ImmutableArray<string> texts)
    {
        ImmutableArray<string> shown = [.. texts.Select(
            text => text.Contains("{ ", StringComparison.Ordinal) ? NameInFlow().Replace(text, "") : text)];
        return shown.Distinct().Count() == texts.Length ? shown : texts;
    }

    /// <summary>The axis of one word of the sweep.</summary>
    public static SweptAxis Of(ImmutableArray<SweepCellReport> cells, int word)
    {
        var path = cells[0].Values[word].Path;
        ImmutableArray<string> texts = [.. cells.Select(cell => cell.Values[word].Value).Distinct()];
        var shown = texts.DistinctBy(text => text.Split(':')[0]).Count() == 1 ? Shown(texts) : texts; // "{ count: 3 }" beside "{ count: 6 }" is a number
        if (SweptScale.Of(shown) is not { } scale)
        {
            return OfNames(path, texts);
        }

        double[] numbers = [.. scale.Numbers.Values.Distinct().Order()];
        var isLogarithmic = numbers.Length > 2 && numbers[0] > 0 && numbers[^1] / numbers[0] >= Wide;
        var (low, high) = isLogarithmic ? (Math.Log(numbers[0]), Math.Log(numbers[^1])) : (numbers[0], numbers[^1]);
        var room = numbers.Length == 1 ? 1 : (high - low) * Room;
        return new SweptAxis(
            path + scale.Shown, numbers.Length > MostPlaces ? [] : [.. numbers.Select(
                number => (number, PlotScale.Label(number)))],
            isLogarithmic ? (Math.Exp(low - room), Math.Exp(high + room)) : (low - room, high + room), isLogarithmic)
        {
            Values = texts.Zip(shown).ToImmutableSortedDictionary(one => one.First, one => scale.Numbers[one.Second], StringComparer.Ordinal),
        };
    }

    [GeneratedRegex(@"\{ | \}|\w+: ")]
    private static partial Regex NameInFlow();

    /// <summary>An axis of names, in their order, from 1.</summary>
    public static SweptAxis OfNames(string label, IEnumerable<string> names)
    {
        ImmutableArray<string> all = [.. names.Distinct()];
        return new SweptAxis(label, [.. Shown(all).Select((name, index) => (index + 1.0, name))], (0.5, all.Length + 0.5), IsLogarithmic: false)
        {
            Values = all.Select((name, index) => (name, index))
                .ToImmutableSortedDictionary(one => one.name, one => one.index + 1.0, StringComparer.Ordinal),
        };
    }
}
