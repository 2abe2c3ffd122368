// A parser and validator for the Prometheus text format.
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Hosting.Telemetry;

/// <summary>A single sample in the Prometheus text format.</summary>
internal sealed record MetricSample(string Name, string Labels, double Value);

/// <summary>
/// Parses Prometheus text format 0.0.4 and validates it against the published conventions for names, units and types.
/// </summary>
internal sealed partial class PrometheusMetrics
{
    private static readonly string[] HistogramSuffixes = ["_bucket", "_sum", "_count"];

    private PrometheusMetrics()
    {
    }

    public SortedDictionary<string, string> MetricTypes { get; } = new(StringComparer.Ordinal);

    public SortedDictionary<string, string> HelpTexts { get; } = new(StringComparer.Ordinal);

    public List<MetricSample> Samples { get; } = [];

    /// <summary>One message per format violation.</summary>
    public List<string> Problems { get; } = [];

    public double this[string series] => Assert.Single(Samples, sample => sample.Name + sample.Labels == series).Value;

    public static PrometheusMetrics Parse(string text)
    {
        var metrics = new PrometheusMetrics();
        if (!text.EndsWith('\n'))
        {
            metrics.Problems.Add("The last line does not end with a newline.");
        }

        foreach (var line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            metrics.ParseLine(line);
        }

        metrics.ValidateNames();
        metrics.ValidateSamples();
        return metrics;
    }

    private void ParseLine(string line)
    {
        if (CommentRegex().Match(line) is { Success: true } comment)
        {
            var (kind, name, rest) = (comment.Groups[1].Value, comment.Groups[2].Value, comment.Groups[3].Value);
            if (!(kind == "TYPE" ? MetricTypes : HelpTexts).TryAdd(name, rest))
            {
                Problems.Add($"{name} has more than one {kind} line.");
            }
        }
        else if (SampleRegex().Match(line) is { Success: true } sample
            && double.TryParse(sample.Groups[3].Value.Replace("+Inf", "∞", StringComparison.Ordinal), NumberStyles.Float, CultureInfo.InvariantCulture, out var value))
        {
            Samples.Add(new MetricSample(sample.Groups[1].Value, sample.Groups[2].Value == "{}" ? "" : sample.Groups[2].Value, value));
        }
        else if (!line.StartsWith("# EOF", StringComparison.Ordinal))
        {
            Problems.Add($"Invalid line: {line}");
        }
    }

    private void ValidateNames()
    {
        foreach (var (name, type) in MetricTypes)
        {
            ValidateName(name, type);
        }
    }

    private void ValidateName(string name, string type)
    {
        Check(MetricNameRegex().IsMatch(name), $"{name} is not in snake_case.");
        Check(HelpTexts.TryGetValue(name, out var help) && help.Length > 10, $"{name} has no help text.");
        Check(type is "counter" or "gauge" or "histogram", $"{name} has the type {type}.");
        Check(type == "counter" == name.EndsWith("_total", StringComparison.Ordinal), $"{name} is a {type}: a name must end in _total if and only if the metric is a counter.");
        Check(!NonBaseUnitRegex().IsMatch(name), $"{name} does not use a base unit such as seconds or bytes.");
        Check(!Array.Exists(HistogramSuffixes, suffix => name.EndsWith(suffix, StringComparison.Ordinal)), $"{name} ends with a suffix that is reserved for histograms.");
        Check(!name.Split('_').Contains(type), $"{name} has its type in its name.");
        Check(!RepeatedWordRegex().IsMatch(name), $"{name} repeats a word.");
    }

    private void ValidateSamples()
    {
        foreach (var duplicates in Samples.GroupBy(sample => sample.Name + sample.Labels).Where(group => group.Count() > 1))
        {
            Problems.Add($"{duplicates.Key} appears {duplicates.Count()} times.");
        }

        foreach (var sample in Samples)
        {
            Check(FindFamily(sample.Name) is not null, $"{sample.Name} has no type.");
            Check(sample.Labels.Length == 0 || LabelsRegex().IsMatch(sample.Labels), $"{sample.Name} has malformed labels: {sample.Labels}");
        }

        foreach (var histogram in MetricTypes.Where(pair => pair.Value == "histogram").Select(pair => pair.Key))
        {
            ValidateHistogram(histogram);
        }
    }

    /// <summary>Checks that bucket counts never decrease and that the last bucket equals the total count.</summary>
    private void ValidateHistogram(string name)
    {
        foreach (var series in Samples.Where(sample => sample.Name == name + "_bucket").GroupBy(sample => BucketBoundRegex().Replace(sample.Labels, "")))
        {
            var counts = series.Select(sample => sample.Value).ToList();
            var total = Samples.SingleOrDefault(sample => sample.Name == name + "_count" && sample.Labels.Trim('{', '}') == series.Key.Trim('{', '}', ','));
            Check(counts.SequenceEqual(counts.Order()), $"{name}{series.Key}: a bucket has a lower count than the previous bucket.");
            Check(series.Last().Labels.Contains("le=\"+Inf\"", StringComparison.Ordinal), $"{name}{series.Key} has no +Inf bucket.");
            Check(total?.Value == counts[^1], $"{name}{series.Key}: the last bucket does not equal the total count.");
        }
    }

    private string? FindFamily(string name) => MetricTypes.ContainsKey(name) ? name
        : HistogramSuffixes.Where(suffix => name.EndsWith(suffix, StringComparison.Ordinal)).Select(suffix => name[..^suffix.Length])
            .FirstOrDefault(family => MetricTypes.GetValueOrDefault(family) == "histogram");

    private void Check(bool condition, string problem)
    {
        if (!condition)
        {
            Problems.Add(problem);
        }
    }

    [GeneratedRegex(@"^# (TYPE|HELP) (\S+) (.*)$")]
    private static partial Regex CommentRegex();

    [GeneratedRegex(@"^([A-Za-z_:][A-Za-z0-9_:]*)(\{.*\})? (\S+)(?: \d+)?$")]
    private static partial Regex SampleRegex();

    [GeneratedRegex("^[a-z][a-z0-9]*(_[a-z0-9]+)*$")]
    private static partial Regex MetricNameRegex();

    [GeneratedRegex("(milliseconds|microseconds|nanoseconds|_ms|_us|minutes|hours|kilobytes|megabytes|bits|percent)(_total)?$")]
    private static partial Regex NonBaseUnitRegex();

    [GeneratedRegex(@"(?:^|_)([a-z]+)_\1(?:_|$)")]
    private static partial Regex RepeatedWordRegex();

    [GeneratedRegex("""^\{[a-z_][a-z0-9_]*="(?:[^"\\]|\\.)*"(?:,[a-z_][a-z0-9_]*="(?:[^"\\]|\\.)*")*\}$""")]
    private static partial Regex LabelsRegex();

    [GeneratedRegex(",?le=\"[^\"]*\"")]
    private static partial Regex BucketBoundRegex();
}
