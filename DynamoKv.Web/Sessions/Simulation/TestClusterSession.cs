using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Makes the calls of a program under test on a run's <see cref="TestCluster"/>, and publishes their effects. Each call
/// holds the run's lock until it is complete, so concurrent calls take turns. Thread-safe.
/// </summary>
internal sealed class TestClusterSession(
    SimulationState state, SimulationDriver driver, WorldCase worldCase, TimeProvider time)
{
    public const string OverlapAdvice = "The tests share one address, so run them one at a time: without "
        + "pytest-xdist, or with 'node --test --test-concurrency=1', 'jest --runInBand' or "
        + "'vitest --no-file-parallelism'.";

    private const int MaxRequestLength = 80;
    private const string LateRequestAdvice = "The likely cause is a request that the test does not await, or cleanup "
        + "that runs after end_test. Finish every request before its test ends.";

    private readonly TestCluster _cluster = new(state.Run, worldCase);
    private readonly UserTurns _turns = new(worldCase, time);
    private readonly ConnectionEndings _endings = new(worldCase.File.Seed);
    private volatile bool _hasTestEnded;
    private volatile string? _lateRequest;

    /// <summary>True if the program has sent start_faults twice, so that its later tests had no faults.</summary>
    public bool HasRepeatedStart { get; private set; }

    /// <summary>Says how to avoid a second start_faults.</summary>
    public string RepeatedStartAdvice => "Send start_faults once in each test, after it has prepared its data. "
        + (worldCase.Test is null
            ? "If the program has several tests, start each one with the action begin_test, and run them one at a time."
            : $"A subtest needs a cluster of its own. {OverlapAdvice}");

    /// <summary>The simulated time that remains before the run ends.</summary>
    public TimeSpan RemainingTime => state.ReadUnderLock(() => state.Runner.End - state.Run.Now);

    private string TestName => worldCase.Test is { } name ? $"the test '{name}'" : "its test";

    /// <inheritdoc cref="UserTurns.TakeAsync"/>
    public Task<UserTurns.Turn> TakeTurnAsync(string user, string request, CancellationToken cancellation)
    {
        if (_hasTestEnded)
        {
            var shown = WorldStory.Clean(request, MaxRequestLength);
            _lateRequest ??= $"The request '{shown}' arrived after {TestName} had ended.";
        }

        return _turns.TakeAsync(user, request, cancellation);
    }

    /// <summary>Delays the response of a turn if a fault requires it. Returns the turn in which to send it.</summary>
    public async Task<UserTurns.Turn> DelayResponseAsync(UserTurns.Turn used, CancellationToken cancellation)
    {
        if (state.ReadUnderLock(() => _cluster.TakeDelayedResponse(used.User)) is not { } key)
        {
            return used;
        }

        var turn = await _turns.DelayResponseAsync(used, cancellation);
        AddNote(
            WorldNoteKind.ClientFault, $"{used.User} receives the response about '{key}', which the network delayed.");
        return turn;
    }

    /// <inheritdoc cref="UserTurns.RecordGap"/>
    public void RecordGap(OrderGap gap) => _turns.RecordGap(gap);

    /// <inheritdoc cref="TestCluster.AddNote"/>
    public void AddNote(WorldNoteKind kind, string text) => driver.UpdateIfOpen(() => _cluster.AddNote(kind, text));

    /// <summary>Notes that the program has reported the end of the test, so that further requests are late.</summary>
    public void EndTest()
    {
        _hasTestEnded = true;
        _lateRequest ??= FindHeldRequest();
    }

    /// <inheritdoc cref="ConnectionEndings.TakeIsReset"/>
    public bool TakeIsReset(string user) => state.ReadUnderLock(() => _endings.TakeIsReset(user));

    /// <inheritdoc cref="TestCluster.Send"/>
    public ClientResponse? Send(string user, NodeId? via, ClientRequest request, ConditionalWriteSteps? steps = null) =>
        Simulate(() =>
        {
            state.ThrowIfPaused();
            return _cluster.Send(user, via, request, steps);
        });

    public void LoseNextWriteResponse(string user) => driver.Update(() => _cluster.LoseNextWriteResponse(user));

    /// <inheritdoc cref="TestCluster.TakeRejectedWriteLoss"/>
    public bool TakeRejectedWriteLoss(string user)
    {
        var isLost = false;
        driver.UpdateIfOpen(() => isLost = _cluster.TakeRejectedWriteLoss(user));
        return isLost;
    }

    /// <inheritdoc cref="TestCluster.Advance"/>
    public void Advance(TimeSpan duration) => Simulate(() =>
    {
        _cluster.Advance(duration);
        return duration;
    });

    /// <summary>Lets the time pass that a client should wait after an error, unless the run cannot advance.</summary>
    public void AdvanceAfterError(TimeSpan delay) => driver.UpdateIfOpen(() =>
    {
        if (state.CanAdvance)
        {
            _cluster.Advance(delay);
        }
    });

    /// <inheritdoc cref="TestCluster.Settle"/>
    public string? Settle() => Simulate(() =>
    {
        _turns.EndFaults();
        return _cluster.Settle();
    });

    /// <inheritdoc cref="TestCluster.EndSetup"/>
    public string? EndSetup() => Simulate(() =>
    {
        HasRepeatedStart |= _cluster.HasEndedSetup;
        var error = _cluster.HasEndedSetup
            ? $"The setup has already ended. {RepeatedStartAdvice}"
            : _cluster.EndSetup();
        if (error is null)
        {
            _turns.StartFaults();
        }

        return error;
    });

    /// <inheritdoc cref="TestCluster.GetResult"/>
    public WorldRunResult GetResult(Exception? failure) =>
        _turns.AddTo(state.ReadUnderLock(() => _cluster.GetResult(failure))) with
        {
            LateRequest = (_lateRequest ?? FindHeldRequest()) is { } late ? $"{late} {LateRequestAdvice}" : null,
        };

    private string? FindHeldRequest() => worldCase.Test is not null && _turns.HasHeldRequests
        ? $"A request was still waiting when {TestName} ended."
        : null;

    /// <exception cref="RunStoppedException">The run has stopped, before or during the call.</exception>
    private T Simulate<T>(Func<T> call)
    {
        T result = default!;
        try
        {
            driver.Update(() => result = call());
            lock (state.Gate)
            {
                state.ThrowIfStopped();
            }
        }
        catch (RunStoppedException) when (state.ReadUnderLock(() => state.IsClosed))
        {
            throw new RunStoppedException($"The request was still running when {TestName} ended. {LateRequestAdvice}");
        }

        return result;
    }
}
