using DynamoKv.Engine.Practice;

namespace DynamoKv.Web.UI.Course.Practice;

/// <summary>The results of the latest practice questions, as stored in the browser.</summary>
internal sealed class PracticeScore(ImmutableArray<PracticeResult> results)
{
    public const string StorageKey = "dynamokv-practice";

    /// <summary>Keeps the stored text well below the size of a message from the browser.</summary>
    public const int MaxResults = 1_000;

    public static PracticeScore Empty { get; } = new([]);

    public int Right => results.Count(result => result.IsRight == true);

    public int Answered => results.Count(result => result.IsRight is not null);

    private ImmutableArray<PracticeResult> Results => results;

    /// <summary>Reads stored text, and skips any damaged line.</summary>
    public static PracticeScore Parse(string? text) =>
        new([.. (text ?? "").Split('\n').Select(ParseLine).OfType<PracticeResult>()]);

    public bool Has(PracticeTopic topic, ulong seed) =>
        results.Any(result => (result.Topic, result.Seed) == (topic, seed));

    /// <summary>Adds a question's first result. A later result changes nothing.</summary>
    public PracticeScore With(PracticeResult result) =>
        Has(result.Topic, result.Seed) ? this : new([.. results.Add(result).TakeLast(MaxResults)]);

    /// <summary>Adds another device's results as the oldest ones. This score's results stay as they are.</summary>
    public PracticeScore Merge(PracticeScore other) => new(
    [
        .. other.Results.ExceptBy(results.Select(own => (own.Topic, own.Seed)), result => (result.Topic, result.Seed))
            .Concat(results).TakeLast(MaxResults),
    ]);

    public string Serialize() => string.Join('\n', results.Select(result =>
        TextTemplate.Format("{0} {1} {2}", result.Topic.Id(), result.Seed, FormatOutcome(result))));

    /// <summary>
    /// Groups the results by topic and outcome, and gives each group's seeds as the gaps between them. A full score
    /// fits in a link only in this form. Returns null if there are no results.
    /// </summary>
    public Dictionary<string, ulong[]>? Pack() => results.IsEmpty ? null : results
        .GroupBy(result => $"{result.Topic.Id()} {FormatOutcome(result)}", result => result.Seed)
        .ToDictionary(
            group => group.Key,
            ulong[] (group) => [.. group.Order().Zip(group.Order().Prepend(0UL), (seed, before) => seed - before)]);

    /// <summary>Skips damaged groups. Sorts by seed, so that dropping the oldest results favors no outcome.</summary>
    public static PracticeScore Unpack(IReadOnlyDictionary<string, ulong[]>? groups)
    {
        var unpacked = new List<PracticeResult>();
        foreach (var (name, gaps) in groups ?? ImmutableDictionary<string, ulong[]>.Empty)
        {
            var seed = 0UL;
            if (gaps is not null && name.Split(' ') is [var topic, var outcome]
                && ParseLine($"{topic} 0 {outcome}") is { } result)
            {
                unpacked.AddRange(gaps.Select(gap => result with { Seed = unchecked(seed += gap) }));
            }
        }

        return Empty.Merge(new([.. unpacked.OrderBy(result => result.Seed)]));
    }

    private static string FormatOutcome(PracticeResult result) =>
        result.IsRight switch { true => "right", false => "wrong", _ => "shown" };

    private static PracticeResult? ParseLine(string line) =>
        line.Split(' ') is [var id, var number, ("right" or "wrong" or "shown") and var outcome]
        && PracticeTopics.Find(id) is { } topic
        && ulong.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var seed)
            ? new(topic, seed, outcome == "shown" ? null : outcome == "right")
            : null;
}
