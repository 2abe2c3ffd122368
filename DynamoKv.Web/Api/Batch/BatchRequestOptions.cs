using DynamoKv.Web.Api.Data;

namespace DynamoKv.Web.Api.Batch;

/// <summary>The quorums and the timeout that a batch's query string sets for all of its lines.</summary>
internal sealed record BatchRequestOptions(RequestOptions Reads, RequestOptions Writes)
{
    public static BatchRequestOptions Parse(ApiRequestContext call) =>
        new(ShareDefault(DataEndpoints.ParseReadOptions(call)), ShareDefault(DataEndpoints.ParseWriteOptions(call)));

    // The node compares each put's options with the default, which is fastest for the same instance.
    private static RequestOptions ShareDefault(RequestOptions options) =>
        options == RequestOptions.None ? RequestOptions.None : options;
}
