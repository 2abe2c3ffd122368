using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;

namespace DynamoKv.Web.Cli.Run;

/// <summary>
/// Collects run records, and keeps their histograms and timelines only as one sum per cell. Threads may add records
/// concurrently, but must have finished before the results are read.
/// </summary>
internal sealed class PooledRuns
{
    private readonly Dictionary<(string, string, ulong), RunRecord> _records = [];
    private readonly Dictionary<(string, string), CellPool> _pools = [];
    private readonly Dictionary<(string, string), PairedImpactPool> _pairedPools = [];
    private readonly Dictionary<(string, string), ulong> _firstExpectedSeeds = [];

    public PooledRuns(IEnumerable<RunRecord> records) => AddRange(records);

    public IReadOnlyCollection<RunRecord> Records => _records.Values;

    public CellPool GetPool(string scenario, string cell) =>
        _pools.TryGetValue((scenario, cell), out var pool) ? pool : _pools[(scenario, cell)] = new CellPool();

    public PairedImpactPool GetPairedPool(string scenario, string cell) =>
        _pairedPools.TryGetValue((scenario, cell), out var pool) ? pool : _pairedPools[(scenario, cell)] = new();

    public bool Contains((string, string, ulong) key) => _records.ContainsKey(key);

    /// <summary>Adds a record, unless the same run has already been added.</summary>
    public void Add(RunRecord record)
    {
        lock (_records)
        {
            if (!Contains(record.Key))
            {
                var summary = record.WithoutPooledData();
                _records.Add(record.Key, MayBeQuoted(record) ? summary : WithoutExpectedSentences(summary));
                GetPool(record.Scenario, record.Cell).Add(record.ToSweepRun());
                if (record.Real is not null)
                {
                    GetPairedPool(record.Scenario, record.Cell).Add(record);
                }
            }
        }
    }

    public void AddRange(IEnumerable<RunRecord> records)
    {
        foreach (var record in records)
        {
            Add(record);
        }
    }

    // Reports quote an expected verdict only from a batch of one run, or from a cell's first run that was as expected.
    private bool MayBeQuoted(RunRecord record)
    {
        var cell = (record.Scenario, record.Cell);
        if (record.AsExpected == true && record.Seed <= _firstExpectedSeeds.GetValueOrDefault(cell, ulong.MaxValue))
        {
            _firstExpectedSeeds[cell] = record.Seed;
            return true;
        }

        return _records.Count == 0;
    }

    private static RunRecord WithoutExpectedSentences(RunRecord record) => record with
    {
        Verdicts = [.. record.Verdicts.Select(
            verdict => verdict.AsExpected == true ? verdict with { Sentence = "", Lines = [] } : verdict)],
    };
}
