using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>With --class, keeps students from using the HTTP API to change runs or to read an open question's run.</summary>
internal sealed class ClassApiGuard(
    RequestDelegate next, ServerOptions options, ClassroomRegistry classrooms, IRunRegistry runs, TimeProvider time)
{
    private const string BearerPrefix = "Bearer ";

    public Task InvokeAsync(HttpContext context) => FindDenialReason(context.Request) is { } reason
        ? ProblemResults.Create(StatusCodes.Status403Forbidden, reason, time).ExecuteAsync(context)
        : next(context);

    /// <summary>Returns true if the request's bearer token is the teacher password.</summary>
    public static bool HasPassword(HttpRequest request, TeacherPassword password) =>
        request.Headers.Authorization.ToString() is var authorization
        && authorization.StartsWith(BearerPrefix, StringComparison.OrdinalIgnoreCase)
        && password.Matches(authorization[BearerPrefix.Length..]);

    // Reading a key is a request in the simulation, so it changes the run too.
    private static bool MayChangeRun(HttpRequest request, string[] segments) =>
        !(HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method))
        || (segments.Contains("runs", StringComparer.OrdinalIgnoreCase) && segments.Contains("data", StringComparer.OrdinalIgnoreCase));

    private string? FindDenialReason(HttpRequest request)
    {
        if (!ApiErrorMiddleware.IsApiOrRiakPath(request.Path) || HasPassword(request, options.TeacherPassword))
        {
            return null;
        }

        var segments = request.Path.Value!.Split('/');
        string[] names = [.. segments, .. request.Query.SelectMany(parameter => parameter.Value).OfType<string>()];
        return classrooms.All.Any(classroom => QuestionRun.IsNamedBy(classroom.State, names, runs))
                ? "This run contains the answer to an open question. Wait until the teacher closes voting."
            : options.Tokens.IsAuthenticationDisabled && MayChangeRun(request, segments)
                ? "During a class, the API is read-only. The teacher can send the teacher password as a bearer token."
            : null;
    }
}
