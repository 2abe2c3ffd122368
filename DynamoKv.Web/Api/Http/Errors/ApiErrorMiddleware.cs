using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Riak;
using DynamoKv.Web.Sessions.Experiments;
using Microsoft.AspNetCore.Routing.Template;

namespace DynamoKv.Web.Api.Http.Errors;

/// <summary>Converts API exceptions and empty error responses, such as 404 and 405, to problem details.</summary>
internal sealed class ApiErrorMiddleware(RequestDelegate next, TimeProvider time, ILogger<ApiErrorMiddleware> log) : ErrorMiddlewareBase(log)
{
    private static readonly string[] ApiPathPrefixes = ["/api", "/ws", "/gossip", "/health", "/openapi", "/metrics"];

    /// <summary>Returns true for REST API and Riak paths, whose errors must not be rendered as HTML pages.</summary>
    public static bool IsApiOrRiakPath(PathString path) => IsApiPath(path) || RiakPathParser.IsRiakPath(path);

    public static bool IsApiPath(PathString path) => Array.Exists(ApiPathPrefixes, root => path.StartsWithSegments(root));

    public Task InvokeAsync(HttpContext context)
    {
        var path = context.Request.Path;
        if (path.Value is ['/', '/', ..] && IsApiPath(new PathString("/" + path.Value.TrimStart('/'))))
        {
            // A client would take 404 to mean that the key has no value.
            return WriteErrorAsync(context, StatusCodes.Status400BadRequest,
                "The path starts with more than one slash. Remove the slash at the end of the server's address.");
        }

        return IsApiPath(path) ? RunWithErrorHandlingAsync(context, ServeAsync) : next(context);
    }

    /// <inheritdoc/>
    protected override (int Status, string Words) GetStatusAndMessage(Exception exception) => MapException(exception);

    /// <inheritdoc/>
    protected override Task WriteErrorAsync(HttpContext context, int status, string message) =>
        ProblemResults.Create(status, message, time).ExecuteAsync(context);

    /// <inheritdoc/>
    protected override Task WriteExceptionAsync(HttpContext context, Exception exception, int status, string message)
    {
        // Other routes, such as imports, may have applied some writes before the exception.
        var isKeyWrite = UnappliedWrite.IsWrite(context.Request)
            && context.GetEndpoint()?.Metadata.GetMetadata<SupportsPreconditions>() is not null;
        var applied = isKeyWrite ? UnappliedWrite.GetField(exception) : null;
        return ProblemResults.Create(ProblemResults.CreateDetails(status, message, time) with { Applied = applied })
            .ExecuteAsync(context);
    }

    /// <summary>Returns true if the exception maps to a status other than 500 Internal Server Error.</summary>
    public static bool IsExpected(Exception exception) => MapException(exception).Status != StatusCodes.Status500InternalServerError;

    public static (int Status, string Error) MapException(Exception exception) => exception switch
    {
        ApiException known => (known.Status, known.Message),
        RunPausedException or RunReservedException or SimulationRequiredException or FaultRejectedException or RunReadOnlyException => (StatusCodes.Status409Conflict, exception.Message),
        RunLimitException or NodeDownException or NodeBusyException or RunStoppedException or RunRestoringException => (StatusCodes.Status503ServiceUnavailable, exception.Message),
        ExperimentRefusedException { IsRetryable: var isForNow } => (isForNow ? StatusCodes.Status503ServiceUnavailable : StatusCodes.Status400BadRequest, exception.Message),
        NodeUnresponsiveException or NodeStoppedException => (StatusCodes.Status504GatewayTimeout, exception.Message),
        DecoderFallbackException => (StatusCodes.Status400BadRequest,
            "The request body is not valid in the charset specified by its Content-Type header."),
        BadHttpRequestException bad => (bad.StatusCode, FormatBadRequestMessage(bad)),
        _ => (StatusCodes.Status500InternalServerError,
            "An internal server error occurred, and the outcome of the request is unknown. See the server log for details."),
    };

    private static string FormatBadRequestMessage(BadHttpRequestException bad) => bad.StatusCode == StatusCodes.Status413PayloadTooLarge
        ? RequestBody.TooLargeMessage
        : "The request could not be read: " + bad.Message;

    private async Task ServeAsync(HttpContext context)
    {
        await next(context);
        await AddMissingErrorBody(context);
    }

    private Task AddMissingErrorBody(HttpContext context)
    {
        var response = context.Response;
        if (response.HasStarted || response.StatusCode < 400 || response.ContentLength is not null || response.ContentType is not null)
        {
            return Task.CompletedTask;
        }

        if (response.StatusCode == StatusCodes.Status405MethodNotAllowed && !MatchesApiRoute(context))
        {
            // The fallback route for pages and files matches any path, which turns a 404 into a 405.
            response.StatusCode = StatusCodes.Status404NotFound;
            response.Headers.Remove("Allow");
        }

        var error = response.StatusCode switch
        {
            404 when IsDisabledFaultRoute(context) =>
                "Fault injection is disabled on this node. To enable it, start the node with --enable-chaos.",
            404 =>
                $"No route matches {context.Request.Path}. For a list of routes, see /openapi/v1.json or open /scalar "
                + "in a browser.",
            405 =>
                $"The {context.Request.Method} method is not allowed on this route. Allowed methods: {response.Headers.Allow}.",
            415 => "This route does not support the request's content type. Use application/json.",
            _ => "The request was rejected.",
        };
        return WriteErrorAsync(context, response.StatusCode, error);
    }

    private static bool IsDisabledFaultRoute(HttpContext context) =>
        context.Request.Path.StartsWithSegments("/api/v1/faults") && context.RequestServices.GetService<IFaultRegistry>() is null;

    private static bool MatchesApiRoute(HttpContext context) => context.RequestServices.GetRequiredService<EndpointDataSource>().Endpoints
        .OfType<RouteEndpoint>()
        .Select(route => "/" + route.RoutePattern.RawText?.TrimStart('/'))
        .Where(pattern => IsApiPath(pattern))
        .Any(pattern => new TemplateMatcher(TemplateParser.Parse(pattern), []).TryMatch(context.Request.Path, []));
}
