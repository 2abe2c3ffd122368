using System.Text.RegularExpressions;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli;

/// <summary>Parses the value of an option that is a date and a time with an unambiguous zone.</summary>
internal static partial class ZonedTime
{
    /// <exception cref="SettingException">The text is not such a time.</exception>
    public static Instant Parse(string text, string option)
    {
        var match = TimeAndZone.Match(text.Trim());
        return match.Success
            && DateTime.TryParse(match.Groups["time"].Value, CultureInfo.InvariantCulture, out var local)
            && FindOffset(match.Groups["zone"].Value, local) is { } offset
            && local - DateTime.UnixEpoch - offset is { Ticks: >= 0 } sinceEpoch
                ? Instant.After(sinceEpoch)
                : throw new SettingException(
                    $"Invalid value '{InputExcerpt.Truncate(text)}' for {option}. Specify a date, a time and a zone, "
                    + "such as 2027-01-04T09:10Z or '2027-01-04 10:10:30 +01:00'. The zone is UTC, an offset, or a "
                    + "name such as Europe/Berlin. Use an offset if a name is refused: Windows cannot resolve these "
                    + "names, and they are ambiguous while clocks change. Abbreviations such as CST are not accepted.");
    }

    private static TimeSpan? FindOffset(string zone, DateTime local)
    {
        if (zone.ToUpperInvariant() is "Z" or "UT" or "UTC" or "GMT")
        {
            return TimeSpan.Zero;
        }

        if (Offset.Match(zone) is { Success: true, Groups: var parts })
        {
            var offset = new TimeSpan(ToNumber(parts["hours"]), ToNumber(parts["minutes"]), 0);
            return offset.TotalHours > 14 ? null : parts["sign"].Value == "-" ? -offset : offset;
        }

        return zone.Contains('/', StringComparison.Ordinal) && TimeZoneInfo.TryFindSystemTimeZoneById(zone, out var named)
            && !named.IsAmbiguousTime(local) && !named.IsInvalidTime(local)
                ? named.GetUtcOffset(local)
                : null;

        static int ToNumber(Group digits) => digits.Success ? int.Parse(digits.Value, CultureInfo.InvariantCulture) : 0;
    }

    // The framework's parser alone would assume this machine's zone, and would guess the order of day and month.
    [GeneratedRegex(
        @"^(?<time>[0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9]{2}:[0-9]{2}[:.,0-9]*) *(?<zone>[-+A-Z][-+:/_\[\]A-Z0-9 ]*)$",
        RegexOptions.IgnoreCase)]
    private static partial Regex TimeAndZone { get; }

    // The offset decides, even if a name follows it, as in "+0100 CET" or "+01:00[Europe/Berlin]".
    [GeneratedRegex(
        @"^(UTC|GMT)? ?(?<sign>[+-])(?<hours>[0-9]{1,2})(:?(?<minutes>[0-5][0-9]))?( (?![AP]M$)[A-Z]{2,5}|\[[^\]]+\])?$",
        RegexOptions.IgnoreCase)]
    private static partial Regex Offset { get; }
}
