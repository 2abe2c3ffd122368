// Builds captions for the responses that clients receive.
using static DynamoKv.Engine.Projections.CaptionFormat;
using static DynamoKv.Engine.Projections.CaptionTemplates;

namespace DynamoKv.Engine.Projections;

internal static class ClientResponseNarration
{
    private const string ResponseLost = "{0} responds, but the response never reaches the client.";

    /// <summary>Corrects the caption of a response that turns out to be lost. Returns other captions as is.</summary>
    public static Caption MarkLost(Caption caption, string? client = null)
    {
        if (caption is not { IsResponse: true, Operation: { } operation })
        {
            return caption;
        }

        var text = FillTemplate(NameClient(ResponseLost, client), operation.Entry);
        return caption with { Tone = CaptionTone.Trouble, Text = text, MarkedText = text };
    }

    /// <param name="client">The name to use instead of "the client", or null.</param>
    public static Narration.CaptionDraft? Describe(
        LogEntry entry, TraceEvent.ClientAnswered answered, ClusterSnapshot before, string? client)
    {
        var response = answered.Response;
        if (FindOperation(before, response.Operation) is not { } operation)
        {
            return null;
        }

        if (operation.IsAbandoned || answered.IsDropped)
        {
            return new(CaptionTone.Trouble, Fill(ResponseLost, operation.Id.Entry), operation.Id);
        }

        var key = operation.Key;
        var (tone, text) = response switch
        {
            ClientResponse.Read read => (CaptionTone.Success, FormatRead(key, read.Versions, client)),
            ClientResponse.Written => (
                CaptionTone.Success,
                Fill(WriteSucceeded, key, DurationText.Rounded(entry.HappenedAt - operation.StartedAt))),
            ClientResponse.Deleted => (CaptionTone.Success, Fill(DeleteSucceeded, key)),
            ClientResponse.NothingToDelete => (CaptionTone.Success, FillTemplate(NothingToDelete, key)),
            ClientResponse.AlreadyExists => (CaptionTone.Trouble, FillTemplate(AlreadyExists, key)),
            ClientResponse.Changed => (CaptionTone.Trouble, Fill(KeyChangedSinceRead, key)),
            ClientResponse.TooManySiblings many => (
                CaptionTone.Trouble, FillTemplate(TooManySiblings, key, many.Count, many.Limit)),
            ClientResponse.QuorumMissed missed when missed.HasNoReachableReplica() => (
                CaptionTone.Trouble,
                FillTemplate(NoReplicaReachable, missed.Coordinator, key, string.Join(", ", missed.Replicas.Silent))),
            ClientResponse.QuorumMissed { Replicas: var replicas } missed when missed.IsUnasked() => (
                CaptionTone.Trouble, FillTemplate(QuorumUnreachable, key, replicas.Asked.Length - replicas.Silent.Length, replicas.Required)),
            ClientResponse.QuorumMissed missed => (CaptionTone.Trouble, FormatWithCounts(GetQuorumFailureTemplate(missed), key, missed)),
            ClientResponse.TimedOut timedOut => (CaptionTone.Trouble, FormatWithCounts(GetTimeoutTemplate(timedOut), key, timedOut)),
            ClientResponse.Overloaded busy => (CaptionTone.Trouble, Fill(NodeOverloaded, busy.Coordinator, busy.Limit)),
            ClientResponse.Refused refused => (CaptionTone.Trouble, FillTemplate(RequestRejected, refused.Reason)),
        };
        return new(tone, text, response.Operation);

        string Fill(string template, params object?[] parts) => FillTemplate(NameClient(template, client), parts);
    }

    // This changes a template instead of a caption, whose keys and values may contain the same words.
    private static string NameClient(string template, string? client) => client is null
        ? template
        : template.Replace(
            "the client",
            client.Replace("{", "{{", StringComparison.Ordinal).Replace("}", "}}", StringComparison.Ordinal),
            StringComparison.OrdinalIgnoreCase);

    private static string FormatRead(Key key, SiblingSet versions, string? client) => versions switch
    {
        { IsEmpty: true } => FillTemplate(NameClient(ReadNotFound, client), key),
        { HasLiveValue: false } => FillTemplate(NameClient(ReadFoundTombstone, client), key),
        { Siblings: [var only] } => FillTemplate(NameClient(ReadSucceeded, client), key, FormatValue(only)),
        _ => FillTemplate(
            NameClient(ReadReturnedSiblings, client), key, versions.Siblings.Length,
            JoinWithAnd(versions.Siblings.Select(FormatValue))),
    };

    private static string GetQuorumFailureTemplate(ClientResponse.QuorumMissed missed) => missed switch
    {
        { Replicas.LacksOwn: true, MayBeSeen: true } => PrimaryQuorumFailedIndeterminate,
        { Replicas.LacksOwn: true } => PrimaryQuorumFailed,
        { Kind: OperationKind.Get } => ReadQuorumFailed,
        { MayBeSeen: true } => WriteQuorumFailedIndeterminate,
        _ => WriteQuorumFailed,
    };

    /// <summary>Selects the timeout template. Without a coordinator, the required quorum size is unknown.</summary>
    private static string GetTimeoutTemplate(ClientResponse.TimedOut timedOut) => (timedOut.Kind, timedOut.Replicas.Required) switch
    {
        (OperationKind.Get, 0) => ReadTimedOutWithoutCounts,
        (OperationKind.Get, _) => ReadTimedOut,
        (_, 0) => WriteTimedOutWithoutCounts,
        _ => WriteTimedOut,
    };

    private static string FormatWithCounts(string template, Key key, ClientResponse response) =>
        FillTemplate(template, key, response.Replicas.Succeeded.Length, response.Replicas.Required);
}
