using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>What a player decides: the moves of a Break it challenge, or the settings of a Fix it challenge.</summary>
internal sealed record ChallengeAnswer
{
    /// <summary>The maximum length of an answer's text, in characters, and of a link's content, in bytes.</summary>
    public const int MaxLength = 64 * 1024;

    public static ChallengeAnswer Empty { get; } = new();

    public static ScenarioValueCodec<ChallengeAnswer> Codec { get; } = new ChallengeAnswerCodec();

    public ImmutableArray<LessonAct> Moves { get; init; } = [];

    /// <summary>The name of the choice for each setting, by setting ID.</summary>
    public ImmutableSortedDictionary<string, string> Settings { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    public bool IsEmpty => Moves.IsEmpty && Settings.IsEmpty;

    /// <summary>Parses a YAML list of moves or mapping of settings. Returns null if there is a problem.</summary>
    public static ChallengeAnswer? Parse(string text, out string? problem)
    {
        if (text.Length > MaxLength)
        {
            problem = FormattableString.Invariant($"The answer is longer than the limit of {MaxLength:N0} characters.");
            return null;
        }

        try
        {
            // Without the document marker, text that starts with a brace would have to be JSON.
            var node = YamlText.Parse(text.AsSpan().TrimStart().StartsWith('{') ? $"--- {text}" : text);
            var scope = new ScenarioParseContext();
            var answer = Codec.Parse(node, scope);
            problem = scope.Problems.FirstOrDefault()?.ToString();
            return problem is null ? answer : null;
        }
        catch (TextException exception)
        {
            problem = $"{exception.At}: {exception.Message}";
            return null;
        }
    }

    /// <summary>Reads the result of <see cref="ToLink"/>. Returns null if there is a problem.</summary>
    public static ChallengeAnswer? FromLink(string link, out string? problem)
    {
        var isLinkTooLong = link.Length > 2 * MaxLength;
        var text = isLinkTooLong ? null : Inflate(link);
        if (isLinkTooLong || Encoding.UTF8.GetByteCount(text ?? "") > MaxLength)
        {
            problem = FormattableString.Invariant(
                $"The solution in this link is longer than the limit of {MaxLength:N0} bytes.");
            return null;
        }

        if (text is not null && Parse(text, out _) is { } answer)
        {
            problem = null;
            return answer;
        }

        problem = "The solution in this link is damaged. Ask for the complete link.";
        return null;
    }

    /// <summary>Writes the answer as one line of YAML.</summary>
    public string ToText() => Codec.Format(this);

    /// <summary>Writes the answer in a compressed form that needs no escaping in a URL.</summary>
    public string ToLink() => UrlTextCodec.Encode(ToText());

    public bool Equals(ChallengeAnswer? other) => other is not null && ToText() == other.ToText();

    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(ToText());

    public override string ToString() => ToText();

    private static string? Inflate(string link)
    {
        try
        {
            return UrlTextCodec.Decode(link);
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }
}
