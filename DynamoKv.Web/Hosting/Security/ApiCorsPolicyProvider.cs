using System.Text.RegularExpressions;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Data;
using Microsoft.AspNetCore.Cors.Infrastructure;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Lets pages from the allowed origins call the routes that applications need, and no others.</summary>
/// <remarks>
/// The policy depends on the path instead of endpoint metadata, because <see cref="DataFastPath"/> and several guards
/// respond before routing, and a page must be able to read their responses too.
/// </remarks>
internal sealed partial class ApiCorsPolicyProvider(IReadOnlyList<string> origins) : ICorsPolicyProvider
{
    private static readonly TimeSpan PreflightLifetime = TimeSpan.FromMinutes(10);

    // Browsers expose Cache-Control, Content-Length, Content-Type and Last-Modified without being asked.
    private static readonly string[] ExposedHeaders =
    [
        DataEndpoints.ContextHeader, OperationDetails.Header, RunClock.SkippedHeader, HeaderNames.ETag,
        HeaderNames.RetryAfter, HeaderNames.WWWAuthenticate, HeaderNames.Allow, HeaderNames.AcceptEncoding,
        HeaderNames.ContentEncoding, HeaderNames.ContentDisposition, RoutingEndpoints.NodeHeader,
        RoutingEndpoints.VersionHeader, ShortResponses.AppliedHeader, ShortResponses.KeyHeader,
        ShortResponses.DotHeader, ShortResponses.WarningHeader, ShortResponses.TimestampHeader,
        ShortResponses.ExpiresAtHeader,
    ];

    private readonly CorsPolicy _data =
        CreatePolicy(origins, HttpMethods.Get, HttpMethods.Head, HttpMethods.Put, HttpMethods.Delete);

    private readonly CorsPolicy _batch = CreatePolicy(origins, HttpMethods.Post);
    private readonly CorsPolicy _readOnly = CreatePolicy(origins, HttpMethods.Get);

    /// <inheritdoc/>
    public Task<CorsPolicy?> GetPolicyAsync(HttpContext context, string? policyName) => Task.FromResult(
        GetRoute(context.Request.Path) switch
        {
            "data/" => _data,
            "data:batch" => _batch,
            "keys" or "status" or "ring" or "routing-table" => _readOnly,
            _ => null,
        });

    public static bool IsDataPath(PathString path) => GetRoute(path) is "data/" or "data:batch";

    private static string GetRoute(PathString path) => RouteRegex().Match(path.Value ?? "").Groups["route"].Value;

    // An access token is an ordinary request header. "Credentials" are cookies, which browsers add automatically.
    private static CorsPolicy CreatePolicy(IReadOnlyList<string> origins, params string[] methods) =>
        new CorsPolicyBuilder([.. origins])
            .WithMethods(methods)
            .AllowAnyHeader()
            .DisallowCredentials()
            .WithExposedHeaders(ExposedHeaders)
            .SetPreflightMaxAge(PreflightLifetime)
            .Build();

    // Matches the start of a key's path, or the whole path of a route without a key. A page must also be able to read
    // the error for extra slashes at the start.
    [GeneratedRegex(@"^/+api/v1(/runs/[^/]+)?/((?<route>data/)|(?<route>[^/]+)/?\z)")]
    private static partial Regex RouteRegex();
}
