namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>Carries the requests of a <see cref="RealClientHost"/> to the nodes. No method blocks.</summary>
internal interface IRequestSender
{
    /// <summary>Sends a request to its entry node. Each request has exactly one <see cref="SendResult"/>.</summary>
    void Send(ClientRequest request);

    /// <summary>Reports that the client has stopped waiting, so that the sender may close the connection.</summary>
    void Abandon(OperationId operation);
}
