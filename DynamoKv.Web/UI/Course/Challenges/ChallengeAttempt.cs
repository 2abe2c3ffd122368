using DynamoKv.Engine.Challenges;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>The current answer in a <see cref="ChallengePlayer"/>, and its verdict.</summary>
public sealed class ChallengeAttempt
{
    internal ChallengeAttempt(ChallengeAnswer answer, ChallengeVerdict? verdict) =>
        (Answer, Verdict) = (answer, verdict);

    internal ChallengeAnswer Answer { get; }

    /// <summary>The verdict on this answer, or null until it has been judged.</summary>
    internal ChallengeVerdict? Verdict { get; }
}
