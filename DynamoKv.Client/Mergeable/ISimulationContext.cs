namespace DynamoKv.Client.Mergeable;

/// <summary>
/// Implemented by a simulator's synchronization context. A handle that is created in a simulation takes its default
/// actor ID and clock from here, so that application code replays without a change.
/// </summary>
internal interface ISimulationContext
{
    static ISimulationContext? Current => SynchronizationContext.Current as ISimulationContext;

    TimeProvider Time { get; }

    Random ActorRandom { get; }
}
