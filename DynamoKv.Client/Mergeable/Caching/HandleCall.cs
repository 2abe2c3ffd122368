namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>A read, change or flush that is waiting for its turn.</summary>
internal sealed class HandleCall<TState>
    where TState : class
{
    public bool IsRead { get; init; }

    public StateChange<TState>? Change { get; init; }

    public TimeSpan? TimeToLive { get; init; }

    /// <summary>For a removal, completes once the call has read the key or has failed. Otherwise null.</summary>
    public TaskCompletionSource? Observation { get; init; }

    /// <summary>The size of the change's element or value.</summary>
    public int Length { get; init; }

    /// <summary>The position of the call among the client's calls and deletes.</summary>
    public long Number { get; set; }

    /// <summary>What the client had observed when the call was canceled, or null if it was not canceled.</summary>
    public TState? ObservedAtCancellation { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public bool IsCanceled => ObservedAtCancellation is not null;

    /// <summary>True once the call has a result, after which cancellation has no effect.</summary>
    public bool IsFinished { get; set; }

    public WriteResponse? Response { get; set; }

    public TState? State { get; set; }

    public Exception? Error { get; set; }

    /// <summary>True if the change itself was refused, so that repeating it cannot help.</summary>
    public bool IsInvalid => Error is OverflowException or InvalidDataException
        or DynamoKvException { Error: DynamoKvError.InvalidRequest };

    public TaskCompletionSource Completion { get; } = CreateSignal();

    // A caller must not continue on the thread that serves the key, except in a simulation, which has only one thread.
    public static TaskCompletionSource CreateSignal() => new(
        ISimulationContext.IsActive ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Returns the changed state. A change that overflows has no effect, and gets an error.</summary>
    public TState ApplyTo(TState state, string actor)
    {
        try
        {
            return Change?.Invoke(state, actor, ObservedAtCancellation ?? state) ?? state;
        }
        catch (OverflowException error)
        {
            Error = error;
            return state;
        }
    }
}
