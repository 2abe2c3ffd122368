using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Assignments;

/// <summary>Records a student's moves in a lesson task, and replays them from the task's reference start.</summary>
internal sealed class LessonTaskReplay
{
    /// <summary>The most simulator steps, and the most log entries, that a student's moves may add.</summary>
    public const int MaxEvents = 100_000;

    public static readonly TimeSpan MaxDuration = TimeSpan.FromHours(1);

    private readonly SimulationRun _run;
    private readonly BoundedReplay _replay;

    private LessonTaskReplay(SimulationRun run) => (_run, _replay) = (run, new BoundedReplay(run, MaxEvents));

    /// <summary>Extracts the student's moves from a run. Call it at the moment when the task's check passes.</summary>
    /// <param name="step">The index of the task in the lesson.</param>
    /// <param name="now">The run's simulated time, which may be later than its last log entry.</param>
    public static LessonStepAnswer.Moves Capture(Lesson lesson, int step, LessonMoment moment, Instant now)
    {
        using var reference = LessonPlayer.At(lesson, step);
        return CaptureAfter(lesson, (reference.Run.Interventions.Count, reference.Run.ProcessedManualActionCount), moment, now);
    }

    /// <summary>Repeats moves in a run that is at the start of their task. Returns the problem, if any.</summary>
    public static string? Repeat(SimulationRun run, LessonStepAnswer.Moves moves) =>
        BoundedReplay.FindRingProblem(moves.Actions.Select(move => move.Action))
        ?? new LessonTaskReplay(run).Play(moves, CancellationToken.None);

    /// <param name="earlier">How many actions preceded the task, and how many of those the scenario planned.</param>
    public static LessonStepAnswer.Moves CaptureAfter(Lesson lesson, (int All, int Planned) earlier, LessonMoment moment, Instant now)
    {
        var actions = (moment.Repeat()?.ManualActions ?? []).Skip(earlier.All).ToList();
        foreach (var planned in lesson.Scenario.ManualActions.Skip(earlier.Planned))
        {
            var line = planned.Action.ToScenarioLine();
            actions.Remove(actions.Find(action => action.At == planned.At && action.Action.ToScenarioLine() == line)!);
        }

        return new LessonStepAnswer.Moves([.. actions], now, moment.Snapshot.EventNumber);
    }

    /// <summary>Replays the moves and evaluates the task's check.</summary>
    /// <param name="allowed">The restricted moves that the assignment allows.</param>
    /// <returns>The reason that the task is not solved, or null, and the run unless a move is forbidden.</returns>
    public static (string? Problem, ScenarioFile? Run) Judge(
        Lesson lesson, int step, LessonStepAnswer.Moves moves, ImmutableArray<RestrictedMove> allowed,
        CancellationToken cancellation)
    {
        var task = (LessonStep.Do)lesson.Steps[step];
        if (FindForbiddenMove(task, moves, allowed) is { } forbidden)
        {
            return (forbidden, null);
        }

        using var player = LessonPlayer.At(lesson, step);
        var since = player.Head;
        var problem = new LessonTaskReplay(player.Run).Play(moves, cancellation)
            ?? (task.Check.Look(player.Look(since)).Holds ? null : "The moves do not complete the task.");
        return (problem, SavedScenario.Of(lesson.Scenario, player.Run));
    }

    private static string? FindForbiddenMove(
        LessonStep.Do task, LessonStepAnswer.Moves moves, ImmutableArray<RestrictedMove> allowed)
    {
        if (moves.Actions.Length > LessonStepAnswer.Moves.MaxActions)
        {
            return $"The task has more than {LessonStepAnswer.Moves.MaxActions} moves.";
        }

        ImmutableArray<RestrictedMove> permits = [.. allowed, .. GetOwnPermits(task)];
        foreach (var (index, move) in moves.Actions.Index())
        {
            if (ActKinds.Of(move.Action) is var kinds && !kinds.Any(task.Allow.Contains))
            {
                return $"Move {index + 1} is of the kind '{ActKinds.WordOf(kinds[0])}', which the task does not allow.";
            }

            // Checks attribute a named client's requests to the scenario, so a name would hide a request from them.
            if (move.Action is RequestAction { Client: not null })
            {
                return $"Move {index + 1} names a client, which a task does not allow.";
            }

            if (RestrictedMoves.FindProblem(RestrictedMoves.Of(move.Action), permits) is { } restricted)
            {
                return $"Move {index + 1} is rejected. {restricted}";
            }
        }

        return BoundedReplay.FindRingProblem(moves.Actions.Select(move => move.Action));
    }

    // The lesson page offers a control if the solution or a known mistake uses it. The check rules out the mistakes.
    private static IEnumerable<RestrictedMove> GetOwnPermits(LessonStep.Do task) => task.Good
        .Concat(task.Mistakes.SelectMany(mistake => mistake.Path))
        .SelectMany(move => RestrictedMoves.Of(move).Take(1))
        .Concat(task.Allow.Contains(ActKind.Members) ? [RestrictedMove.Membership] : []);

    private string? Play(LessonStepAnswer.Moves moves, CancellationToken cancellation)
    {
        if (moves.Until > _run.Now + MaxDuration)
        {
            return $"The task exceeds the limit of {MaxDuration.TotalMinutes} minutes of simulated time.";
        }

        foreach (var (index, (time, afterStep, recorded)) in moves.Actions.Index())
        {
            if (time < _run.Now || time > moves.Until)
            {
                return $"Move {index + 1} is out of order, or outside the time of the task.";
            }

            if (AdvanceTo(time, () => _run.Steps >= afterStep, cancellation) is { } limit)
            {
                return limit;
            }

            var action = _run.WithNextId(recorded);
            if (_run.Validate(action) is { } problem)
            {
                return $"Move {index + 1} is not possible. {problem}";
            }

            _run.Apply(action);
        }

        return AdvanceTo(moves.Until, () => _run.Log.Count >= moves.Event, cancellation);
    }

    /// <summary>Returns the limit that stopped the run, or null if the run reached the time.</summary>
    /// <param name="hasArrived">Selects the place to stop among the events that are due exactly at the time.</param>
    private string? AdvanceTo(Instant time, Func<bool> hasArrived, CancellationToken cancellation)
    {
        var limit = _replay.Repeat(
            () => _run.NextAt is { } next && (next < time || (next == time && !hasArrived())) && _run.Step(),
            cancellation);
        if (limit is null)
        {
            _run.RunTo(_run.Steps, time);
        }

        return limit;
    }
}
