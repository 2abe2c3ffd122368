using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Applies <see cref="WorldSearch"/> to a program, whose runs take real time and may not repeat.</summary>
/// <param name="execute">Runs the program once. It throws if the token is canceled.</param>
internal sealed class ProgramHunt(
    Func<WorldCase, CancellationToken, ProgramRun> execute,
    Action<HuntProgress> report,
    TimeProvider time,
    CancellationToken stop)
{
    public static readonly TimeSpan MaxShrinkTime = TimeSpan.FromMinutes(2);

    private const int Confirmations = 5;

    private const string NoRequest = "The program sent no data request to the test cluster, so it may be using "
        + "another server. Make it read the server's address from DYNAMOKV_URL.";

    private const string NoExposedRequest = "No fault could affect the program, because it sent all of its data "
        + "requests before 'start_faults' or after 'settle'. Run the code under test between these actions.";

    private const string StoppedEarly = "The test was stopped before it had tried any fault.";

    private const string DoesNotRepeat = "The failure does not repeat reliably, so this is the original run. The "
        + "program may send concurrent requests, or depend on the real time or on random numbers.";

    private const string KeepsState = "The run without faults now fails too, so this is the original run. The program "
        + "may keep state between runs, such as a file, or fail at random.";

    // A slow program is confirmed less often, but at least once.
    private static readonly TimeSpan MaxConfirmationTime = TimeSpan.FromSeconds(20);

    private HuntPhase _phase;
    private long _phaseStart = time.GetTimestamp();
    private int _phaseRuns;

    public ProgramVerdict Search(ScenarioFile file, int runs)
    {
        var search = new WorldSearch(file);
        FailedRun? failure = null;
        try
        {
            var first = Run(search.Plain, stop, 1.0 / runs);
            if (first.Result.Attempts.IsEmpty)
            {
                return new ProgramVerdict.Untested(NoRequest, first.Exit);
            }

            failure = search.FindFailure(
                runs, (worldCase, run) => (run == 1 ? first : Run(worldCase, stop, (double)run / runs)).Result);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            if (_phaseRuns < 2)
            {
                return new ProgramVerdict.Untested(StoppedEarly);
            }
        }

        return failure switch
        {
            { Run: 1 } => new ProgramVerdict.Failing(failure),
            not null => Shrink(search, failure),
            _ when !search.Coverage.HasExposedRequests => new ProgramVerdict.Untested(NoExposedRequest),
            _ => new ProgramVerdict.NoFailure(
                search.Coverage.ToReport(file, time.GetElapsedTime(_phaseStart), PhaseNames.OfTestCluster),
                WasStopped: _phaseRuns < runs),
        };
    }

    public ProgramVerdict Replay(WorldCase worldCase)
    {
        try
        {
            var (result, exit) = execute(worldCase, stop);
            return result.Attempts.IsEmpty ? new ProgramVerdict.Untested(NoRequest, exit)
                : result.HasPassed ? new ProgramVerdict.ReplayPassed()
                : new ProgramVerdict.Failing(new(worldCase, result, 1, "The replay failed"), IsReplay: true);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return new ProgramVerdict.Untested("The replay was stopped before the program ended.");
        }
    }

    private static bool IsSameFailure(WorldRunResult first, WorldRunResult second) => (first, second) switch
    {
        ({ Problem: not null }, _) or (_, { Problem: not null }) => first.Problem?.Kind == second.Problem?.Kind,
        ({ Exception: ProgramFailedException one }, { Exception: ProgramFailedException other }) =>
            one.Exit.GetSignature().Matches(other.Exit.GetSignature()),
        _ => false,
    };

    private ProgramVerdict.Failing Shrink(WorldSearch search, FailedRun original)
    {
        (_phase, _phaseStart, _phaseRuns) = (HuntPhase.Shrinking, time.GetTimestamp(), 0);
        using var deadline = new CancellationTokenSource(MaxShrinkTime, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop, deadline.Token);
        var best = original;
        try
        {
            // State that accumulates makes every later run fail, which would look like a failure without faults.
            if (!Run(search.Plain, limit.Token).Result.HasPassed)
            {
                return new(original, KeepsState);
            }

            if (!Repeats(original, 1, limit.Token))
            {
                return new(original, DoesNotRepeat);
            }

            best = search.Shrink(
                original,
                worldCase => Run(worldCase, limit.Token).Result,
                result => IsSameFailure(original.Result, result),
                limit.Token);
            return Repeats(best, Confirmations, stop)
                ? new(best, best.IsPartlyShrunk ? "Shrinking stopped early, so a smaller failure may exist." : null)
                : new(original, DoesNotRepeat);
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            return new(best, "Shrinking stopped early, so a smaller failure may exist, and this one is unconfirmed.");
        }
    }

    private bool Repeats(FailedRun failure, int count, CancellationToken cancellationToken)
    {
        // Replaying the parsed text also confirms the line that the report prints.
        var printed = WorldCaseText.Parse(WorldCaseText.Format(failure.Case));
        var started = time.GetTimestamp();
        do
        {
            if (!IsSameFailure(failure.Result, Run(printed, cancellationToken).Result))
            {
                return false;
            }
        }
        while (--count > 0 && time.GetElapsedTime(started) < MaxConfirmationTime);

        return true;
    }

    private ProgramRun Run(WorldCase worldCase, CancellationToken cancellationToken, double? fraction = null)
    {
        var run = execute(worldCase, cancellationToken);
        report(new HuntProgress(_phase, ++_phaseRuns, time.GetElapsedTime(_phaseStart), fraction, ""));
        return run;
    }
}
