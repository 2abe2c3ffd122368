using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.Data;

/// <summary>A data client that records which conditional write each request belongs to.</summary>
internal interface IConditionalWriteClient
{
    /// <summary>Sends <see cref="ConditionalWriteSteps.Next"/>.</summary>
    Task<ClientResponse> SubmitNextAsync(ConditionalWriteSteps steps, CancellationToken cancellation);
}
