namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>The faults that drop traffic between clients and nodes. The clients apply them. Thread-safe.</summary>
internal interface IClientCuts
{
    /// <summary>
    /// Returns the end of the cut that drops a request or a response at the given time, or null if no cut drops it. As
    /// in the simulator, a client that is still waiting when the cut ends gets a connection error.
    /// </summary>
    /// <param name="client">The client's name, or null for an unnamed client.</param>
    /// <param name="isResponse">True for the node's response, and false for the client's request.</param>
    Instant? FindCutEnd(string? client, NodeId node, bool isResponse, Instant at);
}
