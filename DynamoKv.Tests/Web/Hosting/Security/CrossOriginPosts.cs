using System.Net;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>Sends a foreign page's POST to every route of a server that accepts the method.</summary>
internal static class CrossOriginPosts
{
    /// <summary>Returns the paths of all those routes, and of the ones that did not refuse the request.</summary>
    public static async Task<(string[] All, string[] Admitted)> SendToEveryRouteAsync(
        IServiceProvider server, HttpClient client, string origin)
    {
        string[] paths =
        [
            .. server.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
                .Where(route => route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("POST") != false)
                .Select(route => "/" + string.Join('/', route.RoutePattern.PathSegments.Select(FillIn))).Distinct(),
        ];
        List<string> admitted = [];
        foreach (var path in paths)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = new StringContent("theirs") };
            request.Headers.Add("Origin", origin);
            using var response = await client.SendAsync(request);
            var text = await response.Content.ReadAsStringAsync();
            if (response.StatusCode != HttpStatusCode.Forbidden
                || !text.Contains("DynamoKv:Security:AllowedOrigins", StringComparison.Ordinal))
            {
                admitted.Add(path);
            }
        }

        return (paths, [.. admitted.Order(StringComparer.Ordinal)]);
    }

    private static string FillIn(RoutePatternPathSegment segment) =>
        string.Concat(segment.Parts.Select(part => part is RoutePatternLiteralPart literal ? literal.Content : "main"));
}
