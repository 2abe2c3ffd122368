namespace DynamoKv.Client;

/// <summary>
/// Implemented by a simulator's synchronization context. In a simulation, the client stays on that context and takes
/// its actor IDs and clock from it, so that application code replays without a change.
/// </summary>
internal interface ISimulationContext
{
    static ISimulationContext? Current => SynchronizationContext.Current as ISimulationContext;

    /// <summary>
    /// The argument for ConfigureAwait. Resuming on any other context would deadlock a UI thread that blocks on a call.
    /// </summary>
    static bool IsActive => Current is not null;

    /// <summary><see cref="IsActive"/> in the form that can be combined with other options.</summary>
    static ConfigureAwaitOptions AwaitOptions =>
        IsActive ? ConfigureAwaitOptions.ContinueOnCapturedContext : ConfigureAwaitOptions.None;

    TimeProvider Time { get; }

    Random ActorRandom { get; }

    /// <summary>Lets a simulation report the outcome of the application's own call, such as "put".</summary>
    static Task<WriteResponse> Report(IDynamoKvClient client, string call, string key, Task<WriteResponse> outcome) =>
        Current?.ObserveAsync(client, call, key, outcome) ?? outcome;

    Task<WriteResponse> ObserveAsync(IDynamoKvClient client, string call, string key, Task<WriteResponse> outcome) =>
        outcome;
}
