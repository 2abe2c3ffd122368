// Runs the scenario library once and shares the results among tests.
using System.Collections.Concurrent;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Library;

/// <summary>
/// Runs every scenario in scenarios/ in parallel on in-memory stores. Each parameter combination runs with at least
/// five seeds.
/// </summary>
public sealed class ScenarioLibraryFixture
{
    private const int MinSeedCount = 5; // A result from a single seed could be luck.

    private readonly ConcurrentDictionary<string, ConcurrentBag<LibraryRunResult>> _runs = new(StringComparer.Ordinal);

    public ScenarioLibraryFixture()
    {
        var jobs = ScenarioNames.SelectMany(name => SweepCells.Of(LoadScenario(name)).SelectMany(cell =>
            Enumerable.Range(0, Math.Max(MinSeedCount, cell.File.Repeat)).Select(nth => (name, cell, Seed: cell.File.Seed + (ulong)nth))));
        Parallel.ForEach(
            jobs, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            job => _runs.GetOrAdd(job.name, _ => []).Add(RunScenario(job.cell.File, job.Seed)));
    }

    /// <summary>The sorted scenario file names, without extensions.</summary>
    public static string[] ScenarioNames { get; } =
        [.. Directory.EnumerateFiles(Repository.GetPath("scenarios"), "*.yaml").Select(path => Path.GetFileNameWithoutExtension(path)).Order(StringComparer.Ordinal)];

    public static ScenarioFile LoadScenario(string name) => ScenarioReader.Require(ReadScenarioText(name));

    public static string ReadScenarioText(string name) => File.ReadAllText(Repository.GetPath($"scenarios/{name}.yaml"));

    internal IReadOnlyCollection<LibraryRunResult> GetRuns(string name) => _runs[name];

    internal static LibraryRunResult RunScenario(ScenarioFile file, ulong seed)
    {
        using var runner = new ScenarioRunner(file, seed, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);
        var outcome = runner.Evaluate();
        return new LibraryRunResult(outcome, FindIncompleteCounterexamples(file, runner, outcome));
    }

    // Returns the verdicts that still fail after their counterexample is removed from the history.
    private static string[] FindIncompleteCounterexamples(ScenarioFile file, ScenarioRunner runner, RunOutcome outcome)
    {
        var evidence = runner.GatherEvidence();
        var failed = outcome.Verdicts.Where(verdict => verdict is { Outcome: VerdictOutcome.Fail, Witness.IsEmpty: false });
        return [.. failed
            .Select(verdict => (verdict, After: AssertionEvaluator.Evaluate(
                file.Assertions.Single(one => one.Id == verdict.Id), RemoveRows(evidence, verdict.Witness))))
            .Where(pair => pair.After.Outcome == VerdictOutcome.Fail)
            .Select(pair => $"{pair.verdict}\nstill fails without its counterexample: {pair.After}")];
    }

    // A 'with' expression would copy the cached client history, which still has the rows.
    private static RunEvidence RemoveRows(RunEvidence evidence, IEnumerable<HistoryRow> rows) => new()
    {
        File = evidence.File,
        Scenario = evidence.Scenario,
        History = evidence.History.Without(rows),
        StoredState = evidence.StoredState,
        Monitor = evidence.Monitor,
        Faults = evidence.Faults,
        FaultEndTimes = evidence.FaultEndTimes,
        EndTime = evidence.EndTime,
        Log = evidence.Log,
    };
}

/// <summary>The result of one run of a library scenario.</summary>
/// <param name="IncompleteCounterexamples">The verdicts that still fail after their counterexample is removed from the history.</param>
internal sealed record LibraryRunResult(RunOutcome Outcome, string[] IncompleteCounterexamples);
