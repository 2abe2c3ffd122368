using System.IO.Hashing;

namespace DynamoKv.Engine.Membership;

/// <summary>Identifies a plan by its content, so that a commit can name the plan that an operator reviewed.</summary>
/// <remarks>
/// An ID covers the staged changes and the members that they apply to. It omits timestamps, so it survives a restart.
/// Any member can compute it, so every supported release must compute the same ID.
/// </remarks>
internal static class MembershipPlanId
{
    public const int Length = 12;

    public static string Compute(MembershipPlan plan)
    {
        var hash = new XxHash64();
        hash.Append(MembershipFormat.Encode(plan.Staged.Select(record => record with { ChangedAt = Instant.Zero })));
        if (plan.Quorum is { } quorum)
        {
            hash.Append(QuorumFormat.Encode(QuorumRecord.Founded(quorum)));
        }

        hash.Append(Encoding.UTF8.GetBytes(string.Join('\n', plan.Shares.Select(share => share.Node))));
        return Convert.ToHexStringLower(hash.GetCurrentHash())[..Length];
    }

    public static bool IsWellFormed(string text) => text.Length == Length && text.All(char.IsAsciiHexDigitLower);
}
