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

    /// <summary>Reads stored text, and skips any damaged line.</summary>
    public static PracticeScore Parse(string? text) =>
        new([.. (text ?? "").Split('\n').Select(ParseLine).OfType<PracticeResult>()]);

    public bool Has(PracticeTopic topic, ulong seed) =>
        results.Any(result => (result.Topic, result.Seed) == (topic, seed));

    /// <summary>Adds a question's first result. A later result changes nothing.</summary>
    public PracticeScore With(PracticeResult result) =>
        Has(result.Topic, result.Seed) ? this : new([.. results.Add(result).TakeLast(MaxResults)]);

    public string Serialize() => string.Join('\n', results.Select(result => TextTemplate.Format(
        "{0} {1} {2}", result.Topic.Id(), result.Seed,
        result.IsRight switch { true => "right", false => "wrong", _ => "shown" })));

    private static PracticeResult? ParseLine(string line) =>
        line.Split(' ') is [var id, var number, ("right" or "wrong" or "shown") and var outcome]
        && PracticeTopics.Find(id) is { } topic
        && ulong.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var seed)
            ? new(topic, seed, outcome == "shown" ? null : outcome == "right")
            : null;
}
