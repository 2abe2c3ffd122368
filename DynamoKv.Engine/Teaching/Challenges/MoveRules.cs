using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;
using static System.FormattableString;

namespace DynamoKv.Engine.Challenges;

/// <summary>Checks a move against the rules of a Break it challenge, without running it.</summary>
internal static class MoveRules
{
    /// <summary>The maximum length of a value that a player writes, in characters.</summary>
    public const int MaxValueLength = 100;

    /// <summary>The maximum length of a move's text, which keeps the longest game within an answer's limit.</summary>
    public const int MaxMoveLength = 600;

    /// <summary>The most tokens for a new node. Their cost in CPU time is not bounded by the event limit.</summary>
    public const int MaxTokens = 256;

    /// <summary>Returns the reason to refuse a move, or null if the rules allow it.</summary>
    public static string? FindProblem(BreakIt rules, LessonAct move) =>
        RestrictedMoves.FindProblem(RestrictedMoves.Of(move), rules.Permits) ?? move switch
        {
            LessonAct.Ask request =>
                FindKindProblem(rules, [ActKinds.Of(request.Kind)]) ?? FindRequestProblem(rules, request),
            LessonAct.Act done when RestrictedMoves.CountTokens(done.Action) > MaxTokens =>
                Invariant($"A new node can have at most {MaxTokens} tokens."),
            LessonAct.Act done => FindKindProblem(rules, ActKinds.Of(done.Action)),
            LessonAct.Wait wait when wait.Time <= TimeSpan.Zero || wait.Time > rules.Wait =>
                $"A wait must be longer than zero and at most {ScenarioValueFormatter.FormatDuration(rules.Wait)}.",
            _ => null,
        };

    private static string? FindKindProblem(BreakIt rules, ImmutableArray<ActKind> kinds) =>
        kinds.Any(rules.Allow.Contains) ? null
        : $"This challenge does not allow '{ActKinds.WordOf(kinds[0])}' moves. "
            + $"It allows: {string.Join(", ", rules.Allow.Select(ActKinds.WordOf).Append("wait"))}.";

    private static string? FindRequestProblem(BreakIt rules, LessonAct.Ask request) =>
        !rules.Keys.Contains(request.Key)
            ? $"The key '{request.Key}' is not part of this challenge. Use {string.Join(" or ", rules.Keys)}."
        : !rules.Clients.Contains(request.Client)
            ? $"The client '{request.Client}' is not part of this challenge. Use {string.Join(" or ", rules.Clients)}."
        : request.Value.Length > MaxValueLength ? Invariant($"A value can have at most {MaxValueLength} characters.")
        : request.Options != RequestOptions.None && !rules.Permits.Contains(RestrictedMove.Quorums)
            ? "This challenge does not allow request options."
        : null;
}
