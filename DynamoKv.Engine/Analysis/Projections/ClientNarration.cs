// Builds captions for client-side events, such as requests, retries and timeouts.
using static DynamoKv.Engine.Projections.CaptionFormat;

namespace DynamoKv.Engine.Projections;

internal static class ClientNarration
{
    private const string RequestSent = "{0} asks {1} to {2} {3}.";
    private const string RequestSentLate =
        "{0} asks {1} to {2} {3}. The request is {5} late because {0} was waiting for an earlier response.";
    private const string RequestRetried = "{0} retries and asks {1} to {2} {3} (attempt {4}).";
    private const string ClientTimedOut = "{0} times out waiting for a response.";
    private const string ConnectionBroken = "{0} loses its connection. The outcome of its request is unknown.";
    private const string RequestNotAccepted = "{0}'s request is not accepted because the node is down or overloaded.";
    private const string NoNodeAvailable = "{0} cannot send its request because no node is up.";
    private const string QueueFull = "{0}'s queue is full, so it drops request {1} without sending it.";

    public static Narration.CaptionDraft? Describe(LogEntry entry, WorldEvent.OfClient clientEvent) => clientEvent switch
    {
        WorldEvent.ClientAsked request => new(CaptionTone.Request, FormatRequest(entry, request), request.Operation),
        WorldEvent.ClientLeft left => new(CaptionTone.Trouble, FillTemplate(GetLossTemplate(left.Reason), left.Client, left.Intent), left.Operation),
        _ => null, // Responses are captioned by the node's log entry.
    };

    private static string FormatRequest(LogEntry entry, WorldEvent.ClientAsked request)
    {
        var queueDelay = entry.At - request.Intended;
        var template = request.Attempt > 1 ? RequestRetried : queueDelay > TimeSpan.Zero ? RequestSentLate : RequestSent;
        return FillTemplate(template, request.Client, request.Operation.Entry, request.Kind.ToString().ToLowerInvariant(), request.Key, request.Attempt, DurationText.Rounded(queueDelay));
    }

    private static string GetLossTemplate(ClientLoss reason) => reason switch
    {
        ClientLoss.WaitedTooLong => ClientTimedOut,
        ClientLoss.ConnectionBroken => ConnectionBroken,
        ClientLoss.NotTaken => RequestNotAccepted,
        ClientLoss.NobodyUp => NoNodeAvailable,
        _ => QueueFull,
    };
}
