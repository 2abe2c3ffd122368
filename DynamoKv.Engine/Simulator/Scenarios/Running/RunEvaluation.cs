using DynamoKv.Engine.Checking.Histories.Recorded;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// Evaluates the assertions of a run snapshot incrementally, so that the caller can report progress, do other work or
/// cancel. Not thread-safe.
/// </summary>
public sealed class RunEvaluation
{
    private const int EntriesPerBatch = 2_000;

    private readonly ScenarioFile _file;
    private readonly RunSnapshot _snapshot;
    private readonly AssertionMonitor _monitor;
    private readonly Instant _end;
    private readonly RunLogReader _reader;
    private readonly ImmutableArray<AssertionVerdict>.Builder _verdicts = ImmutableArray.CreateBuilder<AssertionVerdict>();
    private readonly ImmutableArray<string> _metricNames;
    private RunEvidence? _evidence;

    /// <param name="reader">A reader that has followed the run, or null to read the log from its start.</param>
    internal RunEvaluation(
        ScenarioFile file, RunSnapshot run, AssertionMonitor monitor, Instant end, RunLogReader? reader = null)
    {
        (_file, _snapshot, _monitor, _end) = (file, run, monitor, end);
        _metricNames = AssertionMetrics.GetNames(file);
        _reader = reader ?? new RunLogReader(file);
    }

    /// <summary>The outcome of the run, or null while evaluation is in progress.</summary>
    public RunOutcome? Outcome { get; private set; }

    /// <summary>The progress from 0 to 1. Reading the log and evaluating assertions each count for half.</summary>
    public double Progress => Outcome is not null ? 1 : (GetFraction(_reader.EntriesRead, _snapshot.Log.Count) + GetFraction(_verdicts.Count, _file.Assertions.Length)) / 2;

    /// <summary>Performs the next unit of work. Returns false once the outcome is available.</summary>
    public bool Step()
    {
        if (_evidence is null)
        {
            ReadNextBatch();
        }
        else if (_verdicts.Count < _file.Assertions.Length)
        {
            var verdict = AssertionEvaluator.Evaluate(_file.Assertions[_verdicts.Count], _evidence);
            var measured = (verdict.Measured ?? Measurement.None) with { Metric = _metricNames[_verdicts.Count] };
            _verdicts.Add(verdict with { Measured = measured });
        }
        else
        {
            Outcome ??= BuildOutcome(_evidence);
        }

        return Outcome is null;
    }

    public RunOutcome RunToEnd()
    {
        while (Step())
        {
        }

        return Outcome!;
    }

    internal RunEvidence CollectEvidence()
    {
        while (_evidence is null)
        {
            ReadNextBatch();
        }

        return _evidence;
    }

    private void ReadNextBatch()
    {
        _reader.Read(_snapshot.Log, EntriesPerBatch);
        if (_reader.EntriesRead == _snapshot.Log.Count)
        {
            var history = _snapshot.RecordedHistory ?? _reader.History.ToHistory();
            _evidence = RunEvidence.Collect(_file, _snapshot, _monitor, history, _reader.Faults.Windows(_snapshot.Now));
        }
    }

    private RunOutcome BuildOutcome(RunEvidence evidence) => new()
    {
        Seed = _snapshot.Scenario.Seed,
        Verdicts = _verdicts.ToImmutable(),
        History = evidence.ClientHistory,
        FinalState = [.. evidence.History.Rows.Where(row => row.Operation == RunHistoryCsvParser.FinalReadOperationName)],
        Faults = evidence.Faults,
        Ran = _snapshot.Now.SinceStart,
        Steps = _snapshot.Steps,
        Lines = _snapshot.Log.Count,
        ConvergenceTime = ConvergenceAssertions.Measure(evidence),
        LazyHash = _snapshot.Hash,
        StopReason = _snapshot.StopReason,
        SkippedStepsWarning = _snapshot.Now >= _end ? ScenarioRunWarnings.Describe(_file, _snapshot) : null,
    };

    private static double GetFraction(int done, int total) => total == 0 ? 1 : (double)done / total;
}
