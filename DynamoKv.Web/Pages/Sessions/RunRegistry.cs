using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Stored;

namespace DynamoKv.Web.Sessions;

/// <summary>
/// The main run and people's own ones: "run-2", "run-3"... A run that nobody used for a while is closed. Thread-safe.
/// </summary>
public sealed partial class RunRegistry : IRunRegistry, IRunFactory, IDisposable
{
    /// <summary>The name of the run that everybody shares.</summary>
    public const string MainName = "main";

    private readonly Lock _gate = new();
    private readonly SortedDictionary<int, IOwnRun> _own = [];
    private readonly HashSet<int> _reserved = [];
    private readonly SemaphoreSlim _copying = new(Math.Max(1, Environment.ProcessorCount - 1)); // a core is left for everybody else
    private readonly SimulationOptions _options;
    private readonly RunStores _stores;
    private readonly TimeProvider _time;
    private readonly ILogger<RunRegistry> _log;
    private readonly ITimer _sweep;
    private int _lastNumber = 1;
    private bool _isDisposed;

    /// <summary>Starts the main run, asleep until somebody looks or calls.</summary>
    /// <param name="options">What bounds the runs.</param>
    /// <param name="stores">Where their nodes' disks are.</param>
    /// <param name="time">Of the wall.</param>
    /// <param name="log">For runs that fail.</param>
    /// <param name="watch">Measures what clients of the main run are answered; null: nobody does.</param>
    /// <param name="storedRuns">Where runs are kept for good; null: nowhere.</param>
    public RunRegistry(SimulationOptions options, RunStores stores, TimeProvider time, ILogger<RunRegistry> log, IOperationWatch? watch = null, StoredRuns? storedRuns = null)
    {
        _options = options;
        _stores = stores;
        _time = time;
        _log = log;
        _storedRuns = storedRuns;
        _lastNumber = storedRuns?.Names.Select(NumberOf).Max() ?? _lastNumber;
        _watch = watch;
        _main = BeginMain();
        if (_main is ReturningRun back)
        {
            _background = Task.Run(() => BringBack(back));
            _background.Wait(options.ReturnPatience); // most runs are short: then nobody notices
        }

        var pause = options.RunIdleTime / 4;
        _sweep = time.CreateTimer(_ => CloseIdleRuns(), null, pause, pause);
        _keeper = storedRuns is null ? null : time.CreateTimer(_ => KeepAll(), null, options.KeepEvery, options.KeepEvery);
    }

    /// <inheritdoc/>
    public IClusterSession Create(ulong? seed) => Add(Demo(seed ?? _options.Seed));

    /// <inheritdoc/>
    public IClusterSession Create(ScenarioFile file, ulong? seed)
    {
        ArgumentNullException.ThrowIfNull(file);
        RequireWatchable(file);
        return Add(new RunPlan(file, seed ?? file.Seed));
    }

    private void RequireWatchable(ScenarioFile file)
    {
        if (file.Cluster.Nodes.Length > _options.MaxNodes)
        {
            throw new RunLimitException(string.Create(
                CultureInfo.InvariantCulture,
                $"The scenario has {file.Cluster.Nodes.Length} nodes, but interactive runs are limited to {_options.MaxNodes}. Run it from the command line, or use fewer nodes."));
        }
    }

    /// <inheritdoc/>
    async Task<IClusterSession> IRunFactory.AddAsync(RunPlan plan, Func<IStoreFactory, Task<SimulationRun>> make)
    {
        var number = Reserve(null);
        try
        {
            await _copying.WaitAsync(plan.Stop);
            try
            {
                return Keep(number, await OpenAsync(NameOf(number), plan, make));
            }
            finally
            {
                _copying.Release();
            }
        }
        finally
        {
            GiveBack(number);
        }
    }

    private SimulationSession Add(RunPlan plan) => AddOwn(plan.Stored?.Name, name => plan.Return is null ? Open(name, plan) : OpenInTurn(name, plan));

    private SimulationSession OpenInTurn(string name, RunPlan plan)
    {
        _copying.Wait(plan.Stop);
        try
        {
            return Open(name, plan);
        }
        finally
        {
            _copying.Release();
        }
    }

    private TRun AddOwn<TRun>(string? wanted, Func<string, TRun> open)
        where TRun : IOwnRun
    {
        var number = Reserve(wanted is null ? null : NumberOf(wanted));
        try
        {
            return Keep(number, open(NameOf(number))); // where a past is simulated again, it takes a while
        }
        finally
        {
            GiveBack(number);
        }
    }

    private TRun Keep<TRun>(int number, TRun run)
        where TRun : IOwnRun
    {
        lock (_gate)
        {
            _own.Add(number, run);
        }

        return run;
    }

    /// <summary>The number is a run's now, or nobody's.</summary>
    private void GiveBack(int number)
    {
        lock (_gate)
        {
            _reserved.Remove(number);
        }
    }

    /// <inheritdoc/>
    void IRunFactory.Release(SimulationSession session)
    {
        Release(session.Name);
        RunStores.Delete(session.DataFolder);
    }

    private void Release(string name)
    {
        lock (_gate)
        {
            if (NumberOf(name) is { } number)
            {
                _own.Remove(number);
                _held.Remove(name);
                _protected.Remove(name);
            }
        }
    }

    /// <summary>Ends all runs.</summary>
    public void Dispose()
    {
        IOwnRun[] open;
        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            _isDisposed = true;
            open = [_main, .. _own.Values];
        }

        _sweep.Dispose();
        _keeper?.Dispose();
        foreach (var session in open)
        {
            session.Dispose();
        }

        _background.Wait(); // keeps what it was about to keep
        _copying.Dispose();
    }

    private void CloseIdleRuns()
    {
        IOwnRun[] idle;
        lock (_gate)
        {
            idle = [.. _own.Values.Where(session => session.IdleTime >= _options.RunIdleTime)];
        }

        foreach (var session in idle)
        {
            session.Dispose();
        }
    }

    /// <summary>
    /// The number that a run had before, if it is free; else the next one: a number never comes to name another run.
    /// </summary>
    private int Reserve(int? wanted)
    {
        lock (_gate)
        {
            if (_own.Count + _reserved.Count >= _options.MaxRuns)
            {
                throw new RunLimitException(
                    $"The server has reached its limit of {_options.MaxRuns} open {(_options.MaxRuns == 1 ? "run" : "runs")} in addition to 'main'. "
                    + "Use an existing run, or try again later. A run closes after "
                    + $"{_options.RunIdleTime.TotalMinutes.ToString("0.#", CultureInfo.InvariantCulture)} minutes without a viewer.");
            }

            var number = wanted is { } old && !_own.ContainsKey(old) && !_reserved.Contains(old) ? old : ++_lastNumber;
            _lastNumber = Math.Max(_lastNumber, number);
            _reserved.Add(number);
            return number;
        }
    }

    private RunOptions Kept => new() { MaxLogEntries = (int)_options.MaxLogEntries };

    private RunPlan Demo(ulong seed) => new(DemoFile.Create(seed, _options.Quorum), seed);

    private SimulationSession Open(string name, RunPlan plan, IOperationWatch? watch = null)
    {
        var disks = _stores.Create(name);
        SimulationRun? run = null;
        try
        {
            run = ScenarioRunner.Begin(plan.Scenario, plan.Seed, disks.Stores, Kept);
            plan.Return?.Invoke(run);
            return new SimulationSession(name, plan, run, disks.Folder, _options, this, _time, _log, watch);
        }
        catch
        {
            Discard(run, disks);
            throw;
        }
    }

    private async Task<SimulationSession> OpenAsync(string name, RunPlan plan, Func<IStoreFactory, Task<SimulationRun>> make)
    {
        var disks = _stores.Create(name);
        SimulationRun? run = null;
        try
        {
            run = await make(disks.Stores);
            return new SimulationSession(name, plan, run, disks.Folder, _options, this, _time, _log);
        }
        catch
        {
            Discard(run, disks);
            throw;
        }
    }

    private static void Discard(SimulationRun? run, RunDisks disks)
    {
        run?.Dispose();
        disks.Stores.Dispose();
        RunStores.Delete(disks.Folder);
    }

    private static string NameOf(int number) => string.Create(CultureInfo.InvariantCulture, $"run-{number}");

    private static int? NumberOf(string name) =>
        name.StartsWith("run-", StringComparison.Ordinal) && int.TryParse(name.AsSpan(4), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
