using DynamoKv.Engine.Simulation.Runtime.DotNetClients;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>
/// The parts of a response that a named client uses. A real node's HTTP response has all of them, except the context of
/// a rejected write.
/// </summary>
internal readonly record struct ClientReply(OperationId Operation, NodeId Coordinator, ClientOutcome Outcome)
{
    public CausalContext? Context { get; init; }

    /// <summary>The versions that a successful read returned. Default for any other response.</summary>
    public ImmutableArray<Sibling> Siblings { get; init; }

    /// <summary>The dot of the new version, or null unless a write succeeded.</summary>
    public Dot? Written { get; init; }

    /// <summary>True if the node refused the request or was overloaded.</summary>
    public bool IsRejection { get; init; }

    /// <summary>The .NET client's error, or null if it has none or the clients do not use its rules.</summary>
    public AttemptFailure? Failure { get; init; }

    public bool IsRead => !Siblings.IsDefault;

    /// <summary>Extracts the reply from a node's response.</summary>
    /// <param name="needsWriteContext">False to skip computing the context of a response to a write.</param>
    public static ClientReply From(ClientResponse response, bool needsWriteContext) =>
        new(response.Operation, response.Coordinator, ClientOutcomeClassifier.Classify(response))
        {
            Context = needsWriteContext || response is ClientResponse.Read ? response.GetLoggedContext() : null,
            Siblings = response is ClientResponse.Read read ? read.Versions.Siblings : default,
            Written = (response as ClientResponse.Stored)?.Dot,
            IsRejection = response is ClientResponse.Refused or ClientResponse.Overloaded,
        };
}
