namespace DynamoKv.Engine.Testing.Search;

/// <summary>Executes runs on a dedicated thread, and abandons that thread if the code under test blocks it.</summary>
/// <remarks>
/// The watchdog counts polls without progress instead of reading a clock. A long run makes progress, and a suspended
/// machine does not poll, so neither trips it.
/// </remarks>
internal sealed class RunWatchdog(Func<SimulatedWorld, Task> test, TimeSpan timeout, TestProcess process)
{
    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly WorldHeartbeat _heartbeat = new();
    private readonly Lock _gate = new();
    private WorldCase? _running;
    private long _lastBeats;
    private long _idlePolls;
    private bool _hasTripped;

    /// <summary>Starts the thread. Only <paramref name="work"/> may call <see cref="Execute"/>.</summary>
    public async Task<T> StartAsync<T>(Func<T> work)
    {
        var completion = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        var thread = new Thread(() =>
        {
            try
            {
                completion.TrySetResult(work());
            }
            catch (Exception exception)
            {
                completion.TrySetException(exception);
            }
        })
        {
            // A busy loop cannot be stopped, so the thread must not keep the process alive.
            IsBackground = true,
            Name = "DynamoKv simulation",
        };

        using var timer = process.Time.CreateTimer(
            _ =>
            {
                if (Poll() is { } blocked && completion.TrySetException(DescribeBlock(blocked)))
                {
                    thread.Interrupt();
                }
            },
            null,
            PollInterval,
            PollInterval);
        thread.Start();
        return await completion.Task.ConfigureAwait(false);
    }

    public WorldRunResult Execute(WorldCase worldCase)
    {
        SetRunning(worldCase);
        var result = WorldRunner.Execute(worldCase, test, _heartbeat);
        SetRunning(null);
        return result;
    }

    private void SetRunning(WorldCase? worldCase)
    {
        lock (_gate)
        {
            (_running, _idlePolls) = (worldCase, 0);
            if (_hasTripped)
            {
                throw new OperationCanceledException("The test was already reported as blocked.");
            }
        }
    }

    /// <summary>Returns the current case if it has been blocked for too long.</summary>
    private WorldCase? Poll()
    {
        lock (_gate)
        {
            var beats = _heartbeat.Beats;
            _idlePolls = _running is null || beats != _lastBeats || process.IsDebugging() ? 0 : _idlePolls + 1;
            _lastBeats = beats;
            _hasTripped |= _idlePolls >= timeout / PollInterval;
            return _hasTripped ? _running : null;
        }
    }

    private SimulationMisuseException DescribeBlock(WorldCase worldCase) => new(string.Create(
        CultureInfo.InvariantCulture,
        $"The test blocked the simulator for {timeout.TotalSeconds:0} s of real time. Simulated time advances only "
        + $"while the test awaits, so .Result, .Wait() and a loop without an await never finish. Use await instead. "
        + $"If the test needs this long to compute, increase SimulateOptions.BlockTimeout.\n\n"
        + $"To see where it blocks, pause this in a debugger:\n  {WorldCaseText.FormatStatement(worldCase)}"));
}
