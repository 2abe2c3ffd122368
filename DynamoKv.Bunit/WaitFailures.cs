using static System.FormattableString;

namespace DynamoKv.Bunit;

/// <summary>The distinct failures of one wait. The last one alone would hide a message that came and went.</summary>
internal sealed class WaitFailures
{
    private const int MaxListed = 10;

    private readonly OrderedDictionary<string, TimeSpan> _firstSeen = new(StringComparer.Ordinal);

    public void Add(Exception failure, TimeSpan waited) => _firstSeen.TryAdd(failure.Message, waited);

    public TimeoutException ToTimeout(Exception last, TimeSpan limit)
    {
        var earlier = _firstSeen.Where(seen => seen.Key != last.Message).ToList();
        var lines = earlier.Take(MaxListed)
            .Select(seen => $"After {Format(seen.Value)}, it failed with: {seen.Key.TrimEnd()}")
            .Prepend($"The assertion still failed after {Format(limit)} of simulated time. {last.Message.TrimEnd()}")
            .ToList();
        if (earlier.Count > MaxListed)
        {
            lines.Add(Invariant($"Other failures omitted: {earlier.Count - MaxListed:N0}."));
        }

        return new TimeoutException(string.Join('\n', lines), last);
    }

    private static string Format(TimeSpan time) => Invariant($"{time.TotalSeconds:0.###} s");
}
