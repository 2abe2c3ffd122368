namespace DynamoKv.Engine.Hosting;

/// <summary>Receives a real node's metrics, mostly on its event loop. Methods must not block or throw.</summary>
internal interface IHostObserver
{
    /// <summary>Called when a client request has been answered.</summary>
    /// <param name="latency">The time from the request's arrival to its response, including the commit.</param>
    void Answered(OperationKind kind, ClientResponse response, TimeSpan latency);

    /// <summary>Called when a batch has been committed.</summary>
    /// <param name="waited">How long the first input was queued, or zero if no input came from the queue.</param>
    void Committed(int inputs, TimeSpan took, TimeSpan waited);

    /// <summary>Called on a thread pool thread when delivery of a batch's responses starts.</summary>
    /// <param name="waited">The time that the responses waited for the thread.</param>
    void HandedOver(TimeSpan waited);
}
