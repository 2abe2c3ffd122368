using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using static System.FormattableString;

namespace DynamoKv.Engine.Challenges;

/// <summary>
/// A Break it challenge in progress. Time passes only through moves, so the run and the verdict depend on nothing but
/// <see cref="Answer"/>. The judge replays an answer through this class. Not thread-safe.
/// </summary>
internal sealed class ChallengeGame : IDisposable
{
    /// <summary>A move is refused if the event log grows beyond this size.</summary>
    public const int MaxEvents = 100_000;

    private readonly Challenge _challenge;
    private readonly BreakIt _rules;
    private readonly long _lastSetupEvent;

    /// <summary>The request that each move sent, or null for a move that is not a request.</summary>
    private readonly List<OperationId?> _operations = [];
    private ChallengeVerdict? _verdict;

    /// <summary>Starts the cluster and plays the setup.</summary>
    /// <exception cref="ArgumentException">The challenge has no "break_it", or its setup fails.</exception>
    public ChallengeGame(Challenge challenge)
    {
        _challenge = challenge;
        _rules = challenge.BreakIt ?? throw new ArgumentException($"'{challenge.Id}' is not a Break it challenge.");
        Player = PlaySetup();
        _lastSetupEvent = Player.Head;
    }

    /// <summary>A new instance after an undo, and after a move that failed while it was being played.</summary>
    public LessonPlayer Player { get; private set; }

    /// <summary>The run to draw. The caller must not advance or change it.</summary>
    public SimulationRun Run => Player.Run;

    public ChallengeAnswer Answer { get; private set; } = ChallengeAnswer.Empty;

    /// <summary>The verdict on the run as it is now.</summary>
    public ChallengeVerdict Verdict => _verdict ??= CheckGoals();

    /// <summary>Plays a move. Returns null, or the reason that the move was refused and not recorded.</summary>
    public string? TryPlay(LessonAct move, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var text = MoveText.Format(move);
        if (Answer.Moves.Length >= _rules.MaxMoves || text.Length > MoveRules.MaxMoveLength)
        {
            return text.Length > MoveRules.MaxMoveLength
                ? Invariant($"The move is longer than the limit of {MoveRules.MaxMoveLength} characters.")
                : Invariant($"You have used all {_rules.MaxMoves} moves. Undo a move, or start again.");
        }

        // Playing the move as it will be read from a submission guarantees that grading sees the same run.
        if (ChallengeAnswer.Parse($"[{text}]", out var syntaxError) is not { Moves: [var recorded] })
        {
            return $"The move is not valid: {syntaxError}";
        }

        if ((MoveRules.FindProblem(_rules, recorded) ?? FindContextProblem(recorded)) is { } broken)
        {
            return broken;
        }

        var before = (Run.Steps, Run.Now, Run.Interventions.Count);
        if (Perform(Player, recorded) is { } failure)
        {
            if (before != (Run.Steps, Run.Now, Run.Interventions.Count))
            {
                Rewind(Answer.Moves);
            }

            return failure;
        }

        _operations.Add(recorded is LessonAct.Ask ? Player.LastRequest : null);
        (Answer, _verdict) = (new() { Moves = Answer.Moves.Add(recorded) }, null);
        return null;
    }

    /// <summary>Takes back the last move, if any.</summary>
    public void Undo()
    {
        if (!Answer.Moves.IsEmpty)
        {
            Rewind(Answer.Moves[..^1]);
        }
    }

    public void Dispose() => Player.Dispose();

    private void Rewind(ImmutableArray<LessonAct> moves)
    {
        Player.Dispose();
        _operations.RemoveRange(moves.Length, _operations.Count - moves.Length);
        (Player, Answer, _verdict) = (PlaySetup(), new() { Moves = moves }, null);
        foreach (var move in moves)
        {
            Perform(Player, move); // Each move succeeded before, and the run is deterministic.
        }
    }

    private LessonPlayer PlaySetup()
    {
        var player = new LessonPlayer(new Lesson { Scenario = _challenge.Scenario });
        for (var index = 0; index < _rules.Setup.Length; index++)
        {
            if (Perform(player, _rules.Setup[index]) is { } failure)
            {
                player.Dispose();
                throw new ArgumentException(Invariant($"Setup move {index + 1} cannot be played. {failure}"));
            }
        }

        return player;
    }

    /// <summary>Plays a move and lets its time pass. Returns the reason if that fails.</summary>
    private string? Perform(LessonPlayer player, LessonAct move)
    {
        var run = player.Run;
        try
        {
            player.Play([move is LessonAct.Ask { Via: null } request ? RouteToReplica(request, run) : move]);
            run.RunUntil(run.Now + (move is LessonAct.Wait ? TimeSpan.Zero : _rules.Pace));
        }
        catch (Exception exception) when (exception is ArgumentException or OverflowException)
        {
            return exception.Message.Split(" (Parameter")[0];
        }

        // The scenario heals every fault at 'until', which would undo the player's moves.
        var until = _challenge.Scenario.Until;
        return run.StopReason is not null || run.Log.Count > MaxEvents
                ? Invariant($"The run would exceed the limit of {MaxEvents:N0} events.")
            : run.Now.SinceStart >= until
                ? $"The run would reach the time limit of {ScenarioValueFormatter.FormatDuration(until)}."
            : null;
    }

    // Unlike the first node by name, the first node of the preference list has the same role in every variant.
    private static LessonAct.Ask RouteToReplica(LessonAct.Ask request, SimulationRun run) => request with
    {
        Via = run.Ring.PreferenceListOf(request.Key, run.Ring.Members.Length)
            .Where(node => run.IsUp(node) && !run.IsPaused(node)).Cast<NodeId?>().FirstOrDefault(),
    };

    private string? FindContextProblem(LessonAct move) =>
        !_rules.AllowsBlindWrites && move is LessonAct.Ask { Kind: not OperationKind.Get } write
            && (!write.HasContext || Player.Clients.Of(write.Client, write.Key) is null)
            ? "This challenge does not allow writes without a context. Read the key first, and send its context."
            : null;

    private ImmutableArray<string?> DescribeMoveResults(LessonMoment moment)
    {
        var requests = StudentRequest.FindAll(moment);
        return
        [
            .. _operations.Select(operation => operation is null ? null : RequestDescriber.DescribeResult(
                requests.LastOrDefault(sent => sent.Request.Operation == operation)?.Response)),
        ];
    }

    private ChallengeVerdict CheckGoals()
    {
        var moment = Player.Look(_lastSetupEvent);
        var verdicts = new Lazy<ImmutableArray<AssertionVerdict>>(moment.Judge);
        moment = moment with { Judge = () => verdicts.Value };
        var moves = Answer.Moves.Length;
        ImmutableArray<GoalStatus> goals =
        [
            .. _rules.Goals.Select(goal => goal.Check.Look(moment).Holds ? new GoalStatus(goal.Text, IsMet: true)
                : new GoalStatus(goal.Text, IsMet: false, moves == 0 ? "" : goal.Check.Observe(moment))),
        ];
        var unmet = goals.FirstOrDefault(goal => !goal.IsMet);
        var reason = moves == 0 ? "No moves were made."
            : unmet is not null ? $"This goal is not met: {unmet.PlainText}"
            : Invariant($"Solved in {moves} {(moves == 1 ? "move" : "moves")}. Par is {_rules.Par}.");
        return new(moves > 0 && unmet is null, moves, reason)
        {
            Goals = goals,
            MoveResults = DescribeMoveResults(moment),
            Replay = SavedScenario.Of(_challenge.Scenario, Run),
        };
    }
}
