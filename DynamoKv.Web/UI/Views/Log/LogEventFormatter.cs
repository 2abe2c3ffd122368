using System.Text.RegularExpressions;

namespace DynamoKv.Web.UI.Views.Log;

/// <summary>Formats a short name and description for any log event.</summary>
public static partial class LogEventFormatter
{
    /// <summary>Formats an event's type as lowercase words, such as "message sent".</summary>
    public static string FormatName(TraceEvent traceEvent) => UppercaseLetterPattern().Replace(traceEvent.GetType().Name, " $0").Trim().ToLowerInvariant();

    /// <summary>Formats where an entry happened: a lost message's route, a node, or null for neither.</summary>
    public static string? FormatLocation(LogEntry entry) => entry.What is WorldEvent.MessageDropped dropped
        ? TextTemplate.Format("{0} → {1}", dropped.Sender, dropped.Receiver)
        : entry.Node?.Value;

    public static string FormatDetail(TraceEvent traceEvent) => traceEvent switch
    {
        TraceEvent.Started started => TextTemplate.Format("incarnation {0}, keys {1}", started.Incarnation, started.Keys),
        TraceEvent.RequestEntered entered => FormatRequest(entered.Request),
        TraceEvent.RequestForwarded forwarded => TextTemplate.Format("{0} {1} → {2}", forwarded.Operation, forwarded.Key, forwarded.Coordinator),
        TraceEvent.Coordinating coordinating => TextTemplate.Format(
            "{0} {1} {2}, replicas {3}, required {4}",
            coordinating.Operation, ToLowercaseWords(coordinating.Kind), coordinating.Key, TextTemplate.FormatList(coordinating.Replicas), coordinating.Required),
        TraceEvent.VersionsStored stored => TextTemplate.Format(
            LogText.StoredVersions, stored.Operation, stored.Key, ToLowercaseWords(stored.Reason),
            stored.Versions.Context),
        TraceEvent.AnswerCounted counted => TextTemplate.Format(
            "{0} {1} {2}, {3} of {4}", counted.Operation, counted.Replica, counted.IsSuccess ? "succeeded" : "failed", counted.Reached, counted.Required),
        TraceEvent.OperationSettled completed => FormatResponse(completed.Response),
        TraceEvent.ClientAnswered answered => FormatResponse(answered.Response),
        TraceEvent.RepairSent repair => TextTemplate.Format("{0} {1} → {2}", repair.Operation, repair.Key, repair.Replica),
        TraceEvent.PeerSuspected suspected => suspected.Peer.Value,
        TraceEvent.PeerHeardAgain received => received.Peer.Value,
        TraceEvent.RowDamaged damaged => TextTemplate.FormatKey(damaged.Key),
        TraceEvent.WriteRefused refused => TextTemplate.Format(
            "{0} {1}: {2}", refused.Operation, refused.Key, refused.Reason),
        WorldEvent.MessageSeen seen => TextTemplate.Format("#{0} {1} → {2} {3}", seen.Number, seen.Node, seen.Receiver, ToLowercaseWords(seen.What)),
        WorldEvent.OfLive live => EventPropertyFormatter.Format(live),
        WorldEvent world => FormatWorldEvent(world),
        _ => EventPropertyFormatter.Format(traceEvent),
    };

    /// <summary>Formats an enum value as lowercase words, such as "receiver down".</summary>
    public static string FormatEnum<T>(T value)
        where T : struct, Enum => ToLowercaseWords(value);

    private static string FormatWorldEvent(WorldEvent traceEvent) => traceEvent switch
    {
        WorldEvent.MessageSent sent => TextTemplate.Format(
            "#{0} {1} → {2} {3}", sent.Number, sent.Sender, sent.Receiver, FormatName(sent.Message)),
        WorldEvent.MessageDelivered delivered => TextTemplate.Format("#{0} {1} → {2}", delivered.Number, delivered.Sender, delivered.Receiver),
        WorldEvent.MessageDropped dropped => TextTemplate.Format(
            "#{0} {1} → {2}: {3}", dropped.Number, dropped.Sender, dropped.Receiver, ToLowercaseWords(dropped.Reason)),
        WorldEvent.MessageDuplicated copy => TextTemplate.Format("#{0} duplicated as #{1}", copy.Number, copy.CopyNumber),
        WorldEvent.MessageDelayed delayed => TextTemplate.Format("#{0} {1} → {2}: {3}", delayed.Number, delayed.Sender, delayed.Receiver, TextTemplate.FormatTime(delayed.ArrivesAt)),
        WorldEvent.NodeCrashed crashed => TextTemplate.Format(
            "{0}, data lost: {1}, cause: {2}", crashed.Node, ToLowercaseWords(crashed.Loss), crashed.Cause),
        WorldEvent.NodeRestarted restarted => restarted.Node.Value,
        WorldEvent.NodePaused paused => paused.Node.Value,
        WorldEvent.NodeResumed resumed => resumed.Node.Value,
        WorldEvent.BitFlipped flipped => TextTemplate.Format("{0}: {1}", flipped.Node, flipped.Key),
        WorldEvent.FaultInjected fault => TextTemplate.Format(
            "{0}: {1}", fault.Fault, fault.Description),
        WorldEvent.FaultHealed healed => healed.Fault,
        WorldEvent.FaultPlanned planned => planned.Plan,
        WorldEvent.SelectorResolved resolved => TextTemplate.Format(
            "{0}: {1} = {2}", resolved.Fault, resolved.Selector, string.Join(", ", resolved.Nodes)),
        WorldEvent.FaultPassedOver passed => TextTemplate.Format(
            "{0}: {1}", passed.Fault, passed.Reason),
        WorldEvent.ClientAsked request => TextTemplate.Format("{0} {1}: {2} {3} {4}", request.Client, request.Intent, request.Operation, ToLowercaseWords(request.Kind), request.Key),
        WorldEvent.ClientHeard received => TextTemplate.Format("{0} {1}: {2} {3}", received.Client, received.Intent, received.Operation, ToLowercaseWords(received.Outcome)),
        WorldEvent.ClientLeft left => TextTemplate.Format("{0} {1}: {2}", left.Client, left.Intent, ToLowercaseWords(left.Reason)),
        WorldEvent.BatchCommitted batch => TextTemplate.Format("{0}, inputs {1}", batch.Node, batch.Inputs),
        _ => string.Empty,
    };

    private static string FormatRequest(ClientRequest request) => TextTemplate.Format(
        "{0} {1} {2}", request.Operation, ToLowercaseWords(request.Kind), request.Key);

    private static string FormatResponse(ClientResponse response) => TextTemplate.Format(
        "{0} {1}, {2} of {3}",
        response.Operation, UppercaseLetterPattern().Replace(response.GetType().Name, " $0").Trim().ToLowerInvariant(),
        response.Replicas.Succeeded.Length, response.Replicas.Required);

    /// <summary>Formats a message's type as lowercase words, such as "replica put".</summary>
    public static string FormatName(Message message) => UppercaseLetterPattern().Replace(message.GetType().Name, " $0").Trim().ToLowerInvariant();

    private static string ToLowercaseWords<T>(T value)
        where T : struct, Enum => UppercaseLetterPattern().Replace(value.ToString(), " $0").Trim().ToLowerInvariant();

    [GeneratedRegex("[A-Z]")]
    private static partial Regex UppercaseLetterPattern();
}
