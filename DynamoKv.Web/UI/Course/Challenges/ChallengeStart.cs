using DynamoKv.Engine.Challenges;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>
/// The challenge that a <see cref="ChallengePlayer"/> shows, and the answer that it replays first. The wrapper exists
/// because component parameters must be public. The player starts over whenever it receives another instance.
/// </summary>
public sealed class ChallengeStart
{
    internal ChallengeStart(Challenge challenge, ChallengeAnswer? answer = null) =>
        (Challenge, Answer) = (challenge, answer ?? ChallengeAnswer.Empty);

    internal Challenge Challenge { get; }

    internal ChallengeAnswer Answer { get; }

    /// <summary>True to animate the answer move by move. Otherwise, the player opens after the last move.</summary>
    internal bool IsAnimated { get; init; }
}
