using System.Buffers;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// Handles simple puts and gets before routing, because routing costs more than such a request (docs/adr/0036). All
/// other requests go through the normal pipeline. Both paths use the same handlers and return the same responses.
/// </summary>
internal sealed class DataFastPath(RequestDelegate next, IRunRegistry runs, AccessTokens tokens, TimeProvider time)
{
    private const string DataPathPrefix = "/api/v1/data/";
    private static readonly SearchValues<char> UnescapedKeyCharacters =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.~:");

    public Task InvokeAsync(HttpContext context)
    {
        var request = context.Request;
        if (request.QueryString.HasValue)
        {
            return next(context);
        }

        return request.Method switch
        {
            "GET" when TryGetUnescapedKey(context) is { } key && IsAuthorized(context, AccessScope.Read) => GetAsync(context, key),
            "PUT" when IsUnconditional(request.Headers) && TryGetUnescapedKey(context) is { } key && IsAuthorized(context, AccessScope.Write) => PutAsync(context, key),
            _ => next(context),
        };
    }

    private async Task GetAsync(HttpContext context, Key key)
    {
        if (TryCreateRequestContext(context, key) is not { } call)
        {
            await next(context);
            return;
        }

        var result = await DataEndpoints.ReadAsync(call, Engine.Protocol.RequestOptions.None, isRaw: false);
        await result.ExecuteAsync(context);
    }

    private async Task PutAsync(HttpContext context, Key key)
    {
        if (TryCreateRequestContext(context, key) is not { } call)
        {
            await next(context);
            return;
        }

        var result = await DataEndpoints.PutAsync(call);
        await result.ExecuteAsync(context);
    }

    private static bool IsUnconditional(IHeaderDictionary headers) =>
        headers.IfNoneMatch.Count + headers.IfMatch.Count + headers.IfUnmodifiedSince.Count == 0;

    private ApiRequestContext? TryCreateRequestContext(HttpContext context, Key key) =>
        runs.Find(RunRegistry.MainName) is { } session and not RestoringRun ? ApiRequestContext.CreateForMainRun(context, runs, time, session, key) : null;

    /// <summary>Returns the key in a data URL, or null if the URL is not a data URL or needs decoding.</summary>
    private static Key? TryGetUnescapedKey(HttpContext context)
    {
        var path = KeyPathMiddleware.GetRawPath(context);
        return path.StartsWith(DataPathPrefix, StringComparison.Ordinal)
            && !path.AsSpan(DataPathPrefix.Length).ContainsAnyExcept(UnescapedKeyCharacters)
            && Key.TryCreate(path[DataPathPrefix.Length..], out var key, out _)
            ? key
            : null;
    }

    /// <summary>Unauthorized requests go to the normal pipeline, which logs and rejects them.</summary>
    private bool IsAuthorized(HttpContext context, AccessScope scope) =>
        tokens.IsAuthenticationDisabled || (tokens.Authenticate(context.Request) is { } token && token.Scopes.HasFlag(scope));
}
