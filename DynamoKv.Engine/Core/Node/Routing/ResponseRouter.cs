using DynamoKv.Engine.Node.Coordination;

namespace DynamoKv.Engine.Node.Routing;

/// <summary>Delivers a response to the local client or to the node that forwarded the request.</summary>
internal sealed class ResponseRouter(NodeScope scope)
{
    public void Complete(CoordinatedOperation operation, ClientResponse response, Sibling? discarded = null) =>
        Complete(operation, operation.Entry, response, discarded);

    /// <summary>Completes a request that shares its operation with the requests of other entry nodes.</summary>
    public void Complete(
        CoordinatedOperation operation, NodeId entry, ClientResponse response, Sibling? discarded = null)
    {
        scope.Admission?.RecordCompletedOperation(operation, response);
        RecordQuorumFailure(response);
        if (scope.Outbox.IsTracing)
        {
            scope.Outbox.Trace(new TraceEvent.OperationSettled(response) { Discarded = discarded });
        }

        if (entry == scope.Self)
        {
            RespondToClient(response);
        }
        else
        {
            scope.Outbox.Send(entry, new Message.ForwardedResponse(response.Operation, response));
        }
    }

    public void RespondToClient(ClientResponse response)
    {
        if (scope.Outbox.IsTracing)
        {
            scope.Outbox.Trace(new TraceEvent.ClientAnswered(response));
        }

        scope.Outbox.Reply(response);
    }

    private void RecordQuorumFailure(ClientResponse response)
    {
        var missed = response switch
        {
            ClientResponse.QuorumMissed miss => miss.Kind,
            ClientResponse.TimedOut timedOut => timedOut.Kind,
            _ => (OperationKind?)null,
        };
        if (missed == OperationKind.Get)
        {
            scope.Counters.ReadQuorumsMissed++;
        }
        else if (missed is not null)
        {
            scope.Counters.WriteQuorumsMissed++;
        }
    }
}
