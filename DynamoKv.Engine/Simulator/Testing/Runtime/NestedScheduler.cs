using DynamoKv.Client;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>A distinct synchronization context on the run's thread, such as that of one user's page.</summary>
/// <param name="afterCallback">Runs after each posted callback, outside this context.</param>
internal sealed class NestedScheduler(WorldScheduler root, Action afterCallback)
    : SynchronizationContext, ISimulationContext
{
    public bool IsRunningCallback { get; private set; }

    TimeProvider ISimulationContext.Time => root.Time;

    Random ISimulationContext.ActorRandom => root.ActorRandom;

    /// <summary>Returns false for escaped code, which must change nothing.</summary>
    public bool TryEnter() => root.TryEnter();

    Task<WriteResponse> ISimulationContext.ObserveAsync(
        IDynamoKvClient client, string call, string key, Task<WriteResponse> outcome) =>
        ((ISimulationContext)root).ObserveAsync(client, call, key, outcome);

    // The state is passed on unchanged, because the root uses it to locate an escape.
    public override void Post(SendOrPostCallback d, object? state) => root.Post(passed => Run(d, passed), state);

    public override void Send(SendOrPostCallback d, object? state) => root.Send(passed => Run(d, passed), state);

    public override SynchronizationContext CreateCopy() => this;

    private void Run(SendOrPostCallback callback, object? state)
    {
        var (outer, wasRunning) = (Current, IsRunningCallback);
        IsRunningCallback = true;
        SetSynchronizationContext(this);
        try
        {
            callback(state);
        }
        finally
        {
            SetSynchronizationContext(outer);
            IsRunningCallback = wasRunning;
        }

        afterCallback();
    }
}
