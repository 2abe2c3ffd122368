using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Explains why a hunt proves nothing, or why its failure is not shrunk, and what to change.</summary>
internal static class ProgramAdvice
{
    public const string NoRequest = "The program sent no data request to the test cluster, so it may be using "
        + "another server. Make it read the server's address from DYNAMOKV_URL. " + CachedResult;

    public const string NoExposedRequest = "No fault could affect the program, because it sent all of its data "
        + "requests before 'start_faults' or after 'settle'. Run the code under test between these actions.";

    public const string DroppedPath = "A request dropped the path of DYNAMOKV_URL, so it did not reach the test "
        + "cluster. Append '/api/v1/...' to the whole URL as text. Functions that resolve a URL against a base, such "
        + "as urljoin, new URL and HttpClient.BaseAddress, replace the base's path.";

    public const string StoppedEarly = "The test was stopped before it had tried any fault or a second order.";

    public const string StoppedIsolation = "The test was stopped before it had found out which test fails.";

    public const string KeepsState = "The run without faults now fails too, so this is the original run. The program "
        + "may keep state between runs, such as a file, or fail at random.";

    private const string CachedResult = "If its test runner reuses cached results, as Gradle, 'go test' and make do, "
        + "turn that off with 'gradle test --rerun', 'go test -count=1' or 'make -B'.";

    public static string TooManyTests { get; } = FormattableString.Invariant(
        $"The program has named more than {SuiteSearch.MaxTests:N0} tests. Run fewer tests, and keep their names.");

    public static string DescribeUnexposedTests(IEnumerable<string?> tests) =>
        $"No fault could affect {QuotedNames.Format(tests)}, because no data request came between 'start_faults' and "
        + "'settle'. Run the code under test between these actions, or leave such tests out of the hunt.";

    public static string DescribeUnrepeatedTests(IEnumerable<string?> tests) =>
        $"No fault reached {QuotedNames.Format(tests)}, because each name appeared in only one run, and the first run "
        + "of a test has no faults. Give each test the same name in begin_test in every run, and let it run each time.";

    /// <param name="warning">A known reason, if there is one.</param>
    public static string DescribeSingleOrder(string? warning) =>
        "No test had more than one order of its requests, so no race could show. " + (warning
            ?? "Give each concurrent user its own name, with DYNAMOKV_URL/as/{name}, and allow more than one run. "
            + "Requests before 'start_faults' or after 'settle' are not ordered.");

    public static string DescribeNoRepeat(IReadOnlyCollection<string> parallelUsers) =>
        "The failure does not repeat reliably, so this is the original run. " + (parallelUsers.Count > 0
            ? OrderSearch.DescribeParallelUsers(parallelUsers)
            : "The program may send concurrent requests without naming their users, or depend on the real time or on "
            + "random numbers.");

    /// <summary>Adds a likely cause. A request that arrives during the next test cannot be detected.</summary>
    public static string AddLateRequest(string reason, SuiteRun suite) =>
        suite.LateRequest is { } late ? $"{reason} {late}"
        : suite.Cases.Count > 1 && reason != StoppedIsolation
            ? $"{reason} A request that a test does not await can also reach the next test's cluster, so await every "
                + "request before its test ends."
            : reason;

    public static string DescribeSkippedRun(int run) => FormattableString.Invariant(
        $"Run {run:N0} passed without a data request, so it tested nothing. {CachedResult}");

    public static string DescribeMissingTest(string test) => $"The replay is a case of the test '{test}', but the "
        + $"program sent no data request after a begin_test with that name. Make it run that test. {CachedResult}";

    public static string DescribeDependentTest(string test) => $"The test '{test}' fails even without faults when "
        + "DYNAMOKV_TEST selects it, so this is the original run. The test may depend on an earlier test, or the "
        + "program may keep state between runs, or fail at random.";

    public static string DescribeSharedState(string tests) => $"Faults in {tests} make the suite fail, but no test "
        + "fails alone, so this is the original run. The tests may share state outside the cluster, such as a cache "
        + "in the application, or the failure may not repeat reliably.";
}
