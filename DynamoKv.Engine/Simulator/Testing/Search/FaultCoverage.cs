using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Counts the requests of a hunt, and the generated faults that occurred while the test was running.</summary>
/// <remarks>No fault can affect the setup phase, so its requests do not count.</remarks>
internal sealed class FaultCoverage
{
    private readonly SortedDictionary<string, long> _faults = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, bool> _conditions = new(StringComparer.Ordinal);
    private long _requests, _exposedRequests, _settledWrites;
    private HuntReach _reach;

    public int Runs { get; private set; }

    public long FaultCount => _faults.Values.Sum();

    /// <summary>True if a request was sent at a time when faults were possible.</summary>
    public bool HasExposedRequests => _exposedRequests > 0;

    /// <summary>Adds up the requests and faults of the tests that a program ran in each of its runs.</summary>
    public static FaultCoverage Sum(IEnumerable<FaultCoverage> tests, int runs)
    {
        var sum = new FaultCoverage { Runs = runs };
        foreach (var test in tests)
        {
            sum._requests += test._requests;
            sum._exposedRequests += test._exposedRequests;
            sum._reach = sum._reach.Add(test._reach);
            foreach (var (name, count) in test._faults)
            {
                sum._faults[name] = sum._faults.GetValueOrDefault(name) + count;
            }
        }

        return sum;
    }

    public void Add(WorldCase worldCase, WorldRunResult result, RunObserver observer)
    {
        var attempts = result.Attempts.Where(attempt => !(attempt.SentAt < result.SetUpAt)).ToList();
        var exposed = attempts.FindAll(attempt => !(attempt.SentAt >= result.SettledAt));
        var writes = attempts.FindAll(attempt => attempt.Operation != OperationKind.Get);
        Runs++;
        _requests += attempts.Count;
        _exposedRequests += exposed.Count;
        _settledWrites += writes.Count(attempt =>
            attempt.SentAt >= result.SettledAt && !result.KeysChangedBeforeSettling.Contains(attempt.Key));
        _reach = _reach.Add(observer.Reach with { UnknownOutcomes = writes.Count(HasUnknownOutcome) });
        foreach (var (name, isTrue) in result.Conditions)
        {
            _conditions[name] = isTrue || _conditions.GetValueOrDefault(name);
        }

        // The log also has the test's own faults, so each one must match a generated fault.
        var generated = worldCase.File.Faults.Select(HuntFaultKinds.Of).ToList();
        var nodeFaults = observer.Faults.FindAll(kind => generated.Remove(kind))
            .Select(kind => kind == HuntFaultKind.DiskLoss ? "disk loss" : kind.ToString().ToLowerInvariant());
        var clientFaults = worldCase.ClientFaults
            .Where(fault => exposed.Exists(attempt =>
                (attempt.Client, attempt.Number) == (fault.Client, fault.Request)
                && attempt.Outcome != AttemptOutcome.Refused))
            .Select(fault => fault.Kind switch
            {
                ClientFaultKind.DropRequest => "dropped request",
                ClientFaultKind.LoseResponse => "lost response",
                ClientFaultKind.DelayResponse => "delayed response",
                _ => "delayed request",
            });
        foreach (var name in nodeFaults.Concat(clientFaults))
        {
            _faults[name] = _faults.GetValueOrDefault(name) + 1;
        }
    }

    /// <exception cref="SimulationMisuseException">The hunt did not reach what the test requires.</exception>
    public HuntReport ToReport(ScenarioFile file, TimeSpan elapsed, PhaseNames names) =>
        ToReport(file, elapsed, FindWarnings(names), namedTests: 0, tests: []);

    /// <inheritdoc cref="ToReport(ScenarioFile, TimeSpan, PhaseNames)"/>
    public HuntReport ToReport(
        ScenarioFile file, TimeSpan elapsed, IEnumerable<string> warnings, int namedTests, IReadOnlyList<string> tests)
    {
        var missed = string.Join(", ", _conditions.Where(one => !one.Value).Select(one => $"'{one.Key}'"));
        var problem = _requests == 0
            ? "The test never sent a request, so no fault could affect it. "
                + "Use a client from world.Client, outside world.SetUpAsync."
            : missed.Length == 0 ? null
            : $"No run reached {missed}, which world.Sometimes requires. Add concurrent clients, allow more faults, or "
                + $"use more runs. {_reach.Describe()}";
        return problem is not null ? throw new SimulationMisuseException(problem, null) : new()
        {
            Seed = file.Seed,
            Protocol = ScenarioAssumptions.DescribeProtocol(file),
            Runs = Runs,
            NamedTests = namedTests,
            Tests = tests,
            Requests = _requests,
            Faults = _faults.AsReadOnly(),
            Elapsed = elapsed,
            Reach = _reach,
            Warnings = [.. warnings],
        };
    }

    public IEnumerable<string> FindWarnings(PhaseNames names)
    {
        if (!HasExposedRequests)
        {
            yield return $"No request ran before {names.Settle}, so no fault could affect the test. "
                + $"Run the code under test before {names.Settle}, and {names.OutsideSetup}.";
        }

        if (_reach.Writes == 0)
        {
            yield return "No write was acknowledged. Check the test's writes, and the scenario's timeout and quorums. "
                + $"Writes {names.InSetup} do not count.";
        }

        if (_settledWrites > 0)
        {
            yield return $"{CountedNoun.Format(_settledWrites, "write")} ran after {names.Settle}, where no fault is "
                + $"possible. To prepare data before the faults start, use {names.SetUp}.";
        }
    }

    private static bool HasUnknownOutcome(ClientAttempt write) =>
        write.Outcome is AttemptOutcome.ConnectionLost or AttemptOutcome.Abandoned
        || (write.Response is { } response && ClientOutcomeClassifier.Classify(response) == ClientOutcome.Unknown);
}
