using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Finds a test whose faults alone make a suite fail. A program's exit code does not say which one.</summary>
/// <param name="execute">Runs the program once.</param>
internal sealed class TestIsolation(SuiteSearch search, Func<SuiteRun, ProgramRun> execute)
{
    private const int MaxGuesses = 3;

    // This is enough to find one of the most tests that a suite can have, with two runs per halving.
    private const int MaxSuiteRuns = 40;

    private int _suiteRuns;

    /// <summary>Returns a failing run of one selected test, or else the reason that there is none.</summary>
    /// <param name="failed">A run of all tests, with only the output that a passing run did not print.</param>
    public (ProgramRun? Alone, string? Reason) Find(ProgramRun failed)
    {
        if (Guess(failed).Select(RunAlone).FirstOrDefault(run => run is not null) is { } guessed)
        {
            return (guessed, null);
        }

        ImmutableArray<WorldCase> cases = [.. failed.Suite.Cases];
        if (!Fails(cases))
        {
            return (null, ProgramAdvice.DescribeNoRepeat(search.ParallelUsers));
        }

        var needed = SuiteSearch.FindNeededCases(cases, Fails);
        return needed switch
        {
            [] => (null, ProgramAdvice.KeepsState),
            [var single] when RunAlone(single) is { } alone => (alone, null),
            _ => (null, ProgramAdvice.DescribeSharedState(QuotedNames.Format(needed.Select(one => one.Test)))),
        };
    }

    // A guess costs a run of one test, and can save many runs of the suite. Test runners print the name of a failed
    // test, or stop after it.
    private static IEnumerable<WorldCase> Guess(ProgramRun failed) => failed.FindNamedCases()
        .Union(failed.Suite.Cases.Where(one => one.Test == failed.Suite.Focus.Case.Test))
        .Take(MaxGuesses);

    private ProgramRun? RunAlone(WorldCase worldCase) =>
        execute(SuiteRun.Select(worldCase)) is { HasPassed: false, HasRequests: true } run ? run : null;

    private bool Fails(ImmutableArray<WorldCase> cases) =>
        ++_suiteRuns <= MaxSuiteRuns && !execute(search.PlanRun(cases)).HasPassed;
}
