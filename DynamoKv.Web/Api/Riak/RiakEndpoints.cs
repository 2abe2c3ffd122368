using DynamoKv.Web.Api.Http.Authorization;
using Microsoft.AspNetCore.Authorization;

namespace DynamoKv.Web.Api.Riak;

/// <summary>
/// Maps the key/value routes of the Riak KV 2.x HTTP API. The route patterns contain the placeholders
/// that <see cref="RiakPathParser"/> substitutes.
/// </summary>
/// <remarks>
/// An object is the ordinary key <c>riak:type/bucket/key</c>. Its headers are version metadata instead of an envelope,
/// so native clients and exports see the plain value. Bucket properties are JSON under <c>riak-props:type/bucket</c>,
/// so they need no replication mechanism of their own. A smaller <c>n_val</c> limits the nodes that a request contacts,
/// but the cluster still keeps N copies, so placement and repair never depend on the bucket.
/// </remarks>
internal static class RiakEndpoints
{
    private static readonly string[] ReadMethods = ["GET", "HEAD"];
    private static readonly string[] AllMethods = ["GET", "HEAD", "POST", "PUT", "DELETE"];

    public static void MapRiak(this IEndpointRouteBuilder routes)
    {
        routes.MapMethods("/ping", ReadMethods, RiakServerEndpoints.PingAsync).AllowAnonymous();
        routes.MapMethods("/stats", ReadMethods, RiakServerEndpoints.GetStatsAsync).RequireAuthorization(AccessPolicies.Read);
        MapLegacyRoutes(routes);
        MapBucketRoutes(routes, "");
        MapBucketRoutes(routes, "/types/t");
        routes.Map(ReadMethods, "/types/t/props", RiakBucketEndpoints.ReadPropertiesAsync);
        routes.Map(["PUT"], "/types/t/props", RiakBucketEndpoints.SetPropertiesAsync, AccessPolicies.Admin);
        MapUnsupported(routes);
    }

    private static void MapLegacyRoutes(IEndpointRouteBuilder routes)
    {
        routes.Map(ReadMethods, "/riak", RiakBucketEndpoints.ListBucketsAsync);
        routes.Map(ReadMethods, "/riak/b", RiakBucketEndpoints.ReadLegacyBucketAsync);
        routes.Map(["PUT"], "/riak/b", RiakBucketEndpoints.SetPropertiesAsync, AccessPolicies.Admin);
        routes.Map(["POST"], "/riak/b", RiakObjectEndpoints.CreateAsync, AccessPolicies.Write);
        MapObject(routes, "/riak/b/k");
    }

    private static void MapBucketRoutes(IEndpointRouteBuilder routes, string prefix)
    {
        routes.Map(ReadMethods, prefix + "/buckets", RiakBucketEndpoints.ListBucketsAsync);
        routes.Map(ReadMethods, prefix + "/buckets/b/props", RiakBucketEndpoints.ReadPropertiesAsync);
        routes.Map(["PUT"], prefix + "/buckets/b/props", RiakBucketEndpoints.SetPropertiesAsync, AccessPolicies.Admin);
        routes.Map(["DELETE"], prefix + "/buckets/b/props", RiakBucketEndpoints.ResetPropertiesAsync,
            AccessPolicies.Admin);
        routes.Map(ReadMethods, prefix + "/buckets/b/keys", RiakBucketEndpoints.ListKeysAsync);
        routes.Map(["POST"], prefix + "/buckets/b/keys", RiakObjectEndpoints.CreateAsync, AccessPolicies.Write);
        MapObject(routes, prefix + "/buckets/b/keys/k");
        routes.Map(ReadMethods, prefix + "/buckets/b/keys/k/preflist", RiakBucketEndpoints.GetPreferenceListAsync);
        MapNotImplemented(routes, prefix + "/buckets/b/index", "Secondary index queries are");
        MapNotImplemented(routes, prefix + "/buckets/b/counters", "Counters are");
        MapNotImplemented(routes, prefix + "/buckets/b/datatypes", "Riak data types are");
    }

    private static void MapObject(IEndpointRouteBuilder routes, string pattern)
    {
        routes.Map(ReadMethods, pattern, RiakObjectEndpoints.ReadAsync);
        routes.Map(["PUT", "POST"], pattern, RiakObjectEndpoints.StoreAsync, AccessPolicies.Write);
        routes.Map(["DELETE"], pattern, RiakObjectEndpoints.DeleteAsync, AccessPolicies.Write);
    }

    private static void MapUnsupported(IEndpointRouteBuilder routes)
    {
        MapNotImplemented(routes, "/riak/b/k/walk", "Link walking is");
        MapNotImplemented(routes, "/buckets/b/keys/k/walk", "Link walking is");
        MapNotImplemented(routes, "/types/t/buckets/b/keys/k/walk", "Link walking is");
        MapNotImplemented(routes, "/mapred", "MapReduce is");
        foreach (var search in new[] { "/solr/{*rest}", "/search/query/{*rest}", "/search/index/{*rest}", "/search/schema/{*rest}" })
        {
            MapNotImplemented(routes, search, "Search is");
        }
    }

    private static void Map(
        this IEndpointRouteBuilder routes, string[] methods, string pattern, Func<RiakRequestContext, Task> handler,
        AuthorizationPolicy? policy = null) =>
        routes.MapMethods(pattern, methods, http => ServeAsync(RiakRequestContext.Create(http), handler))
            .RequireAuthorization(policy ?? AccessPolicies.Read);

    private static async Task ServeAsync(RiakRequestContext call, Func<RiakRequestContext, Task> handler)
    {
        RunClock.CatchUp(call.Http, call.Session);
        await RiakQueryValidator.ValidateAsync(call);
        await handler(call);
    }

    private static void MapNotImplemented(IEndpointRouteBuilder routes, string pattern, string feature) =>
        routes.MapMethods(pattern, AllMethods, Task (_) => throw RiakApiException.NotSupported(feature))
            .RequireAuthorization(AccessPolicies.Read);
}
