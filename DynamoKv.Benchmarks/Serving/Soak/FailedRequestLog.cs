using System.Text.RegularExpressions;

namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>Counts failed requests by cause, in bounded memory. This type is thread-safe.</summary>
/// <param name="progress">Receives the first failures of each cause as they occur.</param>
public sealed partial class FailedRequestLog(TextWriter progress)
{
    /// <summary>The number of causes after which a new error text is counted only by its kind of request.</summary>
    public const int MaxCauses = 100;

    /// <summary>The number of failures of one cause that are printed as they occur.</summary>
    public const int MaxPrintedPerCause = 5;

    private readonly Lock _lock = new();
    private readonly Dictionary<(string Kind, string? Error), Cause> _causes = [];

    public void Add(FailedRequest failure)
    {
        // Errors that differ only in their numbers, such as durations and node IDs, have the same cause.
        (string Kind, string? Error) key = (failure.Kind, Numbers().Replace(failure.Reply.Error, "#"));
        lock (_lock)
        {
            if (_causes.Count >= MaxCauses && !_causes.ContainsKey(key))
            {
                key.Error = null;
            }

            var cause = _causes[key] = _causes.TryGetValue(key, out var known)
                ? known with { Count = known.Count + 1, Last = failure }
                : new Cause(1, failure, failure);
            if (cause.Count <= MaxPrintedPerCause)
            {
                progress.WriteLine($"Failed: {failure.Kind}, {failure}");
            }
        }
    }

    /// <summary>Prints each cause with its count and its first and last failure, the most frequent first.</summary>
    public void WriteSummary(TextWriter writer)
    {
        lock (_lock)
        {
            foreach (var ((kind, error), cause) in _causes.OrderByDescending(pair => pair.Value.Count))
            {
                writer.WriteLine($"{cause.Count:N0} failed: {kind}{(error is null ? ", other errors" : "")}");
                writer.WriteLine($"  first {cause.First}");
                if (cause.Count > 1)
                {
                    writer.WriteLine($"  last {cause.Last}");
                }
            }
        }
    }

    [GeneratedRegex("[0-9]+([.,][0-9]+)*")]
    private static partial Regex Numbers();

    private sealed record Cause(long Count, FailedRequest First, FailedRequest Last);
}
