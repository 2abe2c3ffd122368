using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>
/// Simulates one seed of an experiment and discards the results, so that the runtime has compiled and optimized the
/// simulator before a user waits for it. Thread-safe.
/// </summary>
/// <param name="mode">The mode of the server's main cluster. A real node computes no experiments.</param>
/// <param name="isBusy">Returns true while a page's experiment is being simulated, which ends the warm-up.</param>
internal sealed class SimulatorWarmUp(BuiltInScenarios scenarios, SessionMode mode, Func<bool> isBusy) : IDisposable
{
    private int _hasStarted;
    private volatile bool _isDisposed;

    /// <summary>Starts the warm-up on a low-priority thread. Only the first call has an effect.</summary>
    /// <param name="prepare">Prepares results as a page would, so that this code is compiled too.</param>
    /// <returns>The number of runs that this call completes. The caller need not wait for it.</returns>
    public Task<int> StartAsync(string scenarioId, Action<SweepResults>? prepare = null)
    {
        if (mode == SessionMode.Live || Interlocked.Exchange(ref _hasStarted, 1) == 1)
        {
            return Task.FromResult(0);
        }

        // The task keeps an exception from ending the process.
        var work = new Task<int>(
            () => scenarios.Find(scenarioId)?.ParseResult.File is { } file ? Simulate(file, prepare) : 0);
        LowPriorityThread.Start("simulator warm-up", () => work.RunSynchronously(TaskScheduler.Default));
        return work;
    }

    public void Dispose() => _isDisposed = true;

    private int Simulate(ScenarioFile file, Action<SweepResults>? prepare)
    {
        var cells = new List<CellResults>();
        foreach (var cell in SweepCells.Of(file))
        {
            using var simulation = new PreviewSimulation(cell.File, file.Seed, new PreviewLimits());
            if (simulation.RunUntil(() => _isDisposed || isBusy())?.Metrics is not { } metrics)
            {
                break;
            }

            // A page also needs the code that identifies and pools its runs.
            _ = PreviewRunKey.HashSetup(cell.File);
            cells.Add(new CellResults(cell, [(file.Seed, metrics)]));
            prepare?.Invoke(new SweepResults(file, [.. cells]));
        }

        return cells.Count;
    }
}
