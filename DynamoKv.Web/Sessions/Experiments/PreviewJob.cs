using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Collects the runs of one scenario file, and pools them for all pages that show it. Thread-safe.</summary>
internal sealed class PreviewJob
{
    private static readonly TimeSpan PublishInterval = TimeSpan.FromMilliseconds(250);

    private readonly ScenarioFile _file;
    private readonly ImmutableArray<SweepCell> _cells;

    // Both arrays list every cell of the first seed, then every cell of the second seed, and so on.
    private readonly PreviewRunKey[] _keys;
    private readonly SweepRun?[] _runs;

    private volatile bool _isClosed;
    private volatile string? _failure;
    private volatile string? _problem;
    private volatile SweepResults? _results;

    /// <param name="problem">The reason why the file is refused, in which case it has no cells.</param>
    public PreviewJob(ScenarioFile file, ImmutableArray<SweepCell> cells, string? problem = null)
    {
        (_file, _cells, _failure, _problem) = (file, cells, problem, problem);
        string[] setups = [.. cells.Select(cell => PreviewRunKey.HashSetup(cell.File))];
        _keys =
        [
            .. Enumerable.Range(0, cells.IsEmpty ? 0 : file.Repeat).SelectMany(
                index => setups.Select(setup => new PreviewRunKey(setup, unchecked(file.Seed + (ulong)index)))),
        ];
        _runs = new SweepRun?[_keys.Length];
    }

    /// <summary>Raised on any thread after the results or the problem have changed.</summary>
    public event Action? Changed;

    public SweepResults? Results => _results;

    public string? Problem => _problem;

    public bool IsComplete => _results?.Seeds == _file.Repeat;

    /// <summary>The runs that the job still needs, in the order in which to compute them.</summary>
    public IEnumerable<(PreviewRunKey Key, ScenarioFile Cell)> MissingRuns => Enumerable.Range(0, _runs.Length)
        .Where(index => _failure is null && _runs[index] is null)
        .Select(index => (_keys[index], _cells[index % _cells.Length].File));

    public bool Needs(PreviewRunKey key) => MissingRuns.Any(run => run.Key == key);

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

    /// <summary>Ends the job. It keeps the seeds that every cell has finished.</summary>
    public void Fail(string problem) => _failure ??= problem;

    /// <summary>Stops publishing, because no page shows the job anymore.</summary>
    public void Close() => _isClosed = true;

    /// <summary>Pools the seeds that every cell has finished. Returns true if anything changed.</summary>
    private bool Publish()
    {
        var (before, failure) = ((Seeds: _results?.Seeds ?? 0, _problem), _failure);
        var seeds = _runs.TakeWhile(run => run is not null).Count() / _cells.Length;
        if (seeds > before.Seeds)
        {
            _results = new SweepResults(_file, [.. _cells.Select((_, cell) => Pool(cell, seeds))]);
        }

        _problem = failure;
        return before != (seeds, failure);
    }

    /// <summary>
    /// Publishes now, and then until the job ends. It polls, so that the low-priority threads neither render pages nor
    /// start pool threads, which would inherit their priority.
    /// </summary>
    public async Task PublishPeriodicallyAsync(TimeProvider time)
    {
        while (!_isClosed && !IsComplete && Problem is null)
        {
            var start = time.GetTimestamp();
            if (Publish())
            {
                Changed?.Invoke();
            }

            // Leave most of the time to the runs.
            await Task.Delay(PublishInterval + (2 * time.GetElapsedTime(start)), time).ConfigureAwait(false);
        }
    }

    private CellResults Pool(int cell, int seeds) => new(_cells[cell],
    [
        .. Enumerable.Range(0, seeds).Select(seed => (seed * _cells.Length) + cell)
            .Select(index => (_keys[index].Seed, _runs[index]!)),
    ]);
}
