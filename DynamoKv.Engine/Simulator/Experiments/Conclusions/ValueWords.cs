using System.Text.RegularExpressions;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Converts the YAML values of settings to display text.</summary>
internal static partial class ValueWords
{
    public static string Capitalize(string text) => text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>Puts a space between a number and its unit, as in "5 ms".</summary>
    public static string SpaceUnit(string value) => UnitRegex().Replace(value, "$1 $2");

    public static string FormatCount(string value) =>
        long.TryParse(value, CultureInfo.InvariantCulture, out var count)
            ? count.ToString("N0", CultureInfo.InvariantCulture)
            : value;

    public static string FormatPercent(string value) => double.TryParse(value, CultureInfo.InvariantCulture, out var share)
        ? share.ToString("0.####%", CultureInfo.InvariantCulture)
        : value;

    public static string FormatRate(string value) => value.EndsWith("/s", StringComparison.Ordinal)
        ? $"{FormatCount(value[..^2])} per second"
        : value.Length == 0 ? "no fixed rate" : FormatCount(value);

    public static string FormatByteRate(string value) =>
        ByteRateText.TryParse(value, out var rate) ? ByteSizeText.FormatRate(rate) : "unlimited";

    public static string FormatByteSize(string value) => long.TryParse(value, CultureInfo.InvariantCulture, out var bytes)
        ? bytes == 0 ? "a few bytes" : ByteSizeText.Format(bytes)
        : value;

    public static string FormatNodeCount(string value) => value.StartsWith('[')
        ? value.Split(',').Length.ToString(CultureInfo.InvariantCulture)
        : FindField(value, "count") ?? value;

    public static string FormatRacks(string value) => value.Count(character => character == '[') is > 0 and var count
        ? CountedNoun.Format(count, "rack")
        : "no racks";

    public static string FormatMix(string value) => $"{FormatPercent(FindField(value, "get") ?? "0")} reads"
        + (FindField(value, "delete") is { } deletes ? $", {FormatPercent(deletes)} deletes" : "");

    public static string FormatNetwork(string value) => FindField(value, "dist") switch
    {
        null => $"{SpaceUnit(value)}, constant",
        "exponential" when FindField(value, "mean") is { } mean => $"{SpaceUnit(mean)}, variable",
        "lognormal" when FindField(value, "median") is { } median => $"{SpaceUnit(median)}, long tail",
        _ => FormatDistribution(value),
    };

    /// <summary>Formats a duration, or a distribution without its field names.</summary>
    public static string FormatDistribution(string value) => SpaceUnit(FieldNameRegex().Replace(value, ""));

    public static string FormatPopularity(string value) => FindField(value, "dist") != "zipf" ? "uniform"
        : FindField(value, "s") is { } exponent ? $"Zipf {exponent}"
        : "Zipf";

    private static string? FindField(string mapping, string name) =>
        FieldRegex().Matches(mapping).FirstOrDefault(field => field.Groups[1].Value == name)?.Groups[2].Value;

    [GeneratedRegex(@"(\d)(us|ms|s|m|h|d)\b")]
    private static partial Regex UnitRegex();

    [GeneratedRegex(@"(\w+): ([^ ,}]+)")]
    private static partial Regex FieldRegex();

    [GeneratedRegex(@"\{ | \}|\w+: ")]
    private static partial Regex FieldNameRegex();
}
