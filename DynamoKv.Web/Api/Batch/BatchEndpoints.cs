using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.OpenApi;

namespace DynamoKv.Web.Api.Batch;

/// <summary>Maps POST /data:batch.</summary>
internal static class BatchEndpoints
{
    public static void Map(IEndpointRouteBuilder routes) =>
        routes.MapApi(
            "POST", "/data:batch", call => new BatchStreamResult(call, new(call.Http)), ApiQueryParameters.ViaNode,
            ApiQueryParameters.ReadQuorum, ApiQueryParameters.PrimaryReadQuorum, ApiQueryParameters.WriteQuorum,
            ApiQueryParameters.PrimaryWriteQuorum, ApiQueryParameters.Sloppy, ApiQueryParameters.Timeout)
            .DescribeNdjson<BatchAnswer>(ApiTag.Data, "runBatch", "Run a batch of operations",
                "Send one JSON object per line, with \"op\" (put, get or delete) and \"key\". Depending on the "
                + "operation, a line can also contain \"value\", \"context\", \"encoding\", \"content_type\", "
                + "\"ttl_seconds\", \"if_match\" and \"if_none_match\". The server streams one response line per "
                + "operation, in request order, each with its own status. An invalid line does not affect the others. "
                + "A batch is not atomic: each line succeeds or fails alone, lines with different keys take effect in "
                + "any order, and other clients can read or write between them. "
                + "A get requires the read scope, and a put or delete requires the write scope. A line that the "
                + "access token does not permit gets status 403, or 401 after the token has been revoked. If several "
                + "batches are sent to the same real node at once, the node alternates between them. "
                + "Up to 1,024 operations are in flight at a time, and "
                + "operations on the same key run in order. A line can be up to 4 MiB long, and a batch can have any "
                + "number of lines. The quorums and the timeout apply to each operation.",
                400, 404, 415)
            .WithMetadata(SkipsSnapshotRefresh.Instance, RequestBodyMetadata.Ndjson(
                ("op", ApiValueKind.Text), ("key", ApiValueKind.Text), ("value", ApiValueKind.Text),
                ("context", ApiValueKind.Text),
                ("encoding", ApiValueKind.Text), ("content_type", ApiValueKind.Text), ("ttl_seconds", ApiValueKind.Number),
                ("if_match", ApiValueKind.Text), ("if_none_match", ApiValueKind.Text))
                .WithRequiredFields("op", "key"))
            .RequireAuthorization(AccessPolicies.ReadOrWrite);
}
