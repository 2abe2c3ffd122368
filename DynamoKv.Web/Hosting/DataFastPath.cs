using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// Handles valid, authorized gets, puts and deletes of the main run's keys before routing, because routing costs more
/// than such a request (docs/adr/0036). Both paths use the same parsers and handlers, and return the same responses.
/// </summary>
internal sealed class DataFastPath(RequestDelegate next, IRunRegistry runs, AccessTokens tokens, TimeProvider time)
{
    // The error middleware reads this metadata to decide whether a failed write is safe to repeat.
    private static readonly Endpoint KeyEndpoint =
        new(requestDelegate: null, new EndpointMetadataCollection(SupportsPreconditions.Instance), nameof(DataFastPath));

    public Task InvokeAsync(HttpContext context)
    {
        if (DataEndpoints.FindRoute(context.Request.Method) is not { } route
            || KeyPathMiddleware.FindMainRunKey(context) is not { } key
            || !AcceptsQuery(route, context.Request)
            || !IsAuthorized(route, context.Request)
            || runs.Find(RunRegistry.MainName) is not ({ } session and not RestoringRun))
        {
            return next(context);
        }

        context.SetEndpoint(KeyEndpoint);
        return ServeAsync(route, ApiRequestContext.CreateForMainRun(context, runs, time, session, key));
    }

    private static async Task ServeAsync(KeyRoute route, ApiRequestContext call)
    {
        var result = await route.HandleAsync(call);
        await result.ExecuteAsync(call.Http);
    }

    /// <summary>A request with "via" needs a current snapshot of the cluster, which the routed path loads.</summary>
    private static bool AcceptsQuery(KeyRoute route, HttpRequest request) => !request.QueryString.HasValue
        || (route.AllowedParameters.FindProblem(request.Query) is null
            && !request.Query.ContainsKey(ApiQueryParameters.ViaNode.Name));

    /// <summary>Unauthorized requests go to the normal pipeline, which logs and rejects them.</summary>
    private bool IsAuthorized(KeyRoute route, HttpRequest request) => tokens.IsAuthenticationDisabled
        || (tokens.Find(AccessTokens.GetBearerToken(request)) is { } token && token.Scopes.HasFlag(route.Scope));
}
