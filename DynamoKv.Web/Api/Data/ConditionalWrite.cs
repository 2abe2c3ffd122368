using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.Data;

/// <summary>Submits the requests of a conditional write to the cluster.</summary>
internal static class ConditionalWrite
{
    /// <summary>Writes if the preconditions hold. Otherwise, the failure is the message for a 412 response.</summary>
    public static async Task<(ClientResponse Response, string? Failure)> SubmitAsync(
        IDataClient client, ClientRequest write, Preconditions conditions, CancellationToken cancellation)
    {
        var steps = new ConditionalWriteSteps(write, conditions.ForWrites);
        var stepClient = client.ForSteps(timeout: null);
        while (steps.Next is { } next)
        {
            steps.Receive(stepClient is IConditionalWriteClient recorder
                ? await recorder.SubmitNextAsync(steps, cancellation)
                : await stepClient.SubmitAsync(next, cancellation));
        }

        if (steps.IsRejectedByRead)
        {
            client.OperationObserver?.RecordPreconditionFailure(write.Kind);
        }

        return (steps.Response!, steps.Failure);
    }
}
