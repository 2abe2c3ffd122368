namespace DynamoKv.Engine.Testing;

/// <summary>What a <see cref="ClientFault"/> does to its request.</summary>
internal enum ClientFaultKind
{
    /// <summary>The connection breaks before the node receives the request.</summary>
    DropRequest,

    /// <summary>The node processes the request, and the connection breaks before the client has the response.</summary>
    LoseResponse,

    /// <summary>The request reaches the node late, even if the client has stopped waiting by then.</summary>
    DelayRequest,

    /// <summary>The response waits while other users take turns. Only a program with named users has it.</summary>
    DelayResponse,
}
