using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>
/// Gives each test of a program its own <see cref="WorldSearch"/>, so that its cases do not depend on the other tests.
/// A program that names no tests is one test, whose name is null.
/// </summary>
/// <param name="hasFaults">False to try only the orders of the users.</param>
internal sealed class SuiteSearch(ScenarioFile file, bool hasFaults = true)
{
    public const int MaxTests = 10_000;

    private const int MaxWarnings = 20;

    private const string NoDelays = "--no-faults delays no responses, so each one precedes the next request. To find "
        + "races with late responses, such as a stale fill of a cache, run without it.";

    // No test has an empty name, so that is the key of the unnamed test.
    private readonly OrderedDictionary<string, WorldSearch> _searches = [];

    /// <summary>The number of tests that have sent a request.</summary>
    public int TestCount => _searches.Count;

    /// <summary>True if a request was sent at a time when faults were possible.</summary>
    public bool HasExposedRequests => _searches.Values.Any(search => search.Coverage.HasExposedRequests);

    /// <summary>The tests that sent no request at a time when faults were possible.</summary>
    public List<string?> UnexposedTests => FindTests(search => !search.Coverage.HasExposedRequests);

    /// <summary>The tests that have run only once. The first run of a test has no faults.</summary>
    public List<string?> UnrepeatedTests => FindTests(search => search.Coverage.Runs < 2);

    /// <summary>True if a test has had more than one order of its users.</summary>
    public bool HasSeveralOrders => _searches.Values.Any(search => search.Orders.Count > 1);

    /// <summary>True if further runs could only repeat earlier ones.</summary>
    public bool IsFinished => !hasFaults && TestCount > 0 && !_searches.Values.Any(search => search.Orders.HasUntried);

    /// <inheritdoc cref="WorldRunResult.ParallelUsers"/>
    public IReadOnlyCollection<string> ParallelUsers =>
        [.. _searches.Values.SelectMany(search => search.Orders.ParallelUsers).Distinct()];

    /// <inheritdoc cref="OrderSearch.Gaps"/>
    public IEnumerable<OrderGap> Gaps => _searches.Values.SelectMany(search => search.Orders.Gaps);

    /// <summary>Removes the cases that the failure of a suite does not need.</summary>
    /// <remarks>The predicate completes synchronously, so the task is already complete.</remarks>
    public static ImmutableArray<WorldCase> FindNeededCases(
        ImmutableArray<WorldCase> cases, Func<ImmutableArray<WorldCase>, bool> stillFails) =>
        ListShrinker.ShrinkAsync(cases, fewer => new(stillFails(fewer))).GetAwaiter().GetResult();

    public WorldSearch GetSearch(string? test) => _searches.GetValueOrDefault(test ?? "") ?? new(file, test, hasFaults);

    /// <summary>Plans a run in which every test gets its next case.</summary>
    /// <param name="run">The number of the run, starting at 1.</param>
    public SuiteRun PlanRun(int run) => new(test => GetSearch(test).GetCase(run), Learn);

    /// <summary>Plans a first run whose users start as they arrive. The given tests wait for slow users.</summary>
    public SuiteRun PlanFirstRun(IReadOnlySet<string?> raced) => new(
        test => GetSearch(test).Plain with { StartsByName = false, WaitsForSlowUsers = raced.Contains(test) }, Learn);

    /// <summary>Plans a run of all tests, in which only those with one of the given cases have faults.</summary>
    public SuiteRun PlanRun(IEnumerable<WorldCase> cases)
    {
        var byTest = cases.ToDictionary(one => one.Test ?? "");
        return new(test => byTest.GetValueOrDefault(test ?? "") ?? GetSearch(test).Plain);
    }

    /// <param name="runs">The number of complete runs.</param>
    public IEnumerable<string> FindWarnings(int runs) => _searches.Values.SelectMany(test => FindWarnings(test, runs));

    /// <param name="runs">The number of complete runs.</param>
    public HuntReport ToReport(int runs, TimeSpan elapsed)
    {
        List<string> warnings = [.. FindWarnings(runs)];
        if (warnings.Count > MaxWarnings)
        {
            var omitted = CountedNoun.Format(warnings.Count - MaxWarnings + 1, "more warning");
            warnings = [.. warnings[..(MaxWarnings - 1)], $"{omitted} are omitted. Run fewer tests to see them."];
        }

        var lines = SuiteSummary.Describe(_searches.Values, hasFaults);
        List<string> tests = hasFaults ? lines : [NoDelays, .. lines];
        return FaultCoverage.Sum(_searches.Values.Select(search => search.Coverage), runs)
            .ToReport(file, elapsed, warnings, _searches.Keys.Count(name => name.Length > 0), tests);
    }

    private List<string?> FindTests(Func<WorldSearch, bool> predicate) =>
        [.. _searches.Values.Where(predicate).Select(search => search.Plain.Test)];

    private IEnumerable<string> FindWarnings(WorldSearch search, int runs)
    {
        var warnings = search.Orders.FindWarnings()
            .Concat(hasFaults ? search.Coverage.FindWarnings(PhaseNames.OfTestCluster) : []);
        if (search.Coverage.Runs < runs)
        {
            warnings = warnings.Prepend(FormattableString.Invariant(
                $"It sent requests in only {search.Coverage.Runs:N0} of {runs:N0} runs. ")
                + "Check that its name is constant, and that the test runner does not skip it or cache its result.");
        }

        return search.Plain.Test is { } test ? warnings.Select(warning => $"Test '{test}': {warning}") : warnings;
    }

    private void Learn(WorldCase worldCase, WorldRunResult result)
    {
        var search = GetSearch(worldCase.Test);
        _searches.TryAdd(worldCase.Test ?? "", search);
        search.Learn(worldCase, result);
    }
}
