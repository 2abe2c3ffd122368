namespace DynamoKv.Engine.Testing;

/// <summary>
/// The exception that is thrown when the simulator cannot control a test: the code leaves the scheduler, blocks or
/// deadlocks, or fails in a way that does not replay. It says nothing about how the code handles faults.
/// </summary>
public sealed class SimulationMisuseException : Exception
{
    internal SimulationMisuseException(string message, Exception? innerException = null)
        : base(message, innerException)
    {
    }
}
