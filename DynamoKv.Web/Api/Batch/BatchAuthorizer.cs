using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Api.Batch;

/// <summary>
/// Checks the scope of each batch line against the token's current scopes. A line is checked when it is read, and
/// again when it starts, because a client can delay the start by not reading its responses. Thread-safe.
/// </summary>
internal sealed class BatchAuthorizer(HttpContext http)
{
    private readonly CurrentAccess _access = new(http);
    private AccessScope _loggedScopes;

    public bool Allows(BatchLine line) => _access.Scopes.HasFlag(GetRequiredScope(line));

    /// <summary>Returns the response to a forbidden line, or null if the line is allowed.</summary>
    public BatchAnswer? FindDenial(BatchLine line) => _access.FindDenial(GetRequiredScope(line)) is { } denial
        ? BatchResponseFactory.CreateError(line.OperationName, line.Key.Text, denial.Status, denial.Message)
        : null;

    /// <summary>Logs each missing scope once. Only the request's reader may call this method.</summary>
    public void LogDenial(BatchLine line)
    {
        var missing = GetRequiredScope(line);
        if (!_loggedScopes.HasFlag(missing))
        {
            _loggedScopes |= missing;
            http.RequestServices.GetRequiredService<IMissingScopeLog>().LogMissingScope(http, missing);
        }
    }

    /// <exception cref="ApiException">The token no longer allows any operation.</exception>
    public void RequireAnyOperation() => _access.Require(AccessScope.Read | AccessScope.Write);

    private static AccessScope GetRequiredScope(BatchLine line) =>
        line.Kind == OperationKind.Get ? AccessScope.Read : AccessScope.Write;
}
