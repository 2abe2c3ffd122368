namespace DynamoKv.Engine.Testing;

/// <summary>
/// The exception that is thrown when a test fails in the simulator, and fails in the same way when it is replayed. The
/// inner exception is the one that the test threw.
/// </summary>
public sealed class SimulationFailedException : Exception
{
    internal SimulationFailedException(string message, Exception innerException)
        : base(message, innerException)
    {
    }

    /// <summary>The number of the first run that failed, starting at 1.</summary>
    public int Run { get; internal init; }

    /// <summary>The requests, faults and notes of the shrunk run, as numbered lines.</summary>
    public string Story { get; internal init; } = "";

    /// <summary>The number of generated faults in the shrunk run, not counting those that the test injects.</summary>
    public int FaultCount { get; internal init; }

    /// <summary>The text that <see cref="Simulate.ReplayAsync"/> needs to repeat the shrunk run.</summary>
    public string Case { get; internal init; } = "";

    /// <summary>The full path of the replay page, or null if the page could not be written.</summary>
    public string? ReplayPath { get; internal init; }
}
