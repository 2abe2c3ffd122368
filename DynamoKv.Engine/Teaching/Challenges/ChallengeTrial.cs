using static System.FormattableString;

namespace DynamoKv.Engine.Challenges;

/// <summary>Plays a challenge to find the mistakes that parsing cannot find.</summary>
internal static class ChallengeTrial
{
    /// <summary>The number of renamed variants of a Break it challenge to play, for each version in its file.</summary>
    public const int RenamedVariants = 10;

    /// <summary>Checks that each variant starts unsolved, and that its par solution, if any, solves it.</summary>
    public static async Task<ImmutableArray<string>> FindProblemsAsync(
        Challenge challenge, ChallengeJudge judge, CancellationToken cancellationToken)
    {
        var problems = ImmutableArray.CreateBuilder<string>();
        var renames = challenge.BreakIt is { Varies: not VariantScope.None };
        var count = (challenge.Alternatives.Length + 1) * (renames ? RenamedVariants + 1 : 1);
        for (var number = 0UL; number < (ulong)count; number++)
        {
            var variant = ChallengeVariant.Create(challenge, number);
            var problem = renames && number > 0 && variant.BreakIt?.Keys[0] == challenge.BreakIt!.Keys[0]
                ? "No new key names fit the ring. Use fewer keys, or set 'vary: none'."
                : await FindProblemAsync(variant, judge, cancellationToken);
            if (problem is not null)
            {
                problems.Add(number == 0 ? problem : Invariant($"Variant {number}: {problem}"));
            }
        }

        return problems.ToImmutable();
    }

    private static async Task<string?> FindProblemAsync(
        Challenge challenge, ChallengeJudge judge, CancellationToken cancellationToken)
    {
        var start = await judge.JudgeAsync(challenge, ChallengeAnswer.Empty, cancellationToken);
        return start.IsRejected ? start.Reason
            : start.Goals.All(goal => goal.IsMet) ? "Every goal is met before the player does anything."
            : challenge.Solution is { } solution
                && await judge.JudgeAsync(challenge, solution, cancellationToken) is { IsSolved: false } verdict
                ? $"The solution does not work. {verdict.Reason}"
            : null;
    }
}
