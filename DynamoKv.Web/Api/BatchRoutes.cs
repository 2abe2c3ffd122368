namespace DynamoKv.Web.Api;

/// <summary>POST of /data:batch.</summary>
internal static class BatchRoutes
{
    public static void Map(IEndpointRouteBuilder routes) =>
        routes.MapApi("POST", "/data:batch", call => new BatchStream(call), Parameters.Via)
            .DescribeLines<BatchAnswer>(
                "Many operations",
                "A line an operation, {\"op\": put, get or delete, \"key\", \"value\"?, \"context\"?, \"encoding\"?, \"content_type\"?, \"ttl_seconds\"?, \"if_match\"?, \"if_none_match\"?}; "
                + "a line an answer in the same order, each with its own status, while lines are still read. A bad line does not spoil the others. "
                + "A get takes the scope read, a put or a delete the scope write: a line that the token does not allow is answered 403. "
                + "Many batches at one real node take turns. "
                + "Up to 1,024 operations are under way at a time; those of one key are done one after the other. A line has at most 4 MiB, a batch any number of lines.",
                400, 404, 415)
            .WithMetadata(NeedsNoPicture.Instance, new AcceptedBody(
                true, ExportRoutes.ContentType, ("op", QueryKind.Text), ("key", QueryKind.Text), ("value", QueryKind.Text), ("context", QueryKind.Text),
                ("encoding", QueryKind.Text), ("content_type", QueryKind.Text), ("ttl_seconds", QueryKind.Number),
                ("if_match", QueryKind.Text), ("if_none_match", QueryKind.Text)))
            .RequiresAny(AccessScope.Read | AccessScope.Write);
}
