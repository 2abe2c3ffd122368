using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Decides who sees private runs in the API. A request comes from no browser, so it owns no run.</summary>
internal sealed class ApiRunAccess(
    ServerOptions options, HostingMode hosting, ClassroomRegistry classrooms, IRunRegistry runs)
{
    public IRunRegistry GetRuns(HttpContext http) =>
        new PrivateRunFilter(runs, () => !classrooms.HidesPrivateRuns(hosting) || IsTeacher(http));

    // On a server with access tokens, the bearer token cannot be the teacher password.
    private bool IsTeacher(HttpContext http) => options.Tokens.IsAuthenticationDisabled
        ? ClassApiGuard.HasPassword(http.Request, options.TeacherPassword)
        : new CurrentAccess(http).Scopes.HasFlag(AccessScope.Admin);
}
