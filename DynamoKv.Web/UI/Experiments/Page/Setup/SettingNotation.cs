using System.Text.RegularExpressions;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>Converts a value as the form displays it, such as "20 ms, variable", back to YAML text.</summary>
internal static partial class SettingNotation
{
    private const string UnitPattern = @"(?:(?:us|ms|s|m|h|d)\b|%)";

    /// <summary>
    /// Puts the typed amount into each known value, and returns the result that the form would display as the typed
    /// text. A number alone gets the setting's unit. Any other text is YAML, in which a space may precede a unit.
    /// </summary>
    /// <param name="current">The setting's values in the scenario, which may be unlike any of its options.</param>
    public static string Parse(ExperimentSetting setting, string text, params IEnumerable<string> current)
    {
        text = text.Trim();
        string[] known = [.. setting.Options, setting.Default, .. current];
        if (text.Length == 0 || known.Contains(text))
        {
            return text;
        }

        if (ParseNumber(Compact(text)) is { } number && AddUnit(setting, number, known) is { } measured)
        {
            return measured;
        }

        if (setting == ExperimentSettings.ValueSize && ByteRateText.TryParse($"{text.Replace("bytes", "B", StringComparison.Ordinal)}/s", out var bytes))
        {
            return bytes.ToString(CultureInfo.InvariantCulture);
        }

        var amount = Compact(AmountRegex().Match(text).Value);
        string[] candidates = amount.Length == 0
            ? known
            : [.. known, amount, .. known.Select(value => AmountRegex().Replace(value, amount, count: 1))];
        return Array.Find(candidates, value => IsShownAs(setting, value, text)) ?? Compact(text);
    }

    private static decimal? ParseNumber(string text) => decimal.TryParse(
        text, NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture,
        out var number) ? number : null;

    /// <summary>Reads a number as a percentage or in the first known duration's unit. Null if neither fits.</summary>
    private static string? AddUnit(ExperimentSetting setting, decimal number, string[] known)
    {
        if (known.Any(value => ParseNumber(value) is not null && setting.Format(value).Contains('%')))
        {
            // A number below 1 is a fraction, as in the YAML.
            return number is >= 1 and <= 100 ? (number / 100).ToString(CultureInfo.InvariantCulture) : null;
        }

        return known.Select(value => DurationRegex().Match(value)).FirstOrDefault(match => match.Success) is { } first
            ? number.ToString(CultureInfo.InvariantCulture) + first.Groups["unit"].Value
            : null;
    }

    private static bool IsShownAs(ExperimentSetting setting, string value, string text)
    {
        string[] forms = [setting.Format(value), setting.GetLineName(value), setting.GetPhrase(value)];
        return forms.Select(Compact).Contains(Compact(text), StringComparer.OrdinalIgnoreCase);
    }

    // In a YAML list or mapping, a comma separates items instead of thousands.
    private static string Compact(string text)
    {
        var joined = SpaceBeforeUnitRegex().Replace(text, "");
        return text is ['[' or '{', ..]
            ? joined
            : ThousandsRegex().Replace(joined, number => number.Value.Replace(",", "", StringComparison.Ordinal));
    }

    [GeneratedRegex(@"[-+]?\d+(?:,\d{3})*(?:\.\d+)?(?:\s*" + UnitPattern + ")?")]
    private static partial Regex AmountRegex();

    // Zero is always written as "0ms", so it says nothing about the setting's unit.
    [GeneratedRegex(@"^-?[\d.]*[1-9][\d.]*(?<unit>us|ms|s|m|h|d)$")]
    private static partial Regex DurationRegex();

    [GeneratedRegex(@"(?<=\d)\s+(?=" + UnitPattern + @"|/s\b|[kKMG]?i?(?:bit|B)/s\b)")]
    private static partial Regex SpaceBeforeUnitRegex();

    [GeneratedRegex(@"(?<![\d.,])[1-9]\d{0,2}(?:,\d{3})+(?!\d)")]
    private static partial Regex ThousandsRegex();
}
