using System.Text.RegularExpressions;

namespace DynamoKv.Web.Api.Faults;

/// <summary>Parses durations in the scenario language format, such as "300ms", "-5s" or "1.5m".</summary>
internal static partial class ApiDurationParser
{
    public const string FormatDescription = "a duration such as \"300ms\", \"15s\", \"10m\" or \"1h\"";

    public static readonly TimeSpan MaxDuration = TimeSpan.FromDays(366);

    public static TimeSpan Parse(string property, string text) =>
        TryParse(text) ?? throw ApiException.BadRequest($"The field '{property}' must be {FormatDescription}.");

    /// <summary>Returns null if the text is not a duration or exceeds <see cref="MaxDuration"/>.</summary>
    public static TimeSpan? TryParse(string text)
    {
        var match = DurationRegex().Match(text);
        var milliseconds = match.Success
            ? double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture) * ParseUnit(match.Groups[2].Value).TotalMilliseconds
            : double.MaxValue;
        return Math.Abs(milliseconds) <= MaxDuration.TotalMilliseconds ? TimeSpan.FromMilliseconds(milliseconds) : null;
    }

    private static TimeSpan ParseUnit(string unit) => unit switch
    {
        "us" => TimeSpan.FromMicroseconds(1),
        "ms" => TimeSpan.FromMilliseconds(1),
        "s" => TimeSpan.FromSeconds(1),
        "m" => TimeSpan.FromMinutes(1),
        "h" => TimeSpan.FromHours(1),
        _ => TimeSpan.FromDays(1),
    };

    [GeneratedRegex(@"^(-?[0-9]{1,12}(?:\.[0-9]{1,6})?)(us|ms|s|m|h|d)\z")]
    private static partial Regex DurationRegex();
}
