using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Api.Data;

/// <summary>
/// Decides the "applied" field of a 5xx error. Clients repeat a write that has the field, so it is set only if the
/// write was not applied and never will be.
/// </summary>
internal static class UnappliedWrite
{
    private const string No = "no";

    /// <summary>Returns the field for the engine's response to a write, or null to omit it.</summary>
    public static string? GetField(ClientResponse response) => FailedResponses.IsUnapplied(response) ? No : null;

    /// <summary>Returns the field for an exception from a write to a single key, or null to omit it.</summary>
    public static string? GetField(Exception exception) =>
        exception is NodeBusyException or NodeDownException or RunRestoringException ? No : null;

    /// <summary>Creates the 503 response for a request that is rejected before its endpoint runs.</summary>
    public static JsonBodyResult Reject(HttpRequest request, string error, TimeProvider time) => ProblemResults.Create(
        ProblemResults.CreateDetails(StatusCodes.Status503ServiceUnavailable, error, time) with
        {
            Applied = IsWrite(request) ? No : null,
        });

    public static bool IsWrite(HttpRequest request) =>
        HttpMethods.IsPut(request.Method) || HttpMethods.IsDelete(request.Method) || HttpMethods.IsPost(request.Method);
}
