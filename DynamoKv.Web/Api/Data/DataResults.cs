using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.Data;

/// <summary>Converts the engine's responses for key operations to HTTP responses.</summary>
internal static class DataResults
{
    /// <summary>Creates the response to a put, with a warning about each likely mistake in the request.</summary>
    public static IResult FromPut(
        ApiRequestContext call, ClientResponse response, WriteContent content, EnvelopeKind envelope)
    {
        if (response is not ClientResponse.Written written)
        {
            return FromFailure(call, response);
        }

        var context = written.Context.EncodeFor(call);
        if (VersionTags.GetWrittenETag(written) is { } tag)
        {
            call.Http.Response.Headers.ETag = tag;
        }

        if (ShortResponses.TryAddWriteHeaders(call, context, written.Dot))
        {
            call.Http.Response.Headers[ShortResponses.WarningHeader] = FindWarnings(call, content, envelope);
            return WithContextHeader(call, context, Results.Empty);
        }

        var (value, encoding) = ApiDtoMapper.EncodeValue(content.Value);
        return WithContextHeader(call, context, JsonBodyResult.Create(new PutAnswer(
            call.Key.Text, value, encoding, context, written.Dot.ToString(), GetFirstPrimaryReplica(call), written.Coordinator.Value, GetContactedNodes(written),
            ApiDtoMapper.ToWriteResult(call.Key, written.Replicas, true), ApiDtoMapper.ToCounterMap(written.Versions.Context), call.Session.LastEvent, call.UnixTimeNow)
        {
            Message = FindWarnings(call, content, envelope),
        }));
    }

    public static IResult FromDelete(ApiRequestContext call, ClientResponse response)
    {
        if (response is not ClientResponse.Deleted deleted)
        {
            return FromFailure(call, response);
        }

        var context = deleted.Context.EncodeFor(call);
        if (ShortResponses.TryAddWriteHeaders(call, context, deleted.Dot))
        {
            return WithContextHeader(call, context, Results.Empty);
        }

        return WithContextHeader(call, context, JsonBodyResult.Create(new DeleteAnswer(
            call.Key.Text,
            "The key was deleted. The versions identified by the context were replaced with a tombstone.",
            context, deleted.Dot.ToString(),
            GetFirstPrimaryReplica(call), deleted.Coordinator.Value, GetContactedNodes(deleted),
            ApiDtoMapper.ToWriteResult(call.Key, deleted.Replicas, true),
            ApiDtoMapper.ToCounterMap(deleted.Versions.Context),
            call.Session.LastEvent, call.UnixTimeNow)));
    }

    public static IResult FromFailure(ApiRequestContext call, ClientResponse response) => response switch
    {
        ClientResponse.NothingToDelete nothing => NotFound(call, nothing.Context.EncodeFor(call)),
        ClientResponse.AlreadyExists => PreconditionFailed(call, PreconditionMessages.ForHeaders.KeyExists),
        ClientResponse.Changed => PreconditionFailed(call, PreconditionMessages.ForHeaders.StaleTag),
        ClientResponse.TooManySiblings many => CreateProblem(
            call, 409,
            $"The key has {many.Count} siblings, and the limit is {many.Limit}. Read the key, merge the siblings, "
            + "and write the result with the context from that read.", many.GetContext()?.EncodeFor(call)),
        ClientResponse.Refused { IsTransient: true } refused => CreateRejection(call, refused),
        ClientResponse.Refused refused => CreateProblem(call, 400, FailedResponses.Describe(refused).Error),
        ClientResponse.Overloaded overloaded => CreateRejection(call, overloaded),
        ClientResponse.QuorumMissed missed => WithRetryAfter(call, CreateQuorumError(call, missed)),
        ClientResponse.TimedOut timedOut => CreateTimeoutError(call, timedOut),
        _ => throw new InvalidOperationException($"No HTTP response is defined for {response.GetType().Name}."),
    };

    public static IResult PreconditionFailed(ApiRequestContext call, string error) => CreateProblem(call, 412, error);

    /// <summary>Creates a 404 response that includes the context of the key's tombstones, if any.</summary>
    public static IResult NotFound(ApiRequestContext call, string? context) => CreateProblem(call, 404, "Key not found", context);

    /// <summary>Adds the context as a response header, because a raw response body cannot include it.</summary>
    public static IResult WithContextHeader(ApiRequestContext call, string context, IResult result)
    {
        call.Http.Response.Headers[DataEndpoints.ContextHeader] = context;
        return result;
    }

    public static string GetFirstPrimaryReplica(ApiRequestContext call) =>
        call.Client.Ring.PreferenceListOf(call.Key, 1)[0].Value;

    public static IReadOnlyList<string> GetContactedNodes(ClientResponse response) => ApiDtoMapper.ToNodeNames(
        response is ClientResponse.Read ? response.Replicas.Contacted : response.Replicas.Asked);

    private static string? FindWarnings(ApiRequestContext call, WriteContent content, EnvelopeKind envelope) =>
        JoinSentences(MistakenPut.FindWarning(content, envelope), FindExpiryWarnings(call, content));

    private static string? FindExpiryWarnings(ApiRequestContext call, WriteContent content) =>
        JoinSentences(ExpiryWarning.Find(content), RunClock.GetTimeToLiveWarning(call.Session, content.TimeToLive));

    private static string? JoinSentences(string? first, string? second) =>
        first is null || second is null ? first ?? second : $"{first} {second}";

    private static IResult CreateRejection(ApiRequestContext call, ClientResponse response)
    {
        var problem = ProblemResults.CreateDetails(503, FailedResponses.Describe(response).Error, call.Time);
        problem = WithApplied(call, problem, response) with { Key = call.Key.Text };
        return WithRetryAfter(call, ProblemResults.Create(problem));
    }

    private static ProblemAnswer WithApplied(ApiRequestContext call, ProblemAnswer problem, ClientResponse response) =>
        UnappliedWrite.IsWrite(call.Http.Request)
            ? problem with { Applied = UnappliedWrite.GetField(response) }
            : problem;

    private static JsonBodyResult CreateQuorumError(ApiRequestContext call, ClientResponse.QuorumMissed missed)
    {
        var visibilityWarning = missed.MayBeSeen ? " At least one replica stored the write, so a later read may return it." : "";
        var problem = ProblemResults.CreateDetails(
            503, FailedResponses.Describe(missed).Error + visibilityWarning, call.Time);
        problem = WithApplied(call, problem, missed);
        return ProblemResults.Create(WithParticipants(call, problem, missed.Kind, missed.Replicas));
    }

    private static JsonBodyResult CreateTimeoutError(ApiRequestContext call, ClientResponse.TimedOut timedOut)
    {
        var advice = timedOut.Kind == OperationKind.Get
            ? "The read failed, and nothing was changed. Retry the request."
            : "The outcome of the write is unknown, and a later read may or may not return it. Read the key before "
                + "writing again.";
        var replicas = timedOut.Missing is null
            ? FailedResponses.DescribeReplicaResponses(timedOut.Replicas, hasTimedOut: true)
            : null;
        var cause = JoinSentences(FailedResponses.DescribeTimeout(timedOut), replicas);
        var problem = ProblemResults.CreateDetails(504, $"{cause} {advice}", call.Time);
        problem = WithApplied(call, problem, timedOut);
        return ProblemResults.Create(WithParticipants(call, problem, timedOut.Kind, timedOut.Replicas));
    }

    private static ProblemAnswer WithParticipants(ApiRequestContext call, ProblemAnswer problem, OperationKind kind, Participation replicas) =>
        kind == OperationKind.Get
            ? problem with { Key = call.Key.Text, ReadResult = ApiDtoMapper.ToReadResult(replicas, false, []) }
            : problem with { Key = call.Key.Text, ReplicationResult = ApiDtoMapper.ToWriteResult(call.Key, replicas, false) };

    private static JsonBodyResult CreateProblem(ApiRequestContext call, int status, string error, string? context = null)
    {
        if (context is not null)
        {
            call.Http.Response.Headers[DataEndpoints.ContextHeader] = context;
        }

        return ProblemResults.Create(ProblemResults.CreateDetails(status, error, call.Time) with { Detail = FormatDetail(call, status, error), Key = call.Key.Text, Context = context });
    }

    /// <summary>A 404 notes if this run replaced an earlier one, which may explain the missing key.</summary>
    private static string FormatDetail(ApiRequestContext call, int status, string error) =>
        status == StatusCodes.Status404NotFound && call.Session.ReplacementReason is { } restartReason ? $"{error}. {restartReason}" : error;

    private static IResult WithRetryAfter(ApiRequestContext call, IResult result)
    {
        call.Http.Response.Headers.RetryAfter = "1";
        return result;
    }
}
