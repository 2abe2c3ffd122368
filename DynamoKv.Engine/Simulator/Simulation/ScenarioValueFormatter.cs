using System.Text.Encodings.Web;
using System.Text.Json;

namespace DynamoKv.Engine.Simulation;

/// <summary>Formats the scalars and lists of the scenario language in canonical YAML flow style.</summary>
internal static class ScenarioValueFormatter
{
    private static readonly string[] ReservedWords = ["true", "false", "null", "yes", "no", "on", "off", "y", "n"];

    /// <summary>Formats a duration without rounding, for example "2s", "5ms" or "0.235ms".</summary>
    public static string FormatDuration(TimeSpan duration)
    {
        return duration.Ticks != 0 && duration.Ticks % TimeSpan.TicksPerSecond == 0
            ? string.Create(CultureInfo.InvariantCulture, $"{duration.Ticks / TimeSpan.TicksPerSecond}s")
            : string.Create(CultureInfo.InvariantCulture, $"{duration.Ticks / (decimal)TimeSpan.TicksPerMillisecond:0.####}ms");
    }

    /// <summary>Formats a constant delay as a duration, and any other delay as its distribution.</summary>
    internal static string FormatDelay(Latency delay) =>
        delay is Latencies.ConstantLatency constant ? FormatDuration(constant.Value) : $"{delay}";

    /// <summary>Returns the shortest text that parses back to the same number.</summary>
    public static string FormatNumber(double value) => value.ToString("R", CultureInfo.InvariantCulture);

    public static string FormatNumber(int value) => value.ToString(CultureInfo.InvariantCulture);

    /// <summary>Formats a string, quoting it if YAML would otherwise misread it.</summary>
    public static string FormatString(string value) => CanOmitQuotes(value) ? value : Quote(value);

    public static string FormatNodeList(IEnumerable<NodeId> nodes) => $"[{string.Join(", ", nodes.Select(node => FormatString(node.Value)))}]";

    private static string Quote(string value) => $"\"{JsonEncodedText.Encode(value, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"";

    private static bool CanOmitQuotes(string value) =>
        value.Length > 0
        && char.IsAsciiLetter(value[0])
        && value.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_')
        && !ReservedWords.Contains(value, StringComparer.OrdinalIgnoreCase);
}
