using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Collects the runs of several cells with the same seeds. Equal cells share runs. Thread-safe.</summary>
internal sealed class PreviewRunSet
{
    private readonly ImmutableArray<ScenarioFile> _cells;

    // Both arrays list every cell of the first seed, then every cell of the second seed, and so on.
    private readonly PreviewRunKey[] _keys;
    private readonly SweepRun?[] _runs;

    private volatile string? _failure;

    /// <param name="file">The scenario that specifies the seeds.</param>
    public PreviewRunSet(ScenarioFile file, ImmutableArray<ScenarioFile> cells)
    {
        _cells = cells;
        string[] setups = [.. cells.Select(PreviewRunKey.HashSetup)];
        _keys =
        [
            .. Enumerable.Range(0, cells.IsEmpty ? 0 : file.Repeat).SelectMany(
                index => setups.Select(setup => new PreviewRunKey(setup, unchecked(file.Seed + (ulong)index)))),
        ];
        _runs = new SweepRun?[_keys.Length];
    }

    /// <summary>The reason why no more runs are computed, or null.</summary>
    public string? Failure => _failure;

    /// <summary>The number of seeds that every cell has finished.</summary>
    public int Seeds => _cells.IsEmpty ? 0 : _runs.TakeWhile(run => run is not null).Count() / _cells.Length;

    /// <summary>The runs that are still needed, in the order in which to compute them.</summary>
    public IEnumerable<(PreviewRunKey Key, ScenarioFile Cell)> MissingRuns => Enumerable.Range(0, _runs.Length)
        .Where(index => _failure is null && _runs[index] is null)
        .Select(index => (_keys[index], _cells[index % _cells.Length]));

    public void Add(PreviewRunKey key, SweepRun run)
    {
        for (var index = 0; index < _keys.Length; index++)
        {
            if (_keys[index] == key)
            {
                Volatile.Write(ref _runs[index], run);
            }
        }
    }

    public void Fail(string problem) => _failure ??= problem;

    /// <summary>Returns a cell's first runs, which must have finished.</summary>
    public (ulong Seed, SweepRun Run)[] GetRuns(int cell, int seeds) =>
    [
        .. Enumerable.Range(0, seeds).Select(seed => (seed * _cells.Length) + cell)
            .Select(index => (_keys[index].Seed, _runs[index]!)),
    ];
}
