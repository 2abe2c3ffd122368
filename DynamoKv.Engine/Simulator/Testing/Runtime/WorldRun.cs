using DynamoKv.Engine.Simulation.Runtime;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>The event loop of one run. Simulated time advances only when none of the test's code is ready.</summary>
internal sealed class WorldRun
{
    private readonly WorldHeartbeat _heartbeat;
    private readonly WorldLimits _limits;
    private readonly WorldCase _case;
    private TimeSpan? _setUpAt;
    private bool _isSettingUp;
    private Exception? _exception;
    private WorldProblem? _problem;
    private TimeSpan? _settledAt;
    private bool _isEnding;
    private bool _hasEnded;

    public WorldRun(SimulationWorld engine, WorldCase worldCase, WorldHeartbeat heartbeat, WorldLimits limits)
    {
        (Engine, _case, _heartbeat, _limits) = (engine, worldCase, heartbeat, limits);
        Calls = new WriteCallRecorder(this);
        Scheduler = new WorldScheduler(engine) { Calls = Calls };
        Journal = new WorldJournal(engine);
        ClientFaults = new ClientFaultTable();
        Channel = new WorldChannel(engine, Scheduler, Journal, ClientFaults);
        ClusterFaults = new HeldFaults(engine);
        if (!worldCase.HasSetup)
        {
            StartPlan();
        }
    }

    public SimulationWorld Engine { get; }

    public WorldScheduler Scheduler { get; }

    public WorldJournal Journal { get; }

    public WriteCallRecorder Calls { get; }

    public bool HasSettled => _settledAt is not null;

    public ClientFaultTable ClientFaults { get; }

    public WorldChannel Channel { get; }

    public HeldFaults ClusterFaults { get; }

    /// <summary>Whether each condition that was passed to Sometimes has been true.</summary>
    public Dictionary<string, bool> Conditions { get; } = new(StringComparer.Ordinal);

    /// <summary>The objects to dispose of, in simulated time, when the test has ended.</summary>
    public Stack<IAsyncDisposable> Disposables { get; } = [];

    /// <summary>The objects to dispose of after the run, because they may use the thread pool.</summary>
    public List<IAsyncDisposable> LateDisposables { get; } = [];

    public WorldRunResult Execute(Func<SimulatedWorld, Task> test)
    {
        Scheduler.Own(() =>
        {
            Scheduler.Post(() => _ = RunTestAsync(test));
            for (var steps = 0L; !_hasEnded && _problem is null && Scheduler.Escape is null; steps++)
            {
                _heartbeat.Beat();
                _problem = FindExceededLimit(steps);
                if (_problem is null)
                {
                    Step();
                }
            }
        });

        var problem = Scheduler.LocateEscape() ?? _problem;
        DisposeAfterRun();
        return new(_exception, problem, Engine.Now.SinceStart, Journal.Attempts, Journal.Notes, Engine.Log.Entries)
        {
            SettledAt = _settledAt,
            KeysChangedBeforeSettling = Calls.KeysChangedBeforeSettling,
            SetUpAt = _setUpAt,
            Conditions = Conditions,
            Run = new([.. Engine.Processes.Select(node => node.Id)], [.. Engine.FaultScheduler.UnstartedFaultNames]),
        };
    }

    public async Task SetUpAsync(Func<Task> setup)
    {
        if (_isSettingUp || _setUpAt is not null || _settledAt is not null || Channel.RequestCount > 0)
        {
            throw new InvalidOperationException("Call SetUpAsync only once, before any request and before SettleAsync.");
        }

        _isSettingUp = true;
        await setup();
        await SettleAsync();
        (_isSettingUp, _setUpAt) = (false, Engine.Now.SinceStart);
        Journal.AddNote(WorldNoteKind.Settle, "The setup is complete.");
        if (_case.HasSetup)
        {
            StartPlan();
        }
    }

    public async Task SettleAsync()
    {
        var (start, requests) = (Engine.Now, Channel.RequestCount);
        if (!_isSettingUp)
        {
            _settledAt ??= start.SinceStart;
            Journal.AddNote(WorldNoteKind.Settle, "The test ends all faults and waits for the replicas to converge.");
        }

        ClientFaults.EndAll();
        ClusterFaults.EndAll();
        Channel.Poll();
        while (true)
        {
            await Scheduler.Time.DelayAsync(SettleCheck.GetInterval(Engine.Now - start));
            var obstacle = Channel.HasUnfinishedRequests(requests)
                ? "A request is still in progress."
                : SettleCheck.FindObstacle(Engine);
            if (obstacle is null)
            {
                return;
            }

            if (Engine.Now - start >= _limits.MaxSettle)
            {
                _problem = WorldProblems.NotSettled(_limits.MaxSettle, obstacle);
            }
        }
    }

    /// <summary>Ends the run without waiting for the test, unless the test has already failed.</summary>
    public void Fail(Exception exception)
    {
        _exception ??= exception;
        Scheduler.Post(() => _ = EndAsync());
    }

    // The world no longer responds, so a disposal that uses it throws or never ends. Neither is the test's fault.
    private void DisposeAfterRun()
    {
        if (LateDisposables.Count > 0)
        {
            var disposals = Task.WhenAll(LateDisposables.Select(one => Task.Run(() => one.DisposeAsync().AsTask())));
            disposals.ContinueWith(static done => done.Exception, TaskScheduler.Default).Wait(_limits.LateDisposalWait);
        }
    }

    private void StartPlan()
    {
        ClientFaults.StartPlan(_case.ClientFaults);
        if (ClusterFaults.StartPlan(_case))
        {
            Journal.AddNote(WorldNoteKind.ClientFault, "Each side already treats the other side as unreachable.");
        }
    }

    private async Task RunTestAsync(Func<SimulatedWorld, Task> test)
    {
        try
        {
            await (test(new SimulatedWorld(this))
                ?? throw new InvalidOperationException("The test returned null. It must return a task."));
        }
        catch (Exception exception)
        {
            _exception ??= exception;
        }

        await EndAsync();
    }

    private async Task EndAsync()
    {
        if (_isEnding)
        {
            return;
        }

        _isEnding = true;
        while (Disposables.TryPop(out var disposable))
        {
            try
            {
                await disposable.DisposeAsync();
            }
            catch (Exception exception)
            {
                _exception ??= exception;
            }
        }

        // Callbacks that are already queued run first, because one of them may carry an unhandled exception.
        Scheduler.Post(() => _hasEnded = true);
    }

    private void Step()
    {
        if (Scheduler.HasCallbacks)
        {
            RunCallback();
        }
        else if ((Scheduler.Time.HasActiveTimers || Channel.HasWaitingClients) && Engine.Step())
        {
            ClusterFaults.Enforce();
            Channel.Poll();
        }
        else
        {
            Scheduler.WaitForEscape(_limits.EscapeWait, _heartbeat);
            _problem = WorldProblems.Deadlock(Engine.Now.SinceStart);
        }
    }

    private void RunCallback()
    {
        try
        {
            Scheduler.RunNext();
        }
        catch (Exception exception)
        {
            _exception ??= WorldProblems.Unhandled(exception);
            _hasEnded = true;
        }
    }

    private WorldProblem? FindExceededLimit(long steps) =>
        Channel.RequestCount > _limits.MaxRequests ? WorldProblems.TooManyRequests(_limits.MaxRequests)
        : Engine.Now.SinceStart > _limits.MaxElapsed ? WorldProblems.TooLong(_limits.MaxElapsed)
        : steps >= _limits.MaxSteps ? WorldProblems.TooManySteps(_limits.MaxSteps, Engine.Now.SinceStart)
        : null;
}
