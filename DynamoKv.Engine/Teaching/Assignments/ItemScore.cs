using DynamoKv.Engine.Challenges;

namespace DynamoKv.Engine.Assignments;

/// <summary>The result for one item of a submission.</summary>
/// <param name="Points">The points earned, rounded to two decimal places.</param>
/// <param name="Reason">One line of plain text. It may quote the student's text.</param>
internal sealed record ItemScore(AssignmentItem Item, decimal Points, bool IsSolved, string Reason)
{
    public const int MaxReasonLength = 400;

    /// <summary>The runs to replay: at most one for a challenge, and one for each task of a lesson.</summary>
    public ImmutableArray<ItemReplay> Replays { get; init; } = [];

    /// <summary>Awards an equal share of the item's points for each solved part.</summary>
    public static ItemScore Of(AssignmentItem item, int solved, int parts, string reason)
    {
        var line = string.Concat(reason.Trim().EnumerateRunes().Take(MaxReasonLength + 1).Select((rune, index) =>
            index == MaxReasonLength ? "…" : Rune.IsControl(rune) ? " " : rune.ToString()));
        var points = Math.Round(item.Points * solved / parts, 2, MidpointRounding.AwayFromZero);
        return new ItemScore(item, points, solved == parts, line);
    }

    public static ItemScore Of(AssignmentItem item, ChallengeVerdict verdict) =>
        Of(item, verdict.IsSolved ? 1 : 0, 1, verdict.Reason);

    public static ItemScore Unsolved(AssignmentItem item, string reason) => Of(item, 0, 1, reason);
}
