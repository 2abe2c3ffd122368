using System.Collections.Concurrent;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using static System.FormattableString;

namespace DynamoKv.Engine.Challenges;

/// <summary>
/// Decides whether an answer solves a challenge, for both the pages and grading. A verdict depends only on the
/// challenge and the answer. Thread-safe. An instance caches the verdicts of its hunts, so share it.
/// </summary>
internal sealed class ChallengeJudge
{
    private const int MaxCachedVerdicts = 1_000;

    private readonly ConcurrentDictionary<string, ChallengeVerdict> _hunts = new(StringComparer.Ordinal);

    /// <summary>Awaited between slices of work, so that a single-threaded host stays responsive.</summary>
    public Func<CancellationToken, ValueTask>? Yield { get; init; }

    /// <summary>True to shrink a counterexample and tell its story. The rest of the verdict stays the same.</summary>
    public bool Explains { get; init; }

    public Action<HuntProgress>? Progress { get; init; }

    /// <summary>Judges an answer. An answer that breaks a rule or a limit gets a verdict that says so.</summary>
    public Task<ChallengeVerdict> JudgeAsync(
        Challenge challenge, ChallengeAnswer answer, CancellationToken cancellationToken) => challenge switch
        {
            { BreakIt: { } rules } when answer.Settings.IsEmpty =>
                ReplayAsync(challenge, rules, answer, cancellationToken),
            { FixIt: { } rules } when answer.Moves.IsEmpty => HuntAsync(challenge, rules, answer, cancellationToken),
            _ => Task.FromResult(ChallengeVerdict.Reject(0, challenge.FixIt is null
                ? "This challenge takes a list of moves, but the answer has settings."
                : "This challenge takes settings, but the answer has moves.")),
        };

    private async Task<ChallengeVerdict> ReplayAsync(
        Challenge challenge, BreakIt rules, ChallengeAnswer answer, CancellationToken cancellationToken)
    {
        if (answer.Moves.Length > rules.MaxMoves)
        {
            return ChallengeVerdict.Reject(
                0, Invariant($"The answer has {answer.Moves.Length:N0} moves, but the limit is {rules.MaxMoves}."));
        }

        using var game = new ChallengeGame(challenge);
        foreach (var move in answer.Moves)
        {
            await (Yield?.Invoke(cancellationToken) ?? ValueTask.CompletedTask);
            if (game.TryPlay(move, cancellationToken) is { } problem)
            {
                var played = game.Answer.Moves.Length;
                var reason = Invariant($"Move {played + 1} was rejected. {problem}");
                return ChallengeVerdict.Reject(played, reason) with { Replay = game.Verdict.Replay };
            }
        }

        return game.Verdict;
    }

    private async Task<ChallengeVerdict> HuntAsync(
        Challenge challenge, FixIt rules, ChallengeAnswer answer, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var (scenario, problem) = FixItScenario.Configure(challenge.Scenario, rules, answer.Settings);
        var changes = rules.CountChanges(answer.Settings);
        if (scenario is null)
        {
            return ChallengeVerdict.Reject(changes, problem!);
        }

        // The key holds everything that a hunt reads, so variants and copies of a challenge share their verdicts.
        var key = Invariant($"{rules.Runs} {string.Concat(rules.Guarantees)} {string.Concat(rules.Budgets)} ")
            + ScenarioWriter.Write(scenario);
        if (!_hunts.TryGetValue(key, out var verdict))
        {
            var options = new HuntOptions { Runs = rules.Runs, MaxEventsPerRun = ChallengeGame.MaxEvents };
            var attack = new FixItAttack(scenario, options with { Yield = Yield }, Progress);
            verdict = await attack.RunAsync(rules, Explains, cancellationToken);
            if (_hunts.Count < MaxCachedVerdicts)
            {
                _hunts[key] = verdict;
            }
        }

        return verdict with { MovesUsed = changes };
    }
}
