// Creates error responses in the RFC 9457 problem details format.
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Runs;
using Microsoft.AspNetCore.WebUtilities;

namespace DynamoKv.Web.Api.Http.Errors;

/// <summary>An API error that is returned to the client as problem details with the given status.</summary>
internal sealed class ApiException(int status, string error) : Exception(error)
{
    public int Status => status;

    public static ApiException BadRequest(string error) => new(StatusCodes.Status400BadRequest, error);

    /// <summary>Creates the error for a node whose missing response must not be reported as an empty result.</summary>
    public static ApiException NoResponse(NodeId node) => new(
        StatusCodes.Status503ServiceUnavailable, $"Node {node} is busy or is not responding. Retry in a moment.");
}

/// <summary>Creates RFC 9457 error responses with an actionable message and no stack trace.</summary>
internal static class ProblemResults
{
    public const string ContentType = "application/problem+json";

    public static ProblemAnswer CreateDetails(int status, string error, TimeProvider time) =>
        new("about:blank", ReasonPhrases.GetReasonPhrase(status), status, error, error, UnixTime.Now(time));

    public static JsonBodyResult Create(ProblemAnswer details) => new(details.Status, ApiJson.SerializeToUtf8Bytes(details), ContentType);

    /// <summary>Creates a 400 response that lists all errors in a scenario and uses the first as its message.</summary>
    public static JsonBodyResult FromScenarioErrors(IReadOnlyList<ScenarioProblemInfo> problems, TimeProvider time) =>
        Create(CreateDetails(StatusCodes.Status400BadRequest, problems[0].Sentence, time) with { Problems = problems });

    public static JsonBodyResult Create(int status, string error, TimeProvider time) => Create(CreateDetails(status, error, time));
}

/// <summary>Provides API timestamps as Unix seconds with millisecond precision.</summary>
internal static class UnixTime
{
    public static double Now(TimeProvider time) => time.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;
}
