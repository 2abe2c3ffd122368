using DynamoKv.Engine.Challenges;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>A player's progress on one challenge, as stored in the browser.</summary>
/// <param name="Best">The size of the player's smallest solution, or null if the challenge is unsolved.</param>
/// <param name="Answer">The answer that the player last worked on, as text.</param>
internal sealed record SavedChallengeState(int? Best, string Answer)
{
    public static string GetStorageKey(string id) => $"dynamokv-challenge:{id}";

    /// <summary>Reads stored text. A part that is missing or damaged counts as no progress.</summary>
    public static SavedChallengeState Parse(string? text) => text?.Split('\n', 2) is [var best, var answer]
        ? new(int.TryParse(best, NumberStyles.None, CultureInfo.InvariantCulture, out var size) ? size : null, answer)
        : new(null, "");

    public ChallengeAnswer? ReadAnswer() => Answer.Length == 0 ? null : ChallengeAnswer.Parse(Answer, out _);

    public SavedChallengeState With(ChallengeAttempt attempt) => new(
        attempt.Verdict is { IsSolved: true, MovesUsed: var size } ? Math.Min(size, Best ?? size) : Best,
        attempt.Answer.ToText());

    public string Serialize() => TextTemplate.Format("{0}\n{1}", Best, Answer);
}
