// The client interface for reads and writes, shared by simulations and real nodes.
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Sends reads and writes to a simulated cluster, or directly to this process's node. Thread-safe.</summary>
public interface IDataClient : IRingProvider
{
    /// <summary>The observer that records response metrics, or null if metrics are disabled.</summary>
    IOperationObserver? OperationObserver => null;

    /// <summary>Sends a client request. The cluster chooses the entry node and assigns the operation ID.</summary>
    Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation);

    /// <summary>
    /// Returns a client for the consecutive steps of one HTTP request, such as a conditional write. Once the first
    /// step has started, small steps do not wait for capacity, so the request is not refused halfway.
    /// </summary>
    /// <param name="timeout">The first step's longest wait for capacity, or null for its own timeout.</param>
    IDataClient ForSteps(TimeSpan? timeout) => this;
}

/// <summary>A client that sends every request to the same entry node.</summary>
internal sealed class SingleNodeClient(IClusterClient cluster, NodeId node) : IDataClient
{
    public HashRing Ring => cluster.Ring;

    public IOperationObserver? OperationObserver => cluster.OperationObserver;

    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        cluster.SubmitAsync(node, request, cancellation);
}
