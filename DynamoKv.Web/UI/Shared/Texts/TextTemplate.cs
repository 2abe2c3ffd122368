namespace DynamoKv.Web.UI.Shared.Texts;

/// <summary>Formats resource strings, keys and times with the invariant culture.</summary>
public static class TextTemplate
{
    /// <summary>Formats a template like string.Format, passing key arguments through <see cref="FormatKey(Key)"/>.</summary>
    public static string Format(string template, params object?[] parts) => string.Format(
        CultureInfo.InvariantCulture, template, Array.ConvertAll(parts, part => part is Key key ? FormatKey(key) : part));

    /// <summary>Formats a key so that its whitespace and control characters are visible.</summary>
    public static string FormatKey(Key key) => VisibleText.Of(key.Text);

    /// <summary>Returns an error message if the text exceeds the maximum length; otherwise, null.</summary>
    public static string? ValidateLength(string text, int maxLength) =>
        text.Length <= maxLength ? null : Format(ControlText.TooLong, text.Length, maxLength);

    /// <summary>Separates simulated times, which count from zero, from live times, which count from 1970.</summary>
    private static readonly TimeSpan MaxSimulatedTime = TimeSpan.FromDays(365);

    /// <summary>
    /// Formats an instant as elapsed time for a run ("1.240 s") or as time of day for a live cluster ("14:03:07.240").
    /// </summary>
    public static string FormatTime(Instant instant) => instant.SinceStart < MaxSimulatedTime
        ? Format("{0:0.000} s", instant.Microseconds / 1_000_000m)
        : Format("{0:HH:mm:ss.fff}", DateTimeOffset.UnixEpoch + instant.SinceStart);

    public static string FormatUtcTime(Instant instant) => Format("{0:HH:mm:ss} UTC", DateTimeOffset.UnixEpoch + instant.SinceStart);

    /// <summary>Joins the items with commas. Returns a dash for an empty sequence.</summary>
    public static string FormatList<T>(IEnumerable<T> parts)
    {
        var text = string.Join(", ", parts.Select(part => part is Key key ? FormatKey(key) : part?.ToString()));
        return text.Length == 0 ? "–" : text;
    }
}
