using System.Text.Json;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Plans;

/// <summary>Collects an experiment's named metrics, which can be merged losslessly and saved as JSON.</summary>
internal sealed class ExperimentMetrics
{
    private readonly SortedDictionary<string, Proportion> _shares = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, Tail> _tails = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, Mean> _means = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string> _texts = new(StringComparer.Ordinal);

    /// <summary>Returns the named proportion, which has zero trials if nothing was counted.</summary>
    public Proportion Share(string name) => _shares.GetValueOrDefault(name);

    /// <summary>Returns the named distribution tail, which is empty if nothing was measured.</summary>
    public Tail TailOf(string name) => _tails.GetValueOrDefault(name, Tail.Empty);

    /// <summary>Returns the named mean, which has zero samples if nothing was measured.</summary>
    public Mean MeanOf(string name) => _means.GetValueOrDefault(name);

    /// <summary>Returns the named text result, or null if none was recorded.</summary>
    public string? TextOf(string name) => _texts.GetValueOrDefault(name);

    public void Count(string name, Proportion more) => _shares[name] = Share(name) + more;

    public void Count(string name, bool isHit) => Count(name, new Proportion(isHit ? 1 : 0, 1));

    public void Add(string name, Tail more) => _tails[name] = TailOf(name) + more;

    public void Add(string name, double value) => _means[name] = MeanOf(name) + new Mean(1, value, value * value);

    public void Note(string name, string text) => _texts[name] = text;

    public void Add(ExperimentMetrics other)
    {
        ArgumentNullException.ThrowIfNull(other);
        foreach (var (name, share) in other._shares)
        {
            Count(name, share);
        }

        foreach (var (name, tail) in other._tails)
        {
            Add(name, tail);
        }

        foreach (var (name, mean) in other._means)
        {
            _means[name] = MeanOf(name) + mean;
        }

        foreach (var (name, text) in other._texts)
        {
            _texts[name] = text;
        }
    }

    /// <summary>Serializes all metrics as one line of JSON.</summary>
    public string ToLine() => JsonSerializer.Serialize(new SerializedMetrics(
        _shares.ToDictionary(pair => pair.Key, pair => new[] { pair.Value.Hits, pair.Value.Trials }),
        _tails.ToDictionary(pair => pair.Key, pair => pair.Value.ToNumbers()),
        _means.ToDictionary(pair => pair.Key, pair => new[] { pair.Value.Count, pair.Value.Sum, pair.Value.Squares }),
        new Dictionary<string, string>(_texts)));

    /// <summary>Parses a line that <see cref="ToLine"/> produced.</summary>
    /// <exception cref="JsonException">The line is malformed.</exception>
    public static ExperimentMetrics FromLine(string line)
    {
        var stored = JsonSerializer.Deserialize<SerializedMetrics>(line) ?? throw new JsonException("The stored experiment result is empty.");
        var metrics = new ExperimentMetrics();
        foreach (var (name, share) in stored.Shares)
        {
            metrics._shares[name] = new Proportion(share[0], share[1]);
        }

        foreach (var (name, numbers) in stored.Tails)
        {
            metrics._tails[name] = Tail.FromNumbers(numbers);
        }

        foreach (var (name, mean) in stored.Means)
        {
            metrics._means[name] = new Mean(mean[0], mean[1], mean[2]);
        }

        foreach (var (name, text) in stored.Texts)
        {
            metrics._texts[name] = text;
        }

        return metrics;
    }

    /// <summary>Parses the result lines and merges them in order of part number.</summary>
    public static ExperimentMetrics Sum(IReadOnlyDictionary<int, string> lines)
    {
        ArgumentNullException.ThrowIfNull(lines);
        var sum = new ExperimentMetrics();
        foreach (var (_, line) in lines.OrderBy(pair => pair.Key))
        {
            sum.Add(FromLine(line));
        }

        return sum;
    }

    private sealed record SerializedMetrics(
        Dictionary<string, long[]> Shares, Dictionary<string, double[]> Tails, Dictionary<string, double[]> Means, Dictionary<string, string> Texts);
}
