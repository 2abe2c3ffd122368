using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// Names the metric of an assertion "assert_{id}_{unit}". The name is also a CSV column and part of a file name, so it
/// contains only lowercase ASCII letters, digits and underscores.
/// </summary>
internal static class AssertionMetrics
{
    public const string Prefix = "assert_";

    private const int MaxIdLength = 80;

    /// <summary>Returns a unique name for each assertion. A name that is taken gets the assertion's position.</summary>
    public static ImmutableArray<string> GetNames(ScenarioFile file)
    {
        var taken = new HashSet<string>(StringComparer.Ordinal) { Normalize(Prefix) };
        return [.. file.Assertions.Select((assertion, index) =>
        {
            var name = Normalize(Prefix + assertion.Id[..Math.Min(assertion.Id.Length, MaxIdLength)]);
            while (!taken.Add(name))
            {
                name = string.Create(CultureInfo.InvariantCulture, $"{name}_{index + 1}");
            }

            return $"{name}_{GetUnit(assertion)}";
        })];
    }

    public static bool IsAssertion(string metric) => metric.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Returns "share" (a fraction from 0 to 1), "ms", "s" or "count".</summary>
    public static string GetUnit(string metric) => metric[(metric.LastIndexOf('_') + 1)..];

    public static string RemoveUnit(string metric) => metric[..metric.LastIndexOf('_')];

    /// <summary>Returns a label such as "Assertion fast (ms)".</summary>
    public static string GetLabel(string metric)
    {
        var (id, unit) = (RemoveUnit(metric)[Prefix.Length..], GetUnit(metric));
        return unit == "share" ? $"Assertion {id}" : $"Assertion {id} ({unit})";
    }

    /// <summary>Says what a metric measures, such as "p99 latency, 5 to 10 s (ms)". Null if it has no better name.</summary>
    public static string? Describe(ScenarioFile file, string metric) =>
        file.Assertions.ElementAtOrDefault(GetNames(file).IndexOf(metric)) switch
        {
            Assertion.Latency latency => FormattableString.Invariant(
                $"p{latency.Percentile} latency{Describe(latency.Operation, latency.Window, file)} (ms)"),
            Assertion.Available available => $"Success rate{Describe(available.Operation, available.Window, file)}",
            Assertion.StaleReads => "Stale reads",
            Assertion.NoLostWrites => "Lost writes (count)",
            Assertion.Converged => "Time to converge (s)",
            _ => null,
        };

    /// <summary>Converts text to lowercase words that are separated by underscores.</summary>
    public static string Normalize(string text)
    {
        var letters = text.Select(c => char.IsAsciiLetterOrDigit(c) ? char.ToLowerInvariant(c) : '_');
        return string.Join('_', string.Concat(letters).Split('_', StringSplitOptions.RemoveEmptyEntries));
    }

    private static string Describe(HistoryKind? operation, TimeWindow window, ScenarioFile file) =>
        (operation is { } kind ? $" of {kind.ToString().ToLowerInvariant()}s" : "")
        + (window == default ? "" : FormattableString.Invariant(
            $", {window.From?.SinceStart.TotalSeconds ?? 0} to {(window.Until?.SinceStart ?? file.Until).TotalSeconds} s"));

    private static string GetUnit(Assertion assertion) => assertion switch
    {
        Assertion.Latency or Assertion.NoWorse { Figure: ServiceMetric.Latency } => "ms",
        Assertion.Converged or Assertion.Eventually => "s",
        Assertion.StaleReads or Assertion.Available or Assertion.Recovered or Assertion.NoWorse
            or Assertion.FreshProbability or Assertion.PbsMatches or Assertion.SetComplete => "share",
        _ => "count",
    };
}
