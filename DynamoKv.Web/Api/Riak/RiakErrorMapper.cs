using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.Riak;

/// <summary>Maps failed engine responses to Riak status codes and error messages.</summary>
internal static class RiakErrorMapper
{
    /// <summary>The request's options determine which quorum the error names.</summary>
    public static RiakApiException ToException(ClientResponse response, RequestOptions options) => response switch
    {
        ClientResponse.QuorumMissed { IsDiskFull: true } =>
            CreateUnavailableError(FailedResponses.Describe(response).Error + "\n"),
        ClientResponse.QuorumMissed missed when LacksImplicitPrimary(missed, options) => CreateUnavailableError($"PR-value unsatisfied: {CountPrimaryResponses(missed.Replicas)}/1\n"),
        ClientResponse.QuorumMissed { Kind: OperationKind.Get } missed => CreateUnavailableError(FormatUnsatisfiedQuorum(missed, "R", "PR", options.Read, options.PrimariesRead)),
        ClientResponse.QuorumMissed missed => CreateUnavailableError(
            IsPrimaryQuorumFailure(missed, options.Write, options.PrimariesWrite)
                ? FormatUnsatisfiedQuorum(missed, "W", "PW", options.Write, options.PrimariesWrite)
                : "Too Many write failures to satisfy W/DW\n"),
        ClientResponse.TimedOut => CreateUnavailableError("request timed out\n"),
        ClientResponse.Overloaded => CreateUnavailableError("Error:\noverload\n"),
        ClientResponse.AlreadyExists or ClientResponse.Changed => RiakApiException.PreconditionFailed(),
        ClientResponse.NothingToDelete => RiakApiException.NotFound(),
        ClientResponse.Refused { IsTransient: true } refused => CreateUnavailableError(refused.Reason + "\n"),
        ClientResponse.Refused refused => RiakApiException.BadRequest(refused.Reason),
        ClientResponse.TooManySiblings many => new RiakApiException(
            StatusCodes.Status409Conflict,
            $"The object has {many.Count} siblings, and the limit is {many.Limit}. Read the object, merge the "
            + "siblings, and store the result with the X-Riak-Vclock from that read.\n"),
        _ => throw new InvalidOperationException($"No Riak response is defined for {response.GetType().Name}."),
    };

    private static RiakApiException CreateUnavailableError(string text) => new(StatusCodes.Status503ServiceUnavailable, text);

    private static string FormatUnsatisfiedQuorum(ClientResponse.QuorumMissed missed, string quorumName, string primaryQuorumName, int? requested, int? requestedPrimaries)
    {
        var received = missed.Replicas.Succeeded.Length;
        return IsPrimaryQuorumFailure(missed, requested, requestedPrimaries)
            ? $"{primaryQuorumName}-value unsatisfied: {CountPrimaryResponses(missed.Replicas)}/{requestedPrimaries}\n"
            : $"{quorumName}-value unsatisfied: {received}/{requested ?? missed.Replicas.Required}\n";
    }

    /// <summary>
    /// Returns true if the request failed because no primary replica responded, even though the client did not set pr
    /// or pw.
    /// </summary>
    private static bool LacksImplicitPrimary(ClientResponse.QuorumMissed missed, RequestOptions options) =>
        missed.Replicas.LacksOwn && options is { PrimariesRead: null or 0, PrimariesWrite: null or 0 };

    private static bool IsPrimaryQuorumFailure(ClientResponse.QuorumMissed missed, int? requested, int? requestedPrimaries) =>
        requestedPrimaries > 0 && (missed.Replicas.Succeeded.Length >= requested || requested == requestedPrimaries);

    private static int CountPrimaryResponses(Participation replicas) => Math.Max(0, replicas.Succeeded.Length - replicas.Hinted.Length);
}
