// Checks that every route declares the scope that it requires.
using DynamoKv.Tests.Api;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Hosting.Security;

public sealed class RouteScopeTests(SharedServer server)
{
    /// <summary>Prefixes of the Blazor framework routes, which serve pages and so require a signed-in user.</summary>
    private static readonly string[] FrameworkRoutePrefixes = ["/_blazor", "/_framework", "/{**path:file}"];

    private RouteEndpoint[] Routes => [.. server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()];

    [Fact]
    public void Every_route_except_pages_and_framework_routes_declares_a_scope()
    {
        string[] undeclared =
        [
            .. Routes.Where(route => GetRequiredScope(route) is null && route.Metadata.GetMetadata<ComponentTypeMetadata>() is null)
                .Select(route => "/" + route.RoutePattern.RawText?.TrimStart('/'))
                .Where(path => path != ManualEndpoints.Route) // The manual consists of pages.
                .Where(path => !FrameworkRoutePrefixes.Any(prefix => path.StartsWith(prefix, StringComparison.Ordinal))),
        ];
        Assert.Empty(undeclared);
    }

    [Fact]
    public void No_mutating_route_allows_anonymous_or_read_only_access()
    {
        string[] open =
        [
            .. Routes.Where(route => route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Any(IsMutatingMethod) == true)
                .Where(route => GetRequiredScope(route) is AccessScope.None or AccessScope.Read)
                .Select(route => route.RoutePattern.RawText ?? "")
                .Where(path => path is not ("/sign-in" or "/sign-out") && !IsUnsupportedRiakRoute(path)),
        ];
        Assert.Empty(open);
    }

    [Slow]
    [Theory]
    [InlineData("/api/v1/data/{key}", "get", "read")]
    [InlineData("/api/v1/data/{key}", "put", "write")]
    [InlineData("/api/v1/runs", "post", "admin")]
    [InlineData("/api/v1/runs/{run}/faults", "post", "chaos")]
    [InlineData("/api/v1/data:batch", "post", "read|write")]
    public async Task OpenAPI_document_declares_the_bearer_scheme_and_required_scopes(string path, string method, string expected)
    {
        var document = await server.GetAsync("/openapi/v1.json");

        var scheme = document["components"].GetProperty("securitySchemes").GetProperty("token");
        Assert.Equal(("http", "bearer"), (scheme.GetProperty("type").GetString(), scheme.GetProperty("scheme").GetString()));
        var alternatives = document["paths"].GetProperty(path).GetProperty(method).GetProperty("security").EnumerateArray()
            .Select(one => string.Join(' ', one.GetProperty("token").EnumerateArray().Select(scope => scope.GetString())));
        Assert.Equal(expected, string.Join('|', alternatives));
    }

    [Slow]
    [Fact]
    public async Task Every_OpenAPI_operation_except_health_and_info_declares_a_scope()
    {
        var open = from path in (await server.GetAsync("/openapi/v1.json"))["paths"].EnumerateObject()
                   from operation in path.Value.EnumerateObject()
                   where operation.Value.GetProperty("security").GetArrayLength() == 0
                   select path.Name;

        Assert.Contains("/health/ready", open);
        Assert.All(open, path => Assert.True(path.StartsWith("/health/", StringComparison.Ordinal) || path.EndsWith("/info", StringComparison.Ordinal), path));
    }

    [Fact]
    public void Only_routes_used_by_browsers_accept_the_sign_in_cookie() =>
        Assert.All(
            Routes.Where(route => route.Metadata.OfType<AuthorizationPolicy>()
                    .Any(policy => policy.AuthenticationSchemes is not [AccessPolicies.TokenScheme]))
                .Select(route => route.RoutePattern.RawText!.TrimStart('/')),
            path => Assert.True(
                path is "ws" || path.EndsWith("/export/{format}", StringComparison.Ordinal)
                || path.StartsWith("openapi", StringComparison.Ordinal) || path.StartsWith("scalar", StringComparison.Ordinal), path));

    [Fact]
    public void Only_static_files_probes_and_the_sign_in_page_allow_anonymous_requests() => Assert.Equal(
        ["/api/v1/info", "/api/v1/runs/{run}/info", "/health/live", "/health/ready", "/lab", "/ping",
            "/sign-in", "/sign-out"],
        Routes.Where(route => GetRequiredScope(route) is AccessScope.None)
            .Where(route => route.Metadata.GetMetadata<StaticAssetDescriptor>() is null)
            .Select(route => route.RoutePattern.RawText!).Distinct().Order(StringComparer.Ordinal));

    // ASP.NET Core combines authorization policies, so a second policy would add to the first instead of replacing it.
    [Fact]
    public void No_route_has_more_than_one_authorization_policy() =>
        Assert.All(Routes, route => Assert.InRange(route.Metadata.OfType<AuthorizationPolicy>().Count(), 0, 1));

    private static AccessScope? GetRequiredScope(RouteEndpoint route) => route.Metadata.GetMetadata<IAllowAnonymous>() is null
        ? RequiredScope.GetDeclaredScopes(route.Metadata)
        : AccessScope.None;

    private static bool IsMutatingMethod(string method) => method is "PUT" or "POST" or "DELETE" or "PATCH";

    /// <summary>Returns true for the unsupported Riak routes, which respond with 501 to every method.</summary>
    private static bool IsUnsupportedRiakRoute(string path) => path.EndsWith("/walk", StringComparison.Ordinal) || path.StartsWith("/search", StringComparison.Ordinal)
        || path.StartsWith("/solr", StringComparison.Ordinal) || path.Split('/')[^1] is "mapred" or "index" or "counters" or "datatypes";
}
