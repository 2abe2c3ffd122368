using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Applies <see cref="SuiteSearch"/> to a program, whose runs take real time and may not repeat.</summary>
/// <param name="execute">Runs the program once. It throws if the token is canceled.</param>
internal sealed class ProgramHunt(
    Func<SuiteRun, CancellationToken, ProgramRun> execute,
    Action<HuntProgress> report,
    TimeProvider time,
    CancellationToken stop)
{
    public static readonly TimeSpan MaxShrinkTime = TimeSpan.FromMinutes(2);

    private const int Confirmations = 5;

    // A slow program is confirmed less often, but at least once.
    private static readonly TimeSpan MaxConfirmationTime = TimeSpan.FromSeconds(20);

    private HuntPhase _phase;
    private long _phaseStart = time.GetTimestamp();
    private int _phaseRuns;

    /// <param name="hasFaults">False to try only the orders of the users.</param>
    public ProgramVerdict Search(ScenarioFile file, int runs, bool hasFaults = true)
    {
        var search = new SuiteSearch(file, hasFaults);
        try
        {
            if (FindVerdict(file, search, runs) is { } verdict)
            {
                return verdict;
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            if (_phaseRuns < 2)
            {
                return new ProgramVerdict.Untested(ProgramAdvice.StoppedEarly);
            }
        }

        return (hasFaults ? FindFaultGap(search, _phaseRuns) : FindOrderGap(search, _phaseRuns)) is { } gap
            ? new ProgramVerdict.Untested(gap)
            : new ProgramVerdict.NoFailure(
                search.ToReport(_phaseRuns, time.GetElapsedTime(_phaseStart)), stop.IsCancellationRequested);
    }

    public ProgramVerdict Replay(WorldCase worldCase)
    {
        try
        {
            var run = execute(SuiteRun.Select(worldCase), stop);
            stop.ThrowIfCancellationRequested();
            var noRequest = worldCase.Test is { } test
                ? ProgramAdvice.DescribeMissingTest(test)
                : ProgramAdvice.NoRequest;
            return run.Misuse is not null || !run.HasRequests
                ? new ProgramVerdict.Untested(run.Misuse ?? noRequest, run.Exit)
                : run.HasPassed ? new ProgramVerdict.ReplayPassed(run.Result.Divergence)
                : new ProgramVerdict.Failing(run.ToFailure(1) with { Case = worldCase }, IsReplay: true);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return new ProgramVerdict.Untested("The replay was stopped before the program ended.");
        }
    }

    private static string? FindFaultGap(SuiteSearch search, int runs) => search switch
    {
        { HasExposedRequests: false } => ProgramAdvice.NoExposedRequest,
        { UnexposedTests: [_, ..] tests } => ProgramAdvice.DescribeUnexposedTests(tests),
        { UnrepeatedTests: [_, ..] tests } when runs > 1 => ProgramAdvice.DescribeUnrepeatedTests(tests),
        _ => null,
    };

    private static string? FindOrderGap(SuiteSearch search, int runs) =>
        search.HasSeveralOrders && search.HasExposedRequests
            ? null
            : ProgramAdvice.DescribeSingleOrder(
                search.Gaps.FirstOrDefault()?.Describe() ?? search.FindWarnings(runs).FirstOrDefault());

    private static bool IsSameFailure(WorldRunResult first, WorldRunResult second) => (first, second) switch
    {
        ({ Problem: not null }, _) or (_, { Problem: not null }) => first.Problem?.Kind == second.Problem?.Kind,
        ({ Exception: ProgramFailedException one }, { Exception: ProgramFailedException other }) =>
            one.Exit.GetSignature().Matches(other.Exit.GetSignature()),
        _ => false,
    };

    /// <summary>Returns null if every run passes.</summary>
    private ProgramVerdict? FindVerdict(ScenarioFile file, SuiteSearch search, int runs)
    {
        ProgramRun? first = null;
        for (var number = 1; number <= runs && !search.IsFinished; number++)
        {
            var run = Run(search.PlanRun(number), stop, (double)number / runs);
            var obstacle = run switch
            {
                { Misuse: { } misuse } => misuse,
                { HasRequests: false } when first is null => ProgramAdvice.NoRequest,
                { HasRequests: false, HasPassed: true } => ProgramAdvice.DescribeSkippedRun(number),
                _ => search.TestCount > SuiteSearch.MaxTests ? ProgramAdvice.TooManyTests : null,
            };
            if (obstacle is not null)
            {
                return new ProgramVerdict.Untested(obstacle, run.Exit);
            }

            if (!run.HasPassed)
            {
                return first is null ? ExplainFirstRun(file, run) : Explain(search, number, run, first);
            }

            first ??= run;
        }

        return null;
    }

    private ProgramVerdict ExplainFirstRun(ScenarioFile file, ProgramRun failed)
    {
        // The first search has learned the failing order as that of its run without faults.
        var search = new SuiteSearch(file);
        return RunUsersApart(search, failed) is { HasPassed: true, HasRequests: true, Misuse: null } passing
            ? Explain(search, 1, failed, passing)
            : failed.Suite.HasNamedTests && failed.Result.Problem is null ? new ProgramVerdict.FailingSuite(1, failed)
            : new ProgramVerdict.Failing(failed.ToFailure(1));
    }

    // The first run avoids races, but a user that pauses is overtaken, and the order of the names may be a failing one.
    // Returns null if no test has several users.
    private ProgramRun? RunUsersApart(SuiteSearch search, ProgramRun failed)
    {
        var raced = failed.Suite.Cases.Where(one => one.HasInterleavedUsers).Select(one => one.Test).ToHashSet();
        try
        {
            return failed.Suite.Cases.All(one => one.Order.IsEmpty) ? null : Run(search.PlanFirstRun(raced), stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return null;
        }
    }

    private ProgramVerdict Explain(SuiteSearch search, int number, ProgramRun failed, ProgramRun first)
    {
        (_phase, _phaseStart, _phaseRuns) = (HuntPhase.Shrinking, time.GetTimestamp(), 0);
        var suite = new ProgramVerdict.FailingSuite(number, failed.Without(first));
        try
        {
            var (alone, reason) = failed.Suite.HasNamedTests
                ? new TestIsolation(search, plan => Run(plan, stop)).Find(suite.Run)
                : (failed, null);
            return alone is null
                ? suite with { Reason = reason }
                : Shrink(search.GetSearch(alone.Suite.Focus.Case.Test), alone, first, suite);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return suite with { Reason = ProgramAdvice.StoppedIsolation };
        }
    }

    /// <param name="alone">A failing run in which only the test of <paramref name="search"/> had faults.</param>
    /// <param name="first">The first passing run, which is used until this test has passed alone.</param>
    private ProgramVerdict Shrink(
        WorldSearch search, ProgramRun alone, ProgramRun first, ProgramVerdict.FailingSuite suite)
    {
        using var deadline = new CancellationTokenSource(MaxShrinkTime, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop, deadline.Token);
        var best = alone.Without(first).ToFailure(suite.Number);
        try
        {
            // State that accumulates makes every later run fail, which would look like a failure without faults.
            var passing = Run(SuiteRun.Select(search.Plain), limit.Token);
            if (!passing.HasPassed && search.Plain.Test is { } test)
            {
                var reason = ProgramAdvice.DescribeDependentTest(test);
                return new ProgramVerdict.FailingSuite(suite.Number, suite.Run, reason);
            }

            if (!passing.HasPassed)
            {
                return new ProgramVerdict.Failing(best, ProgramAdvice.KeepsState);
            }

            var original = best = alone.Without(passing).ToFailure(suite.Number);
            var noRepeat = ProgramAdvice.DescribeNoRepeat(search.Orders.ParallelUsers);
            if (!Repeats(original, passing, 1, limit.Token))
            {
                return new ProgramVerdict.Failing(original, noRepeat);
            }

            best = search.Shrink(
                original,
                worldCase => Run(SuiteRun.Select(worldCase), limit.Token).Without(passing).Result,
                result => IsSameFailure(original.Result, result),
                limit.Token);
            var caveat = best.IsPartlyShrunk ? "Shrinking stopped early, so a smaller failure may exist." : null;
            return Repeats(best, passing, Confirmations, stop)
                ? new ProgramVerdict.Failing(best, caveat)
                : new ProgramVerdict.Failing(original, noRepeat);
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            return new ProgramVerdict.Failing(
                best, "Shrinking stopped early, so a smaller failure may exist, and this one is unconfirmed.");
        }
    }

    private bool Repeats(FailedRun failure, ProgramRun passing, int count, CancellationToken cancellationToken)
    {
        // Replaying the parsed text also confirms the line that the report prints.
        var printed = WorldCaseText.Parse(WorldCaseText.Format(failure.Case));
        var started = time.GetTimestamp();
        do
        {
            var run = Run(SuiteRun.Select(printed), cancellationToken).Without(passing);
            if (!IsSameFailure(failure.Result, run.Result))
            {
                return false;
            }
        }
        while (--count > 0 && time.GetElapsedTime(started) < MaxConfirmationTime);

        return true;
    }

    private ProgramRun Run(SuiteRun plan, CancellationToken cancellationToken, double? fraction = null)
    {
        var run = execute(plan, cancellationToken);
        report(new HuntProgress(_phase, ++_phaseRuns, time.GetElapsedTime(_phaseStart), fraction, ""));
        return run;
    }
}
