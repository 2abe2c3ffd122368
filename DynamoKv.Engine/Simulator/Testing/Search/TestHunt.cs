using DynamoKv.Engine.Testing.Runtime;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Carries out one call to <see cref="Simulate"/>: it searches, shrinks, confirms and reports.</summary>
internal sealed class TestHunt
{
    // A test that fails by the toss of a real coin passes this many replays once in a million hunts.
    private const int Confirmations = 20;

    // A long run is replayed less often, but at least once.
    private const int MaxConfirmationEvents = 1_000_000;

    private readonly Func<SimulatedWorld, Task> _test;
    private readonly TestSettings _settings;
    private readonly TimeProvider _time;
    private readonly RunWatchdog _watchdog;
    private readonly CancellationToken _cancellationToken;
    private readonly WorldSearch _search;

    public TestHunt(SimulateOptions options, Func<SimulatedWorld, Task> test, TestProcess process)
    {
        ArgumentNullException.ThrowIfNull(test);
        _test = test;
        _settings = TestSettings.From(options, process);
        _time = process.Time;
        _watchdog = new RunWatchdog(test, options.BlockTimeout, process);
        _cancellationToken = options.CancellationToken;
        _search = new WorldSearch(_settings.File);
    }

    public Task<HuntReport> HuntAsync() => _watchdog.StartAsync(Hunt);

    public Task RunOnceAsync() => _watchdog.StartAsync(() =>
    {
        var plain = _search.Plain;
        var result = Execute(plain, run: 1);
        return result.HasPassed ? result : throw Report(Confirm(new FailedRun(plain, result, 1, "The test failed")));
    });

    public Task ReplayAsync(WorldCase worldCase) => _watchdog.StartAsync(() =>
    {
        var result = Execute(worldCase, run: 1);
        return result.HasPassed ? result : throw Report(new FailedRun(worldCase, result, 1, "The replay failed"));
    });

    private static SimulationMisuseException DoesNotReplay(FailedRun failure, string observation) => new(
        $"""
        {FailureReport.DescribeCause(failure.Result)}

        {failure.Headline}, but {observation}. This is not reported as a finding, because it does not replay.

        The test depends on something outside the simulator. The likely causes are:
          - State that outlives a run, such as a static field or a captured variable. Create it inside the test.
          - DateTime.Now, Stopwatch or TimeProvider.System. Use world.Time.
          - Guid.NewGuid() or a Random that the test creates. Use world.Random.
        """,
        failure.Result.Exception);

    private static SimulationMisuseException Misuse(WorldCase worldCase, WorldRunResult result, int run) =>
        new(FailureReport.DescribeMisuse(worldCase, result, run), result.Exception);

    private HuntReport Hunt()
    {
        var started = _time.GetTimestamp();
        return _search.FindFailure(_settings.Runs, Execute) is { } failure
            ? throw Report(Confirm(Shrink(failure)))
            : _search.Coverage.ToReport(_settings.File, _time.GetElapsedTime(started), PhaseNames.OfSimulate);
    }

    private WorldRunResult Execute(WorldCase worldCase, int run)
    {
        _cancellationToken.ThrowIfCancellationRequested();
        return ExecuteAgain(worldCase, run, found: null);
    }

    // Ignores cancellation, because a failure that was already found is still reported.
    private WorldRunResult ExecuteAgain(WorldCase worldCase, int run, FailedRun? found)
    {
        var result = _watchdog.Execute(worldCase);
        return result.Problem is { Kind: not WorldProblemKind.Limit }
            ? throw Misuse(worldCase, result with { Exception = result.Exception ?? found?.Result.Exception }, run)
            : result;
    }

    private FailedRun Shrink(FailedRun failure)
    {
        // State that accumulates makes every later run fail, which would look like a failure without faults.
        if (failure.Run > 1 && !ExecuteAgain(_search.Plain, run: 1, failure).HasPassed)
        {
            throw DoesNotReplay(failure, "run 1, which had passed, failed when it was repeated");
        }

        var signature = FailureSignature.Of(failure.Result, _test);
        return _search.Shrink(failure, _watchdog.Execute, IsSameFailure, _cancellationToken);

        bool IsSameFailure(WorldRunResult candidate)
        {
            var found = FailureSignature.Of(candidate, _test);
            if (found?.Type is { } type && type == signature?.Type && found != signature)
            {
                // The JIT may have inlined a method since the first failure, which changes the stack trace.
                signature = FailureSignature.Of(_watchdog.Execute(failure.Case), _test) ?? signature;
            }

            return found == signature;
        }
    }

    private FailedRun Confirm(FailedRun failure)
    {
        RejectRealTimers(failure);

        // Replaying the parsed text also confirms the line that the message prints.
        var printed = WorldCaseText.Parse(WorldCaseText.Format(failure.Case));
        var signature = FailureSignature.Of(failure.Result, _test);
        var cause = FailureReport.DescribeCause(failure.Result);
        var replay = failure.Result;
        var count = Math.Clamp(MaxConfirmationEvents / WorldCaseShrinker.EstimateEvents(replay), 1, Confirmations);
        for (; count > 0; count--)
        {
            // The JIT can change a stack trace by inlining, so the same message also counts as the same failure.
            replay = ExecuteAgain(printed, failure.Run, failure);
            if (replay.HasPassed
                || (FailureSignature.Of(replay, _test) != signature && FailureReport.DescribeCause(replay) != cause))
            {
                var outcome = replay.HasPassed ? "passed" : "failed in a different way";
                throw DoesNotReplay(failure, $"it {outcome} when the run was repeated with the same seed and faults");
            }
        }

        return failure with { HasVaryingData = replay.ComputeFingerprint() != failure.Result.ComputeFingerprint() };
    }

    private void RejectRealTimers(FailedRun failure)
    {
        using var detector = new RealTimerDetector();
        var replay = ExecuteAgain(failure.Case, failure.Run, failure);
        if (detector.HasSeenTimer && !replay.HasPassed)
        {
            var problem = WorldProblems.Escape("it started a real timer, such as Task.Delay without a TimeProvider")
                .In(detector.Location);
            throw Misuse(failure.Case, replay with { Problem = problem }, failure.Run);
        }
    }

    private SimulationFailedException Report(FailedRun failure) =>
        FailureReport.Create(failure, _settings.OutputFolder, _test.Method.Name);
}
