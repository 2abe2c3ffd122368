using DynamoKv.Engine.Challenges;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>Describes challenges for the player.</summary>
internal static class ChallengeDescriptions
{
    public static string DescribeKind(Challenge challenge) =>
        challenge.BreakIt is null ? ChallengeText.FixIt : ChallengeText.BreakIt;

    public static string DescribeLevel(ChallengeLevel level) => level switch
    {
        ChallengeLevel.Easy => ChallengeText.Easy,
        ChallengeLevel.Medium => ChallengeText.Medium,
        _ => ChallengeText.Hard,
    };

    /// <summary>Describes the size of an answer, such as "3 moves" or "1 change".</summary>
    public static string DescribeSize(Challenge challenge, int size) => TextTemplate.Format(
        challenge.BreakIt is null
            ? size == 1 ? ChallengeText.OneChange : ChallengeText.ManyChanges
            : size == 1 ? ChallengeText.OneMove : ChallengeText.ManyMoves,
        size);
}
