using DynamoKv.Engine.DataApi;
using DynamoKv.Web.UI.Shared.Values;

namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>Formats client responses for display.</summary>
public static class ClientResponseFormatter
{
    /// <summary>The maximum number of bytes of a text value to show in a table or list.</summary>
    public const int MaxPreviewBytes = 400;

    /// <summary>The maximum number of bytes of a text value to show as the result of a get.</summary>
    public const int MaxReadBytes = 4_000;

    /// <summary>Describes a response, followed by any advice that the user can follow.</summary>
    public static string FormatSummary(Key key, ClientResponse response, Remedies remedies = Remedies.Usual) =>
        FormatResult(key, response) + (ResponseAdvice.Format(response, remedies) is { } advice ? " " + advice : "");

    private static string FormatResult(Key key, ClientResponse response) => response switch
    {
        ClientResponse.Read read => FormatRead(key, read.Versions),
        ClientResponse.Written => TextTemplate.Format(RequestText.ResultWritten, key, response.Replicas.Required),
        ClientResponse.Deleted =>
            TextTemplate.Format(RequestText.ResultTombstoneWritten, key, response.Replicas.Required),
        ClientResponse.NothingToDelete => TextTemplate.Format(RequestText.ResultNothingToDelete, key),
        ClientResponse.AlreadyExists => TextTemplate.Format(RequestText.ResultExists, key),
        ClientResponse.Changed => TextTemplate.Format(RequestText.ResultChanged, key),
        ClientResponse.TooManySiblings many => TextTemplate.Format(RequestText.ResultTooManySiblings, key, many.Count, many.Limit),
        ClientResponse.QuorumMissed missed => FormatQuorumFailure(missed),
        ClientResponse.TimedOut timedOut => FormatTimeout(timedOut),
        ClientResponse.Overloaded busy => TextTemplate.Format(RequestText.ResultBusy, busy.Coordinator, busy.Limit),
        ClientResponse.Refused refused => TextTemplate.Format(
            RequestText.ResultRejected, refused.Reason),
    };

    public static bool IsSuccess(ClientResponse response) => response
        is ClientResponse.Read or ClientResponse.Written or ClientResponse.Deleted or ClientResponse.NothingToDelete;

    public static string FormatParticipants(ClientResponse response)
    {
        if (response is ClientResponse.QuorumMissed missed && missed.IsUnasked())
        {
            return TextTemplate.Format(RequestText.ResultUnreachable, missed.Coordinator, TextTemplate.FormatList(missed.Replicas.Silent));
        }

        if (response is ClientResponse.TimedOut { Missing: not null } unanswered)
        {
            return FailedResponses.DescribeTimeout(unanswered).TrimEnd('.');
        }

        // The entry node had not yet detected that the coordinator was down or unreachable.
        if (response is ClientResponse.TimedOut { Replicas.Succeeded.IsDefaultOrEmpty: true } && response.Operation.Entry != response.Coordinator)
        {
            return TextTemplate.Format(RequestText.ResultForwarded, response.Operation.Entry, response.Coordinator);
        }

        var parts = new List<string>
        {
            TextTemplate.Format(
                response.Replicas.Succeeded.IsDefaultOrEmpty ? RequestText.ResultNoReplica : RequestText.ResultCoordinator,
                response.Coordinator, TextTemplate.FormatList(response.Replicas.Succeeded)),
        };
        if (!response.Replicas.Hinted.IsDefaultOrEmpty)
        {
            parts.Add(TextTemplate.Format(
                RequestText.ResultFallbacks,
                TextTemplate.FormatList(response.Replicas.Hinted.Select(fallback => TextTemplate.Format(RequestText.ResultFallbackFor, fallback.Holder, fallback.Intended)))));
        }

        if (!response.Replicas.Silent.IsDefaultOrEmpty)
        {
            var isAnswered = response is not (ClientResponse.QuorumMissed or ClientResponse.TimedOut);
            parts.Add(TextTemplate.Format(isAnswered ? RequestText.ResultPending : RequestText.ResultNoResponseFrom, TextTemplate.FormatList(response.Replicas.Silent)));
        }

        if (response is ClientResponse.Read { Repaired: { IsDefaultOrEmpty: false } repaired })
        {
            parts.Add(TextTemplate.Format(RequestText.ResultRepaired, TextTemplate.FormatList(repaired)));
        }

        return string.Join("; ", parts);
    }

    /// <summary>Formats a version's value. Long text is truncated and followed by its size.</summary>
    public static string FormatValue(Sibling sibling) => FormatTruncatedValue(sibling, MaxPreviewBytes);

    public static string FormatTruncatedValue(Sibling sibling, int maxBytes)
    {
        if (sibling.IsTombstone)
        {
            return RequestText.Tombstone;
        }

        return ValuePreview.Decode(sibling.Value, sibling.ContentType, maxBytes) switch
        {
            _ when sibling.Value.IsEmpty => RequestText.Empty,
            null => ValuePreview.Describe(sibling),
            var text when sibling.Value.Length <= maxBytes => text,
            var start => TextTemplate.Format(RequestText.ValueTruncated, start, sibling.Value.Length),
        };
    }

    private static string FormatRead(Key key, SiblingSet versions) => versions switch
    {
        { IsEmpty: true } => TextTemplate.Format(RequestText.ResultNotFound, key),
        { HasLiveValue: false } => TextTemplate.Format(RequestText.ResultDeleted, key),
        { Siblings.Length: 1 } => TextTemplate.Format(RequestText.ResultRead, key, FormatTruncatedValue(versions.Siblings[0], MaxReadBytes)),
        _ => TextTemplate.Format(RequestText.ResultSiblings, key, versions.Siblings.Length),
    };

    // Only the coordinator knows whether it reached a quorum. A timeout of the client or the entry node has no counts.
    private static string FormatTimeout(ClientResponse.TimedOut timedOut)
    {
        var template = (timedOut.Kind, timedOut.Replicas.Required) switch
        {
            (OperationKind.Get, 0) => RequestText.ResultReadUnanswered,
            (OperationKind.Get, _) => RequestText.ResultReadTimedOut,
            (_, 0) => RequestText.ResultWriteUnanswered,
            _ => RequestText.ResultWriteTimedOut,
        };
        return TextTemplate.Format(template, TextTemplate.Format("{0:0.##} s", timedOut.Waited.TotalSeconds));
    }

    private static string FormatQuorumFailure(ClientResponse.QuorumMissed missed)
    {
        if (missed.HasNoReachableReplica())
        {
            return TextTemplate.Format(RequestText.ResultNoneReachable, missed.Coordinator);
        }

        if (missed.IsUnasked())
        {
            return TextTemplate.Format(
                missed.Kind == OperationKind.Get ? RequestText.ResultTooFewForRead : RequestText.ResultTooFewForWrite,
                missed.Replicas.Asked.Length - missed.Replicas.Silent.Length, missed.Replicas.Required, missed.Coordinator);
        }

        var template = missed switch
        {
            { Replicas.LacksOwn: true, MayBeSeen: false } => RequestText.ResultOnlyFallbacks,
            { Kind: OperationKind.Get } => RequestText.ResultNoReadQuorum,
            { MayBeSeen: true } => RequestText.ResultWriteUncertain,
            _ => RequestText.ResultNoWriteQuorum,
        };
        return TextTemplate.Format(template, missed.Replicas.Succeeded.Length, missed.Replicas.Required);
    }
}
