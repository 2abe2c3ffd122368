using DynamoKv.Engine.Simulation.Runtime.DotNetClients;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>How an HTTP request to a node ended.</summary>
/// <param name="Response">The response, or null if the node did not accept the request or the connection broke.</param>
/// <param name="MayHaveArrived">False if the node certainly did not accept the request.</param>
internal sealed record SendResult(ObservedResponse? Response, bool MayHaveArrived = true)
{
    public static SendResult NotAccepted { get; } = new(null, MayHaveArrived: false);

    public static SendResult ConnectionBroken { get; } = new(Response: null);

    /// <summary>The client library's error for a response or for a request that was not accepted, or null.</summary>
    public AttemptFailure? Failure { get; init; }
}
