using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Runtime;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.Http.Features;

namespace DynamoKv.Web.Api.TestClusters;

/// <summary>
/// Serves a test cluster under an address of its own, by rewriting /test/{run}/api/v1/... to /api/v1/runs/{run}/...
/// A user's address has /as/{name} after the run.
/// It must precede every guard, so that the guards see the route that the request will take.
/// </summary>
/// <remarks>
/// The rewrite starts from the raw target. The server has already removed dot segments from the path, which can move a
/// key such as "../x" out of the prefix.
/// </remarks>
internal sealed class TestClusterMiddleware(RequestDelegate next, IRunRegistry runs, TimeProvider time)
{
    private const string Prefix = "/test/";
    private const string ApiRoot = "/api/v1";
    private const string DataPrefix = ApiRoot + "/data/";
    private const string UserPrefix = "/as/";

    /// <summary>Returns the path under which a test cluster serves the API, without a final slash.</summary>
    public static string GetBasePath(string run) => Prefix + run;

    /// <summary>Returns the user that the request's address names, or <see cref="TestCluster.UnnamedUser"/>.</summary>
    public static string GetUser(HttpContext context) => context.Features.Get<User>()?.Name ?? TestCluster.UnnamedUser;

    public Task InvokeAsync(HttpContext context)
    {
        var request = context.Features.GetRequiredFeature<IHttpRequestFeature>();
        if (request.RawTarget.StartsWith("/api/", StringComparison.Ordinal)
            || KeyPathMiddleware.GetRawPath(context) is not { } path
            || !path.StartsWith(Prefix, StringComparison.Ordinal))
        {
            return next(context);
        }

        var (run, rest) = SplitSegment(path[Prefix.Length..]);
        if (runs.Find(run) is not { IsTestCluster: true })
        {
            // A client would take 404 to mean that the key has no value.
            return WriteErrorAsync(context, StatusCodes.Status410Gone,
                $"There is no test cluster '{InputExcerpt.Truncate(run)}'. It may have been closed. Create one with "
                + "POST /api/v1/runs?preset=test, and use the base_url from the response.");
        }

        if (rest.StartsWith(UserPrefix, StringComparison.Ordinal))
        {
            (var escaped, rest) = SplitSegment(rest[UserPrefix.Length..]);
            var user = Uri.UnescapeDataString(escaped);
            if (!WorldNames.IsClientName(user) || user == TestCluster.UnnamedUser)
            {
                return WriteErrorAsync(context, StatusCodes.Status400BadRequest,
                    $"The user name '{InputExcerpt.Truncate(escaped)}' is invalid. After {UserPrefix}, put 1 to "
                    + $"{WorldNames.MaxClientNameLength} printable characters, such as 'ann'. The name "
                    + $"'{TestCluster.UnnamedUser}' is reserved for requests without a user.");
            }

            context.Features.Set(new User(user));
        }

        // A probe starts in real time, so it must use up no fault or turn, and stay out of the story.
        if (HttpMethods.IsGet(request.Method)
            && rest.StartsWith(DataPrefix + TestCluster.ProbeKeyPrefix, StringComparison.Ordinal))
        {
            var missing = ProblemResults.CreateDetails(StatusCodes.Status404NotFound, "Key not found", time);
            return ProblemResults.Create(missing with { Key = rest[DataPrefix.Length..] }).ExecuteAsync(context);
        }

        if (Rewrite(run, rest) is not { } rewritten)
        {
            return WriteErrorAsync(context, StatusCodes.Status400BadRequest,
                $"A test cluster serves only {ApiRoot}/..., /gossip/... and /health/..., with one slash after its "
                + "base_url or after base_url/as/{name}.");
        }

        request.RawTarget = rewritten + request.QueryString;
        context.Request.Path = PathString.FromUriComponent(rewritten);
        return next(context);
    }

    private static (string Segment, string Remainder) SplitSegment(string path) =>
        path.IndexOf('/') is >= 0 and var end ? (path[..end], path[end..]) : (path, "");

    private static string? Rewrite(string run, string rest) => rest switch
    {
        _ when rest.StartsWith($"{ApiRoot}/", StringComparison.Ordinal) =>
            $"{ApiRoot}/runs/{run}{rest[ApiRoot.Length..]}",
        _ when rest.StartsWith("/gossip/", StringComparison.Ordinal) => $"{ApiRoot}/runs/{run}{rest}",
        "/health/live" or "/health/ready" => rest,
        _ => null,
    };

    private Task WriteErrorAsync(HttpContext context, int status, string message) =>
        ProblemResults.Create(status, message, time).ExecuteAsync(context);

    private sealed record User(string Name);
}
