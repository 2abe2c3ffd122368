using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Web.UI.Shared.Values;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>Describes the clients that used a key most recently.</summary>
internal static class ClientMarkBuilder
{
    private const int MaxClients = 3;
    private const int MaxValueLength = 24;
    private const int MaxDecodedBytes = 200;
    private const int MaxClockLength = 40;

    /// <param name="requests">The key's requests, oldest first.</param>
    /// <param name="findMissedWrite">Returns the write that a request missed, if it is a stale read.</param>
    public static ImmutableArray<ClientMark> Build(
        List<TracedRequest> requests, RingClientNames names, WriteNumbering numbers, Instant now,
        Func<TracedRequest, ClientRequest?> findMissedWrite)
    {
        var recent = Enumerable.Reverse(requests).Select(names.GetName).Distinct().Take(MaxClients).ToArray();
        return [.. requests.GroupBy(names.GetName).Where(client => recent.Contains(client.Key))
            .Select(client => Describe(client.Key, [.. client], numbers, now) with
            {
                IsLatest = client.Key == recent[0],
                StaleReadNote = DescribeMissedWrite(findMissedWrite(client.Last()), client.Last().Response),
            })];
    }

    /// <summary>Describes versions by what they were to the request, and styles them by what they are now.</summary>
    public static ImmutableArray<RequestValue> FormatValues(SiblingSet versions, TracedRequest request, Instant now) =>
    [
        .. versions.Siblings.Select(version => new RequestValue(
            version.IsExpiredAt(request.Entries[0].HappenedAt)
                ? RingText.ValueLabelExpired
                : StoredValueLabel.Truncate(ClientResponseFormatter.FormatValue(version), MaxValueLength),
            version.IsDeletedAt(now))),
    ];

    private static ClientMark Describe(string name, TracedRequest[] requests, WriteNumbering numbers, Instant now)
    {
        var (request, response) = (requests[^1].Request, requests[^1].Response);

        // A failed request returns no context, so the client keeps the one that it had.
        var held = requests.Select(one => one.Response?.GetContext() ?? GetSentContext(one.Request))
            .LastOrDefault(context => context is not null);
        return new ClientMark(name, FormatContext(numbers, held, RingText.HeldContext, RingText.NoContext))
        {
            Entry = request.Operation.Entry,
            Verb = request.Kind.ToString().ToLowerInvariant(),
            IsWaiting = !requests[^1].HasEnded,
            Request = TextTemplate.Format("{0} {1}", request.Kind.ToString().ToLowerInvariant(),
                StoredValueLabel.Truncate(TextTemplate.FormatKey(request.Key), MaxValueLength)),
            Value = request is ClientRequest.Put put
                ? new RequestValue(FormatContent(put.Content), IsDeleted: requests[^1].WrittenValueExpiresAt <= now)
                : null,
            SentContext = request is ClientRequest.Get ? null
                : FormatContext(numbers, GetSentContext(request), RingText.WithContext, RingText.WithoutContext),
            Response = requests[^1].IsAbandoned ? RingText.NoResponse : FormatResponse(response),
            ReturnedValues = response is ClientResponse.Read { Versions.HasLiveValue: true } read
                ? FormatValues(read.Versions, requests[^1], now)
                : [],
            IsResponseLost = requests[^1].LostResponse is not null,
            HasFailed = requests[^1].IsAbandoned
                || (response is not null && !ClientResponseFormatter.IsSuccess(response)),
        };
    }

    private static string? DescribeMissedWrite(ClientRequest? missed, ClientResponse? response)
    {
        if (missed is not ClientRequest.Put put)
        {
            return missed is null ? null : FlowText.MissedDelete;
        }

        // A read can return an earlier write of the same value, and is still stale.
        var isValueReturned = response is ClientResponse.Read read && read.Versions.Siblings
            .Any(version => !version.IsTombstone && version.Value.Span.SequenceEqual(put.Content.Value.Span));
        return TextTemplate.Format(
            isValueReturned ? FlowText.MissedRewrite : FlowText.MissedValue, FormatContent(put.Content));
    }

    private static CausalContext? GetSentContext(ClientRequest request) =>
        (request as ClientRequest.Put)?.Context ?? (request as ClientRequest.Delete)?.Context;

    private static string FormatContext(
        WriteNumbering numbers, CausalContext? context, string template, string absent) =>
        context is { Clock.IsEmpty: false }
            ? TextTemplate.Format(template, StoredValueLabel.Truncate(numbers.Format(context.Clock), MaxClockLength))
            : absent;

    private static string FormatContent(WriteContent content) =>
        content.Value.IsEmpty ? RequestText.Empty
        : ValuePreview.Decode(content.Value, content.ContentType, MaxDecodedBytes) is { } text
            ? StoredValueLabel.Truncate(text, MaxValueLength)
            : TextTemplate.Format(RingText.ValueBytes, content.Value.Length);

    private static string FormatResponse(ClientResponse? response) => response switch
    {
        null => RingText.ResponseWaiting,
        ClientResponse.Read { Versions.HasLiveValue: false } or ClientResponse.NothingToDelete => RingText.NotFound,
        ClientResponse.Read { Versions.Siblings.Length: > 1 and var count } =>
            TextTemplate.Format(RingText.ResponseSiblings, count),
        ClientResponse.Read => "",
        ClientResponse.Stored => RingText.ResponseOk,
        ClientResponse.QuorumMissed { MayBeSeen: true } => RingText.ResponseUnknown,
        ClientResponse.QuorumMissed => RingText.ResponseNoQuorum,
        ClientResponse.TimedOut => RingText.ResponseTimedOut,
        _ => RingText.ResponseRejected,
    };
}
