using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Api.Http.Authorization;

/// <summary>Writes a security log entry when a request or batch operation lacks a required scope.</summary>
internal interface IMissingScopeLog
{
    void LogMissingScope(HttpContext context, AccessScope missing);
}
