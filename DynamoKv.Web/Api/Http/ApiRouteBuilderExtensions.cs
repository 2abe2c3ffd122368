using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Api.Http;

/// <summary>Extension methods that map API routes and describe them for OpenAPI.</summary>
internal static class ApiRouteBuilderExtensions
{
    /// <summary>Maps a route that rejects undeclared query parameters.</summary>
    public static RouteHandlerBuilder MapApi(
        this IEndpointRouteBuilder routes, string method, string pattern, Func<ApiRequestContext, Task<IResult>> handler, params QueryParameter[] parameters)
    {
        // For any other delegate type, ASP.NET Core would compile a wrapper per route at startup.
        RequestDelegate serve = async http =>
        {
            var result = await handler(await ApiRequestContext.CreateAsync(http));
            await result.ExecuteAsync(http);
        };

        // The cast selects the overload whose routes appear in the OpenAPI document.
        return routes.MapMethods(pattern, [method], (Delegate)serve)
            .WithMetadata(new AllowedQueryParameters(parameters)).WithDefaultPolicy(method);
    }

    public static RouteHandlerBuilder MapApi(
        this IEndpointRouteBuilder routes, string method, string pattern, Func<ApiRequestContext, IResult> handler, params QueryParameter[] parameters) =>
        routes.MapApi(method, pattern, call => Task.FromResult(handler(call)), parameters);

    /// <summary>
    /// Adds OpenAPI metadata for a route's 200 JSON response and its error statuses. The operation ID becomes a method
    /// name in generated clients, so it must not change after a release.
    /// </summary>
    public static RouteHandlerBuilder Describe<TResponse>(
        this RouteHandlerBuilder route, ApiTag tag, string operationId, string summary, string description,
        params int[] errorStatuses) =>
        route.Describe(tag, operationId, summary, description, errorStatuses)
            .ProducesResponse<TResponse>(StatusCodes.Status200OK, "application/json");

    public static RouteHandlerBuilder DescribeNdjson<TLine>(
        this RouteHandlerBuilder route, ApiTag tag, string operationId, string summary, string description,
        params int[] errorStatuses) =>
        route.Describe(tag, operationId, summary, description, errorStatuses)
            .ProducesResponse<TLine>(StatusCodes.Status200OK, ImportExportEndpoints.NdjsonContentType);

    public static RouteHandlerBuilder DescribeCreated<TResponse>(
        this RouteHandlerBuilder route, ApiTag tag, string operationId, string summary, string description,
        params int[] errorStatuses) =>
        route.Describe(tag, operationId, summary, description, errorStatuses)
            .ProducesResponse<TResponse>(StatusCodes.Status201Created, "application/json");

    public static RouteHandlerBuilder ProducesResponse<TResponse>(this RouteHandlerBuilder route, int status, string contentType) =>
        route.Produces<TResponse>(status, contentType);

    private static RouteHandlerBuilder Describe(
        this RouteHandlerBuilder route, ApiTag tag, string operationId, string summary, string description,
        int[] errorStatuses)
    {
        route.WithMetadata(new ApiOperationName(tag, operationId)).WithSummary(summary).WithDescription(description);
        foreach (var status in errorStatuses)
        {
            route.Produces<ProblemAnswer>(status, ProblemResults.ContentType);
        }

        return route;
    }
}
