namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>Selects the failed attempts that clients retry.</summary>
internal enum RetryPolicyKind
{
    /// <summary>Every attempt that got no response, even a write that may have been applied.</summary>
    Timeouts,

    /// <summary>What the .NET client retries: reads, and writes that were certainly not applied.</summary>
    DotNetClient,
}
