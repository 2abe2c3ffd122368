using DynamoKv.Client;
using DynamoKv.Client.Transport;

namespace DynamoKv.Engine.Simulation.Runtime.DotNetClients;

/// <summary>A failed attempt, as the .NET client's transport reports it.</summary>
/// <param name="IsUnknown">True for a write that may have been applied.</param>
internal sealed record AttemptFailure(DynamoKvException Error, bool IsUnknown = false)
{
    /// <summary>Stands for every node, because only error messages use an address, and runs show none.</summary>
    public static Uri Address { get; } = new("http://node.invalid");

    public static AttemptFailure ConnectionRefused { get; } = new(SimulatedResponses.Unreachable(Address));

    /// <summary>The response of a node that has no capacity for another request.</summary>
    public static AttemptFailure QueueFull { get; } = From(NodeResults.MatchLine(
        Address, new() { Status = 503, Error = "The node is overloaded." }, new BatchOperation.Get("key"))!)!;

    /// <summary>Returns null if the client takes the response as a result, such as a failed condition.</summary>
    public static AttemptFailure? From(ClientRequest request, ClientResponse response) =>
        From(SimulatedResponses.ToResult(Address, ToOperation(request), response, isInBatch: false));

    /// <summary>Describes an attempt that timed out or lost its connection.</summary>
    public static AttemptFailure FromLoss(ClientRequest request, ClientLoss reason)
    {
        var error = reason == ClientLoss.WaitedTooLong
            ? new DynamoKvException(DynamoKvError.Timeout, "The node did not respond in time.")
            : SimulatedResponses.ConnectionLost(Address);
        return From(NodeResults.Fail(ToOperation(request), error, isCertain: false))!;
    }

    private static AttemptFailure? From(BatchResult result) => result switch
    {
        { Error: { } error } => new(error),
        { Write.Cause: { } cause } => new(cause, IsUnknown: true),
        _ => null,
    };

    private static BatchOperation ToOperation(ClientRequest request) => request switch
    {
        ClientRequest.Get => new BatchOperation.Get(request.Key.Text),
        ClientRequest.Delete => new BatchOperation.Delete(KeyContext.Blind(request.Key.Text)),
        _ => new BatchOperation.Put(KeyContext.Blind(request.Key.Text), BinaryData.Empty),
    };
}
