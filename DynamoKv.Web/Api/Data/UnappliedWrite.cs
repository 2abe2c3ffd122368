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
    public static string? GetField(ClientResponse response) => response switch
    {
        ClientResponse.Overloaded or ClientResponse.QuorumMissed { MayBeSeen: false } => No,
        // A conditional write is not submitted if the read that checks its condition fails.
        ClientResponse.TimedOut { Kind: OperationKind.Get } => No,
        // A ring mismatch does not qualify. It precedes deduplication, so a duplicate of the request may still run.
        ClientResponse.Refused refused when refused.Reason == PassingRefusal.FormatNotInCluster(refused.Coordinator) =>
            No,
        _ => null,
    };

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
