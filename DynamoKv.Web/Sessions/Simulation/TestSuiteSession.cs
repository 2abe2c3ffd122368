using DynamoKv.Engine.Testing.Search;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Serves one run of a program in a hunt, with a new test cluster under the same name for each test. Thread-safe.
/// </summary>
internal sealed class TestSuiteSession : IDisposable
{
    private readonly Lock _gate = new();
    private readonly IRunRegistry _runs;
    private readonly SuiteRun _suite;
    private readonly HashSet<string> _openTests = [];
    private SimulationSession _cluster;

    public TestSuiteSession(IRunRegistry runs, SuiteRun suite)
    {
        (_runs, _suite) = (runs, suite);
        _cluster = runs.CreateTestCluster(suite.Start, this);
        Name = _cluster.Name;
    }

    /// <summary>The name of the run that serves the current test.</summary>
    public string Name { get; }

    /// <summary>The first mistake that kept a test from getting its faults, or null.</summary>
    public string? Misuse { get; private set; }

    /// <summary>Ends the current test and replaces its cluster. Returns an error message, or null.</summary>
    /// <exception cref="RunStoppedException">The program's run has ended.</exception>
    public string? BeginTest(string name)
    {
        lock (_gate)
        {
            if (_suite.BeginTest(name) is not { } next)
            {
                var error = $"The test '{name}' began twice in one run of the program. Give each test a unique name "
                    + "in begin_test, and turn off retries of failed tests.";
                Misuse ??= error;
                return error;
            }

            _openTests.Add(name);
            EndTest(() => _cluster = _runs.ReplaceTestCluster(Name, next, this));
            return null;
        }
    }

    /// <summary>Checks that a test that has finished had its cluster to itself. Returns an error, or null.</summary>
    public string? CheckEndOfTest(string name)
    {
        lock (_gate)
        {
            // Only the test's own subtests may have begun since.
            var current = _cluster.TestCase!.Test;
            var error = !_suite.HasBegun(name)
                ? $"The test '{name}' ended, but never began. Send the same name in begin_test and end_test."
                : $"{current} > ".StartsWith($"{name} > ", StringComparison.Ordinal) ? null
                : $"The tests '{name}' and '{current}' overlap. {TestClusterSession.OverlapAdvice}";
            Misuse ??= error;

            // A parent continues to use the cluster of its last subtest.
            if (_openTests.Remove(name) && _openTests.Count == 0)
            {
                _cluster.TestCluster!.EndTest();
            }

            return error;
        }
    }

    /// <summary>Ends the last test, after the program has exited.</summary>
    public void End()
    {
        lock (_gate)
        {
            EndTest(_cluster.Dispose);
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _cluster.Dispose();
        }
    }

    // A request that is still in flight adds to the event log until the cluster closes, so the log is read afterward.
    private void EndTest(Action close)
    {
        var (worldCase, cluster) = (_cluster.TestCase!, _cluster.TestCluster!);
        var result = cluster.GetResult(failure: null);
        close();
        if (cluster.HasRepeatedStart)
        {
            var cause = worldCase.Test is { } test
                ? $"The test '{test}' sent start_faults twice, or it overlaps with another test."
                : "The program sent start_faults twice.";
            Misuse ??= $"{cause} {cluster.RepeatedStartAdvice}";
        }

        _suite.EndTest(worldCase, result);
    }
}
