using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Makes the calls of a program under test on a run's <see cref="TestCluster"/>, and publishes their effects. Each call
/// holds the run's lock until it is complete, so concurrent calls take turns. Thread-safe.
/// </summary>
internal sealed class TestClusterSession(SimulationState state, SimulationDriver driver, WorldCase worldCase)
{
    private readonly TestCluster _cluster = new(state.Run, worldCase);

    /// <summary>The simulated time that remains before the run ends.</summary>
    public TimeSpan RemainingTime => state.ReadUnderLock(() => state.Runner.End - state.Run.Now);

    /// <inheritdoc cref="TestCluster.Send"/>
    public ClientResponse? Send(NodeId? via, ClientRequest request) => Simulate(() =>
    {
        state.ThrowIfPaused();
        return _cluster.Send(via, request);
    });

    public void LoseNextWriteResponse() => driver.Update(_cluster.LoseNextWriteResponse);

    /// <inheritdoc cref="TestCluster.TakeRejectedWriteLoss"/>
    public bool TakeRejectedWriteLoss()
    {
        var isLost = false;
        driver.UpdateIfOpen(() => isLost = _cluster.TakeRejectedWriteLoss());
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
    public string? Settle() => Simulate(_cluster.Settle);

    /// <inheritdoc cref="TestCluster.EndSetup"/>
    public string? EndSetup() => Simulate(() => _cluster.HasEndedSetup
        ? "The setup has already ended. Send start_faults only once, after the program has prepared its data."
        : _cluster.EndSetup());

    /// <inheritdoc cref="TestCluster.GetResult"/>
    public WorldRunResult GetResult(Exception? failure) => state.ReadUnderLock(() => _cluster.GetResult(failure));

    /// <exception cref="RunStoppedException">The run has stopped, before or during the call.</exception>
    private T Simulate<T>(Func<T> call)
    {
        T result = default!;
        driver.Update(() => result = call());
        lock (state.Gate)
        {
            state.ThrowIfStopped();
        }

        return result;
    }
}
