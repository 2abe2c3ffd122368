using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Api.Data;

/// <summary>One method of /data/{key}. The routed endpoint and the fast path share this definition.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Scope">The scope that the client's token needs.</param>
/// <param name="HandleAsync">Parses the request and executes it.</param>
/// <param name="Parameters">The query parameters that the method accepts.</param>
internal sealed record KeyRoute(
    string Method, AccessScope Scope, Func<ApiRequestContext, Task<IResult>> HandleAsync,
    params QueryParameter[] Parameters)
{
    public AllowedQueryParameters AllowedParameters { get; } = new(Parameters);
}
