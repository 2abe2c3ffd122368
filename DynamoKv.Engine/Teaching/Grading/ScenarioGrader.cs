using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Engine.Grading;

/// <summary>
/// Grades scenarios against an assignment that is itself a scenario. Only the moves come from a submission, which is
/// solved if the teacher's assertions have their expected results for every seed and sweep cell.
/// </summary>
internal sealed class ScenarioGrader : ISubmissionGrader
{
    public const int MaxRuns = 100;
    public const int MaxAddedMoves = 2_000;
    public const int MaxAssignmentEvents = 500_000;

    // A student's run may have this many events, plus a multiple of the events in the teacher's longest run.
    private const int BaseEvents = 100_000;
    private const int EventFactor = 3;

    private readonly ScenarioFile[] _versions;
    private readonly ImmutableArray<RestrictedMove> _allowed;
    private readonly Start[] _starts;
    private readonly HashSet<string> _teacherLines;
    private readonly HashSet<string> _sampleLines;
    private readonly int _maxEvents;

    // The Lab gives the teacher's file the production defaults, and an export states them.
    private readonly ScenarioGrader? _labGrader;

    /// <summary>Runs the assignment to find out whether its moves are a starting position or a solution.</summary>
    /// <exception cref="GradingException">The scenario cannot serve as an assignment.</exception>
    public ScenarioGrader(
        ScenarioFile assignment, ImmutableArray<RestrictedMove> allowed, CancellationToken cancellationToken)
        : this(assignment, ProductionDefaults.Remove, allowed, cancellationToken)
    {
        if (ProductionDefaults.DescribeEffects(SweepCells.Of(assignment)).Any())
        {
            _labGrader = new ScenarioGrader(assignment, file => file, allowed, cancellationToken);
        }
    }

    private ScenarioGrader(
        ScenarioFile assignment, Func<ScenarioFile, ScenarioFile> chooseDefaults,
        ImmutableArray<RestrictedMove> allowed, CancellationToken cancellationToken)
    {
        var cells = SweepCells.Of(assignment).Select(cell => cell with { File = chooseDefaults(cell.File) }).ToList();
        Validate(assignment, cells.Count);
        _allowed = allowed;
        _versions = [chooseDefaults(assignment), .. cells.Select(cell => cell.File)];
        Start[] runs =
        [
            .. from cell in cells
               from offset in Enumerable.Range(0, assignment.Repeat)
               let seed = unchecked(assignment.Seed + (ulong)offset)
               select new Start(
                   Invariant($"seed {seed}{(cell.Title.Length == 0 ? "" : $", {cell.Title}")}"),
                   cell.File with { Seed = seed, Repeat = 1 }),
        ];

        var results = runs.Select(run => Try(run.File, cancellationToken)).ToList();
        var isSample = results.TrueForAll(result => result.IsSolved);
        _maxEvents = BaseEvents + (EventFactor * (int)results.Max(result => result.Events));
        _starts = [.. runs.Zip(results, (run, result) => isSample
            ? run with { File = ScenarioMoves.None.ApplyTo(run.File) }
            : run with { Performed = result.Performed })];
        var lines = _versions.SelectMany(file => ScenarioMoves.Of(file).Lines).ToHashSet();
        _teacherLines = isSample ? [] : lines;
        _sampleLines = isSample ? lines : [];
        var isTrivial = isSample && _starts
            .Select(run => new MergedScenario(run.File, ScenarioMoves.None, _teacherLines).File)
            .All(file => ScenarioFileValidator.FindFirstError(file) is null && Try(file, cancellationToken).IsSolved);
        Notes = [.. DescribeAssignment(runs[0].File, isSample, isTrivial)];
    }

    public decimal MaxPoints => 1;

    public ImmutableArray<string> ItemIds => [];

    public ImmutableArray<string> Notes { get; }

    public Task<SubmissionGrade> GradeAsync(byte[] content, CancellationToken cancellationToken)
    {
        string[] differences = [];
        OriginReview? review = null;
        SubmissionGrade grade;
        try
        {
            var submitted = SubmittedScenario.Read(content, _versions[0]);
            differences = [.. SubmittedScenario.DescribeDifferences(submitted, _versions)];
            if (_labGrader is { } lab
                && SubmittedScenario.DescribeDifferences(submitted, lab._versions).Count() < differences.Length)
            {
                return lab.GradeAsync(content, cancellationToken);
            }

            review = new(
                SubmissionOrigin.FromScenario(content), HasAssignmentChanged: false,
                _starts.Any(start => OriginReview.IsProduction(start.File)));
            grade = GradeAllRuns(ScenarioMoves.Of(submitted), cancellationToken);
        }
        catch (GradingException error)
        {
            grade = SubmissionGrade.Fail(error.Message);
        }

        var reason = string.Join(' ', [grade.Reason, .. differences]);
        return Task.FromResult(grade with { Reason = reason, Review = review });
    }

    private static void Validate(ScenarioFile assignment, int cells)
    {
        if (assignment.Assertions.All(assertion => assertion.Expect == Expected.Any))
        {
            throw new GradingException("The scenario has no goal, so every submission would solve it. "
                + "Add an assertion with 'expect: pass' or 'expect: fail' to its 'assert' section.");
        }

        if ((long)cells * assignment.Repeat is > MaxRuns and var runs)
        {
            throw new GradingException(Invariant($"Each submission would run {runs:N0} times, ")
                + $"but the limit is {MaxRuns}. Reduce 'repeat' or 'sweep'.");
        }
    }

    private static (bool IsSolved, long Events, IReadOnlyList<ManualAction> Performed) Try(
        ScenarioFile file, CancellationToken cancellationToken)
    {
        var run = GradedRun.Simulate(file, MaxAssignmentEvents, cancellationToken);
        return run.ExceededLimit is { } limit
            ? throw new GradingException($"{limit} Reduce 'until' or the workload.")
            : (ScenarioGoal.FindProblem(run) is null, run.Events, run.Performed);
    }

    private IEnumerable<string> DescribeAssignment(ScenarioFile file, bool isSample, bool isTrivial)
    {
        var moves = ScenarioMoves.Of(file);
        if (moves.Count > 0)
        {
            var count = FormatCount(moves.Count, "move", "moves");
            yield return isSample
                ? $"The assignment contains a sample solution ({count}). Each submission's moves replace it. "
                    + "Give students a copy of the file without these moves."
                : $"The assignment has a starting position ({count}). Each submission's moves are added to it.";
        }

        if (_starts.Length > 1)
        {
            yield return $"A submission must solve all {_starts.Length} runs that 'repeat' and 'sweep' define.";
        }

        if (isTrivial)
        {
            yield return "Warning: The assignment is solved without any moves, so even an empty scenario earns the "
                + "point. If students must violate a guarantee, add 'expect: fail' to its assertion.";
        }
        else if (isSample && ScenarioMoveRules.FindViolation(moves, _starts[0].File, _allowed) is { } violation)
        {
            yield return "Warning: Students can use the restricted moves of the sample solution only exactly as you "
                + $"wrote them. {violation}";
        }
    }

    // The grade is that of the first run that is not solved, or else that of the last run.
    private SubmissionGrade GradeAllRuns(ScenarioMoves moves, CancellationToken cancellationToken)
    {
        for (var index = 0; ; index++)
        {
            var grade = GradeRun(_starts[index], moves, cancellationToken);
            if (!grade.IsSolved && _starts.Length > 1)
            {
                return grade with { Reason = $"With {_starts[index].Title}: {grade.Reason}" };
            }

            if (index == _starts.Length - 1)
            {
                return grade;
            }
        }
    }

    private SubmissionGrade GradeRun(Start start, ScenarioMoves moves, CancellationToken cancellationToken)
    {
        var merged = new MergedScenario(start.File, moves, _teacherLines);
        var added = FormatCount(merged.Added.Count, "move", "moves");
        if (merged.Added.Count > MaxAddedMoves)
        {
            throw new GradingException(
                Invariant($"Rejected: The file has {added}. The limit is {MaxAddedMoves:N0}."));
        }

        // A teacher who removes only the faults from a sample solution hands out its requests, such as a read with R=N.
        var own = merged.Added.Except(_sampleLines);
        var actions = own.Faults.Select(fault => fault.What).OfType<PlannedAction.Do>().Select(plain => plain.Action)
            .Concat(own.ByHand.Select(line => line.Action));
        var violation = ScenarioMoveRules.FindViolation(own, start.File, _allowed)
            ?? BoundedReplay.FindRingProblem(actions);
        if (violation is not null)
        {
            throw new GradingException($"Rejected: {violation}");
        }

        if (ScenarioFileValidator.FindFirstError(merged.File) is { } error)
        {
            throw new GradingException($"The moves are not valid in the assignment's scenario: {error}");
        }

        var run = GradedRun.Simulate(merged.File, _maxEvents, cancellationToken);
        var problem = ScenarioGoal.FindProblem(run) ?? ScenarioGoal.FindPreventedRequest(run, start.Performed);
        var skipped = run.Outcome is null ? 0 : merged.File.ManualActions.Length - run.Performed.Count;
        string?[] sentences =
        [
            problem ?? $"Solved with {added}.",
            problem is not null && merged.Added.Count == 0 ? "The file adds no moves." : null,
            .. merged.Notes,
            run.Outcome?.SkippedStepsWarning,
            skipped == 0 ? null : $"Skipped {FormatCount(skipped, "move", "moves")} in 'by_hand' that did not apply.",
        ];
        var reason = string.Join(' ', sentences.OfType<string>());
        return new SubmissionGrade(problem is null, problem is null ? MaxPoints : 0, reason)
        {
            Replays = [new GradedReplay("", merged.File, _ => run)],
        };
    }

    /// <summary>The starting position for one seed and sweep cell.</summary>
    private sealed record Start(string Title, ScenarioFile File)
    {
        /// <summary>The teacher's manual actions that run if a student adds nothing.</summary>
        public IReadOnlyList<ManualAction> Performed { get; init; } = [];
    }
}
