namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>Selects the failed attempts that clients retry.</summary>
internal enum RetryPolicyKind
{
    /// <summary>Every attempt that got no response, even a write that may have been applied.</summary>
    Timeouts,

    /// <summary>The .NET client's own code chooses the nodes and decides what to retry.</summary>
    DotNetClient,
}
